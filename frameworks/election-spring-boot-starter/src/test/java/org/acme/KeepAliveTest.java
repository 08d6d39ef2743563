package org.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderScheduler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;

/** An application without a web server, whose only jobs are in code. It needs its own JVM. */
class KeepAliveTest {

  private static final String KEY = "spring.main.keep-alive=true";

  @TempDir private Path directory;

  /** Schedules a job that is not due. With {@link #KEY}, it exits on purpose after its start. */
  static final class Worker {
    public static void main(String[] keys) {
      LeaderScheduler scheduler =
          SpringApplication.run(JobsInCodeTest.Shop.class, keys).getBean(LeaderScheduler.class);
      scheduler.job("report").cron("0 0 0 29 2 MON").schedule(() -> {});
      if (keys[0].contains(KEY)) {
        Thread main = Thread.currentThread();
        Thread operator = new Thread(() -> exitAfter(main));
        operator.setDaemon(true);
        operator.start();
      }
    }

    private static void exitAfter(Thread main) {
      Contexts.await("the main thread ends", () -> !main.isAlive());
      System.exit(7);
    }
  }

  private String run(String key, int status) throws Exception {
    Path log = directory.resolve("log");
    Process worker =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Worker.class.getName(),
                "--" + key,
                "--url=jdbc:h2:mem:worker;DB_CLOSE_DELAY=-1;DB_CLOSE_ON_EXIT=FALSE",
                "--election.engine=jdbc",
                "--spring.application.name=shop",
                "--spring.main.web-application-type=none")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(worker.waitFor(5, TimeUnit.MINUTES)).as("it exits").isTrue();
      assertThat(worker.exitValue()).as(Files.readString(log)).isEqualTo(status);
      return Files.readString(log);
    } finally {
      worker.destroyForcibly();
    }
  }

  @Test
  void exitAfterTheStartNamesTheKey() throws Exception {
    assertThat(run("spring.main.keep-alive=false", 0)).containsOnlyOnce("set " + KEY);
  }

  @Test
  void exitOnPurposeDoesNotWarn() throws Exception {
    assertThat(run(KEY, 7)).doesNotContain("set " + KEY);
  }
}
