package io.election.engines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Packages variants of the application in {@code src/test/boot} as Boot jars, outside the reactor.
 */
final class BootBuild {

  private static final Path SOURCES = Path.of("src", "test", "boot");

  /** The kinds of application. All but the first have our starter. */
  enum Kind {
    /** Like {@link #WEB}, without Election. */
    BASELINE,
    /** A web server, Actuator, a database and {@code schema.sql}. */
    WEB,
    /** The same, processed ahead of time. */
    AOT,
    /** A database and {@code schema.sql}. */
    PLAIN,
    /** A web server, Actuator, the driver of SQLite too, and {@code Workload} as its job. */
    WORKLOAD,
    /** Spring MVC and JPA with Boot's defaults, and {@code WebShop}. */
    JPA,
    FLYWAY,
    LIQUIBASE,
    /** A database, a message listener and ActiveMQ's broker. */
    JMS,
    /** The same with Kafka's broker. */
    KAFKA,
    RABBIT,
    /** No database: it is a member or a client. */
    BARE,
    /** No database, but a web server and Actuator. */
    MEMBER,
    /** No database, but the backends for etcd and Kubernetes. */
    BACKENDS,
    /** A web server, Actuator, a database, a broker, and each kind of job. */
    BILLING,
    /** A database, all backends, and {@code FullHeap} as its job. */
    HEAP,
    /** Like {@link #WEB}, with the class of the guide on forwarding. */
    FORWARDING;

    String artifact() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Path projects;

  /** Builds these kinds in one run of Maven. */
  BootBuild(Path directory, Kind... kinds) throws IOException {
    this(directory, new OutsideBuild(directory), kinds);
  }

  /** The same with the Election that this build offers. */
  BootBuild(Path directory, OutsideBuild build, Kind... kinds) throws IOException {
    this.projects = directory.resolve("projects");
    for (Kind kind : kinds) {
      write(kind, build.version());
    }
    Files.writeString(
        projects.resolve("pom.xml"),
        """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <groupId>org.acme</groupId>
          <artifactId>variants</artifactId>
          <version>1</version>
          <packaging>pom</packaging>
          <modules>%s</modules>
        </project>
        """
            .formatted(
                Stream.of(kinds)
                    .map(kind -> "<module>" + kind.artifact() + "</module>")
                    .collect(Collectors.joining())));
    build.run(projects, "package");
  }

  /** Returns the POM of a Boot application that has no dependencies yet. */
  static String emptyPom() throws IOException {
    return Files.readString(SOURCES.resolve("pom.xml"))
        .replace("AOT_PHASE", "none")
        .replace("DEPENDENCIES", "");
  }

  private void write(Kind kind, String ourVersion) throws IOException {
    Path project = projects.resolve(kind.artifact());
    if (kind == Kind.BILLING) {
      for (String file : List.of("Billing.java", "Jobs.java", "Ledger.java", "Region.java")) {
        copy(SOURCES.resolve("billing/" + file), project.resolve("src/main/java/org/acme/billing"));
      }
      copy(
          SOURCES.resolve("billing/application.properties"), project.resolve("src/main/resources"));
    } else {
      copySources(kind, project);
    }
    writePom(kind, project, ourVersion);
  }

  private static void copySources(Kind kind, Path project) throws IOException {
    String job =
        switch (kind) {
          case BASELINE -> "UnguardedJob.java";
          case WORKLOAD -> "Workload.java";
          case HEAP -> "FullHeap.java";
          case JMS -> "listeners/JmsReceiver.java";
          case RABBIT -> "listeners/RabbitReceiver.java";
          case KAFKA -> "listeners/KafkaReceiver.java";
          default -> "Job.java";
        };
    if (job.endsWith("Receiver.java")) {
      copy(SOURCES.resolve("listeners/Ledger.java"), project.resolve("src/main/java/org/acme"));
    }
    copy(SOURCES.resolve("Orders.java"), project.resolve("src/main/java/org/acme"));
    if (kind == Kind.JPA) {
      copy(SOURCES.resolve("WebShop.java"), project.resolve("src/main/java/org/acme"));
    } else if (kind == Kind.FORWARDING) {
      String guide = Files.readString(OutsideBuild.ROOT.resolve("docs/applications/patterns.md"));
      Files.writeString(
          project.resolve("src/main/java/org/acme/Tickets.java"),
          guide.replaceFirst("(?s).*?Tickets\\.java`:\\s+```java\n(.*?)```.*", "$1"));
    } else {
      copy(SOURCES.resolve(job), project.resolve("src/main/java/org/acme"));
      copy(SOURCES.resolve("application.properties"), project.resolve("src/main/resources"));
      copy(SOURCES.resolve("V1__fence.sql"), project.resolve("src/main/resources/db/migration"));
    }
  }

  private static void writePom(Kind kind, Path project, String ourVersion) throws IOException {
    Files.writeString(
        project.resolve("pom.xml"),
        Files.readString(SOURCES.resolve("pom.xml"))
            .replace("VARIANT", kind.artifact())
            .replace("AOT_PHASE", kind == Kind.AOT ? "prepare-package" : "none")
            .replace(
                "DEPENDENCIES",
                dependencies(kind).stream()
                    .map(artifact -> element(artifact, ourVersion))
                    .collect(Collectors.joining("\n"))));
  }

  private static void copy(Path file, Path folder) throws IOException {
    Files.copy(file, Files.createDirectories(folder).resolve(file.getFileName()));
  }

  private static List<String> dependencies(Kind kind) {
    String starter = "org.springframework.boot:spring-boot-starter";
    List<String> artifacts = new ArrayList<>(List.of(starter));
    if (!List.of(Kind.BARE, Kind.MEMBER, Kind.BACKENDS).contains(kind)) {
      artifacts.addAll(
          List.of(
              starter + "-jdbc",
              "org.postgresql:postgresql",
              "org.mariadb.jdbc:mariadb-java-client"));
    }
    artifacts.addAll(
        switch (kind) {
          case BASELINE, WEB, AOT, MEMBER, FORWARDING ->
              List.of(starter + "-webmvc", starter + "-actuator");
          case WORKLOAD ->
              List.of(starter + "-webmvc", starter + "-actuator", "org.xerial:sqlite-jdbc");
          case JPA -> List.of(starter + "-webmvc", starter + "-data-jpa");
          case PLAIN, BARE -> List.of();
          case FLYWAY ->
              List.of(
                  starter + "-flyway",
                  "org.flywaydb:flyway-database-postgresql",
                  "org.flywaydb:flyway-mysql");
          case LIQUIBASE -> List.of(starter + "-liquibase");
          case JMS -> List.of(starter + "-activemq", "org.apache.activemq:activemq-broker");
          case BILLING ->
              List.of(
                  starter + "-webmvc",
                  starter + "-actuator",
                  starter + "-activemq",
                  "org.apache.activemq:activemq-broker");
          case RABBIT -> List.of(starter + "-rabbitmq");
          case KAFKA -> List.of(starter + "-kafka", "org.apache.kafka:kafka_2.13");
          case BACKENDS, HEAP ->
              List.of("io.election:engine-etcd", "io.election:engine-kubernetes");
        });

    if (kind != Kind.BASELINE) {
      artifacts.add("io.election:election-spring-boot-starter");
    }
    return artifacts;
  }

  private static String element(String artifact, String ourVersion) {
    String[] parts = artifact.split(":", -1);
    String stated = parts.length > 2 ? parts[2] : "";
    String version = parts[0].equals("io.election") ? ourVersion : stated;
    return "<dependency><groupId>%s</groupId><artifactId>%s</artifactId>%s</dependency>"
        .formatted(
            parts[0], parts[1], version.isEmpty() ? "" : "<version>" + version + "</version>");
  }

  Path jar(Kind kind) {
    return projects.resolve(Path.of(kind.artifact(), "target", "orders.jar"));
  }

  /** The file names of the jars inside it, with their versions. */
  List<String> libraries(Kind kind) throws IOException {
    try (ZipFile jar = new ZipFile(jar(kind).toFile())) {
      return jar.stream()
          .map(ZipEntry::getName)
          .filter(name -> name.endsWith(".jar"))
          .map(name -> name.substring(name.lastIndexOf('/') + 1))
          .toList();
    }
  }
}
