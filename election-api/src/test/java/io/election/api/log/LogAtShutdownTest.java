package io.election.api.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LogAtShutdownTest {

  /** Logs in a shutdown hook, after the JDK's hook has removed the handlers. */
  static final class Application {

    private static final Logger ROOT = Logger.getLogger("");
    private static final Logger OURS = Logger.getLogger(QueuedLogger.NAME);

    private Application() {}

    public static void main(String[] arguments) {
      ROOT.setLevel(java.util.logging.Level.parse(arguments[0]));
      OURS.setFilter(line -> !line.getMessage().contains("secret"));
      System.Logger log = QueuedLogger.create();
      if (arguments.length > 1) {
        LogManager.getLogManager().reset();
      }
      log.log(Level.INFO, "it starts");
      LogQueue.shared().flush(Duration.ofMinutes(1));
      Runtime.getRuntime().addShutdownHook(new Thread(Application::drain));
    }

    private static void drain() {
      while (ROOT.getHandlers().length > 0) {
        LockSupport.parkNanos(1_000_000);
      }
      QueuedLogger.create().log(Level.INFO, "it drains");
      QueuedLogger.create().log(Level.WARNING, "it gives up");
      QueuedLogger.create().log(Level.WARNING, "it tells a secret");
      LogQueue.shared().flush(Duration.ofMinutes(1));
    }
  }

  private static String output(String... arguments) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            Application.class.getName());
    builder.command().addAll(List.of(arguments));
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  @Test
  void linesOfTheDrainAreWrittenOnce() throws Exception {
    assertThat(output("INFO"))
        .containsOnlyOnce("it starts")
        .containsOnlyOnce("it drains")
        .containsOnlyOnce("it gives up");
  }

  @Test
  void configuredLevelAndFilterStillHold() throws Exception {
    assertThat(output("WARNING")).contains("it gives up").doesNotContain("it drains", "secret");
  }

  @Test
  void handlersThatTheApplicationRemovedGetNothing() throws Exception {
    assertThat(output("INFO", "reset")).doesNotContain("it starts", "it drains", "it gives up");
  }
}
