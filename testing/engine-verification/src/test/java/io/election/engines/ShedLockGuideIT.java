package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.engines.JobJournal.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds one Boot jar for each row of the guide's table "Convert without downtime", and deploys
 * them to two replicas, there and back. The replicas' logs stay in {@code target/jobs}.
 */
@Tag("long")
@Timeout(1800)
class ShedLockGuideIT {

  private static final long PERIOD_MILLIS = 10_000;

  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| (today|\\d) \\| ([^|]+) \\| `([^|]+)` \\|$");

  /** The job is so short that only {@code lockAtLeastFor} keeps another replica from it. */
  private static final String JOB =
      """
      package org.acme;

      import org.springframework.scheduling.annotation.Scheduled;
      import org.springframework.stereotype.Component;
      IMPORTS

      @Component
      public class Billing {
        @Scheduled(cron = "*/10 * * * * *")
        ANNOTATIONS
        public void sendInvoices() {
          long due = (System.currentTimeMillis() + 50) / 10_000 * 10_000;
          org.acme.journal.Work.run(due, due, due);
        }
      }
      """;

  private static final String LOCK_PROVIDER =
      """
      package org.acme;

      import net.javacrumbs.shedlock.core.LockProvider;
      import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
      import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
      import org.springframework.context.annotation.Bean;
      import org.springframework.context.annotation.Configuration;
      import org.springframework.jdbc.core.JdbcTemplate;

      @Configuration
      @EnableSchedulerLock(defaultLockAtMostFor = "10m")
      class Locks {
        @Bean
        LockProvider lockProvider(JdbcTemplate database) {
          return new JdbcTemplateLockProvider(
              JdbcTemplateLockProvider.Configuration.builder()
                  .withJdbcTemplate(database)
                  .usingDbTime()
                  .build());
        }
      }
      """;

  /** One row of the table. */
  private record Version(String module, boolean hasShedLock, boolean hasStarter, String guards) {

    void addTo(Map<String, String> files) throws IOException {
      String pom =
          sample(hasShedLock ? "shedlock/pom.xml" : "election/pom.xml")
              .replaceFirst("<artifactId>(shedlock|election)<", "<artifactId>" + module + "<");
      String starter =
          "<dependency><groupId>io.election</groupId><artifactId>election-spring-boot-starter</artifactId><version>${election.version}</version></dependency>";
      files.put(
          module + "/pom.xml",
          hasShedLock && hasStarter
              ? pom.replace("</dependencies>", starter + "</dependencies>")
              : pom);
      String imports =
          (hasShedLock ? "import net.javacrumbs.shedlock.spring.annotation.*;" : "")
              + (hasStarter ? "import io.election.api.*;" : "");
      // The guide asks for half of the interval if that is less than 30 s.
      files.put(
          module + "/src/main/java/org/acme/Billing.java",
          JOB.replace("IMPORTS", imports).replace("ANNOTATIONS", guards.replace("30s", "5s")));
      if (hasShedLock) {
        String schema = "/src/main/resources/schema.sql";
        files.put(module + "/src/main/java/org/acme/Locks.java", LOCK_PROVIDER);
        files.put(module + schema, sample("shedlock" + schema));
      }
    }
  }

  private static String sample(String path) throws IOException {
    return Files.readString(JobApplications.SOURCES.resolve(path));
  }

  private static List<Path> buildVersionsOfTheGuide(Path directory) throws IOException {
    String guide =
        Files.readString(OutsideBuild.ROOT.resolve("docs/applications/from-shedlock.md"));
    List<Version> versions =
        ROW.matcher(guide)
            .results()
            .map(
                row ->
                    new Version(
                        "version-" + row.group(1),
                        row.group(2).contains("ShedLock"),
                        row.group(2).contains("the starter"),
                        row.group(3)))
            .toList();
    assertThat(versions).hasSize(4);
    Map<String, String> files = new HashMap<>();
    for (Version version : versions) {
      version.addTo(files);
    }
    List<String> modules = versions.stream().map(Version::module).toList();
    String listed =
        modules.stream().map(name -> "<module>" + name + "</module>").collect(Collectors.joining());
    files.put("pom.xml", sample("pom.xml").replace("</modules>", listed + "</modules>"));
    JobApplications built = new JobApplications(directory, OutsideBuild.ROOT, modules, files);
    return modules.stream().map(built::jar).toList();
  }

  /** Replaces one replica after the other, and lets each mixture of versions meet a firing. */
  private static void deploy(JobReplicas replicas, Path jar) {
    for (int replaced = 0; replaced < 2; replaced++) {
      replicas.start(jar, "work.millis=0");
      replicas.awaitNextRun();
      if (replicas.alive().size() > 2) {
        replicas.alive().getFirst().stop();
        replicas.awaitNextRun();
      }
    }
  }

  @Test
  void conversionAndItsWayBackRepeatAndLoseNoFiring(@TempDir Path directory) throws IOException {
    List<Path> jars = buildVersionsOfTheGuide(directory);
    try (JobReplicas replicas = new JobReplicas(Path.of("target", "jobs", "shedlock"))) {
      deploy(replicas, jars.get(0));
      deploy(replicas, jars.get(1));
      long from = System.currentTimeMillis();
      for (int version : List.of(2, 3, 2, 1)) {
        deploy(replicas, jars.get(version));
      }
      long until = System.currentTimeMillis();
      deploy(replicas, jars.get(0));

      List<Long> dueTimes = replicas.journal().runs().stream().map(Run::due).toList();
      // Without lockAtLeastFor, ShedLock repeats short runs by itself.
      assertThat(dueTimes)
          .filteredOn(due -> from < due && due < until)
          .hasSizeGreaterThanOrEqualTo(16)
          .doesNotHaveDuplicates();
      assertThat(dueTimes)
          .containsAll(
              LongStream.iterate(
                      dueTimes.getFirst(),
                      due -> due <= dueTimes.getLast(),
                      due -> due + PERIOD_MILLIS)
                  .boxed()
                  .toList());
    }
  }
}
