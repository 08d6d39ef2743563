package io.election.benchmarks;

import io.election.engines.OutsideBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Packages the applications in {@code src/test/load}, outside the reactor. */
final class LockLoadApplications {

  private static final Path SOURCES = Path.of("src");
  private static final Path POMS = Programs.ROOT.resolve("testing/engine-verification/src/test");

  /** Not every mirror has {@code quarkus-jdbc-mariadb} for our version of Quarkus. */
  private static final String MARIADB_DRIVER =
      """
      <quarkus.datasource.db-kind>other</quarkus.datasource.db-kind>
      <quarkus.datasource.jdbc.driver>org.mariadb.jdbc.Driver</quarkus.datasource.jdbc.driver>
      """;

  private final Path directory;
  private final OutsideBuild build;

  /** Builds in this directory, with the Election of a compiled checkout. */
  LockLoadApplications(Path directory, Path checkout) throws IOException {
    this.directory = directory;
    this.build = new OutsideBuild(directory, checkout);
  }

  /** Returns the jar of the application on Spring Boot, which has both drivers. */
  Path spring() throws IOException {
    String pom =
        Files.readString(POMS.resolve("boot/pom.xml"))
            .replace("AOT_PHASE", "none")
            .replace("DEPENDENCIES", "");
    return once(
        directory.resolve("spring"),
        "orders.jar",
        "BootLoad",
        pom,
        "io.election:election-spring-boot-starter:${election.version}",
        "org.springframework.boot:spring-boot-starter-jdbc",
        "jakarta.transaction:jakarta.transaction-api",
        "org.postgresql:postgresql",
        "org.mariadb.jdbc:mariadb-java-client");
  }

  /** Returns that on Quarkus, whose build fixes the database: postgresql or mariadb. */
  Path quarkus(String database) throws IOException {
    boolean isMariaDb = database.equals("mariadb");
    return once(
        directory.resolve("quarkus-" + database),
        "quarkus-app/quarkus-run.jar",
        "QuarkusLoad",
        Files.readString(POMS.resolve("fence/quarkus-pom.xml"))
            .replace("</properties>", (isMariaDb ? MARIADB_DRIVER : "") + "</properties>"),
        "io.election:quarkus-election:${election.version}",
        "io.election:engine-jdbc:${election.version}",
        "io.quarkus:quarkus-scheduler",
        isMariaDb ? "org.mariadb.jdbc:mariadb-java-client" : "io.quarkus:quarkus-jdbc-postgresql",
        "io.quarkus:quarkus-agroal");
  }

  private Path once(Path project, String jar, String main, String pom, String... artifacts)
      throws IOException {
    Path built = project.resolve("target").resolve(jar);
    if (!Files.exists(built)) {
      copy("main/java/io/election/benchmarks/LockLoad.java", project, "io/election/benchmarks");
      copy("main/java/io/election/benchmarks/Balances.java", project, "io/election/benchmarks");
      copy("test/load/AnnotatedLocks.java", project, "org/acme");
      copy("test/load/" + main + ".java", project, "org/acme");
      OutsideBuild.writePom(project, pom, artifacts);
      build.run(project, "-Delection.version=" + build.version(), "package");
    }
    return built;
  }

  private static void copy(String source, Path project, String folder) throws IOException {
    Path file = SOURCES.resolve(source);
    Path into = Files.createDirectories(project.resolve("src/main/java").resolve(folder));
    Files.copy(file, into.resolve(file.getFileName()));
  }
}
