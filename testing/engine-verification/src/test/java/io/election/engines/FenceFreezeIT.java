package io.election.engines;

import io.election.fixtures.servers.H2Server;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.MySql;
import io.election.fixtures.servers.PostgreSql;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Packaged applications with JDBC and JPA under SIGSTOP. Their logs stay in target/fence. */
@Tag("long")
@Timeout(value = 40, unit = TimeUnit.MINUTES)
class FenceFreezeIT {

  @Test
  void bootOnPostgreSql() throws Exception {
    try (PostgreSql server = postgreSql()) {
      boot("postgresql", server.url("postgres"));
    }
  }

  @Test
  void bootOnMariaDb() throws Exception {
    try (MySql server = MySql.startMariaDb(MySql.mariaDbProgram().orElseThrow())) {
      boot(
          "mariadb",
          "jdbc:mariadb://127.0.0.1:"
              + server.port()
              + "/ledger?user=root&createDatabaseIfNotExist=true");
    }
  }

  private static void boot(String database, String url) throws Exception {
    Path target =
        prepare(
            "boot",
            "-" + database,
            url,
            BootBuild.emptyPom(),
            "io.election:election-spring-boot-starter:${election.version}",
            "org.springframework.boot:spring-boot-starter-data-jpa",
            "org.postgresql:postgresql",
            "org.mariadb.jdbc:mariadb-java-client");
    freezeJars(
        target.resolve("orders.jar"),
        url,
        8,
        "spring.datasource.url=" + url,
        "spring.datasource.hikari.maximum-pool-size=14");
  }

  /** The extension must have been compiled, although this module does not depend on it. */
  @Test
  void quarkus() throws Exception {
    try (PostgreSql server = postgreSql()) {
      String url = server.url("postgres");
      Path target =
          prepare(
              "quarkus",
              "",
              url,
              Files.readString(Path.of("src/test/fence/quarkus-pom.xml")),
              "io.election:quarkus-election:${election.version}",
              "io.election:engine-jdbc:${election.version}",
              "io.quarkus:quarkus-hibernate-orm",
              "io.quarkus:quarkus-jdbc-postgresql");
      freezeJars(
          target.resolve("quarkus-app/quarkus-run.jar"),
          url,
          3,
          "quarkus.datasource.jdbc.url=" + url,
          "quarkus.http.host=127.0.0.1",
          "quarkus.http.port=0",
          "election.engine=jdbc");
    }
  }

  @Test
  void wildFlyAndPayara() throws Exception {
    try (PostgreSql server = postgreSql()) {
      String url = server.url("postgres");
      Path target =
          prepare(
              "war",
              "",
              url,
              Files.readString(Path.of("src/test/war/pom.xml")),
              "org.postgresql:postgresql:42.7.8");
      Path war = target.resolve("orders-1.0.war");
      try (H2Server leases = new H2Server(target.resolve("h2.jar").toString(), target);
          JakartaServer wildFly = JakartaServer.wildFly(war, leases.url());
          JakartaServer payara = payara(war, leases.url(), url)) {
        wildFly.awaitLines("WFLYSRV0025", 1);
        payara.awaitLines("ready in", 1);
        wildFly.deploy();
        payara.deploy();
        FreezeTrial.run(url, 5, List.of(wildFly, payara));
      }
    }
  }

  private static JakartaServer payara(Path war, String leases, String url) throws IOException {
    Path copy = Files.copy(war, war.resolveSibling("orders-1.1.war"));
    try (FileSystem archive = FileSystems.newFileSystem(copy)) {
      for (String name : List.of("persistence.xml", "microprofile-config.properties")) {
        Path file = archive.getPath("WEB-INF/classes/META-INF", name);
        Files.writeString(file, Files.readString(file).replace("java:jboss/", "jdbc/"));
      }
    }
    return JakartaServer.payara(
        copy,
        leases,
        "add-library " + war.resolveSibling("orders-1.0/WEB-INF/lib/postgresql-42.7.8.jar"),
        "create-jdbc-connection-pool --isconnectvalidatereq=true --validationmethod custom-validation --validationclassname org.glassfish.api.jdbc.validation.PostgresConnectionValidation --datasourceclassname org.postgresql.ds.PGSimpleDataSource --restype javax.sql.DataSource --property user=election:password=none:url="
            + url.substring(0, url.indexOf('?')).replace(":", "\\:")
            + " ledger",
        "create-jdbc-resource --connectionpoolid ledger jdbc/ledger");
  }

  private static PostgreSql postgreSql() throws IOException {
    return PostgreSql.start(PostgreSql.programs().orElseThrow());
  }

  private static void freezeJars(Path jar, String url, int lanes, String... keys) throws Exception {
    List<String> command = LocalHost.java("-Xmx200m", "-Delection.client.ttl=2s");
    Stream.of(keys).forEach(key -> command.add("-D" + key));
    command.addAll(List.of("-jar", jar.toString()));
    try (LoggedProcess ada = new LoggedProcess(command, jar.resolveSibling("ada.txt"));
        LoggedProcess ben = new LoggedProcess(command, jar.resolveSibling("ben.txt"))) {
      FreezeTrial.run(url, lanes, List.of(ada, ben));
    }
  }

  /** Creates the table, builds an application, and returns its folder {@code target}. */
  private static Path prepare(
      String kind, String suffix, String url, String pom, String... artifacts) throws Exception {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(
          "create table entry (id varchar(40) primary key, lane varchar(40), token bigint)");
      statement.execute("create index by_token on entry (token)");
    }
    List<Path> sources = new ArrayList<>();
    for (String folder : List.of("common", kind)) {
      try (Stream<Path> files = Files.list(Path.of("src/test/fence", folder))) {
        files.forEach(sources::add);
      }
    }
    return build(
        Path.of("target/fence", kind + suffix).toAbsolutePath(), sources, url, pom, artifacts);
  }

  /** Builds an application of these files, and returns its folder {@code target}. */
  static Path build(Path project, List<Path> sources, String url, String pom, String... artifacts)
      throws IOException {
    if (Files.exists(project)) {
      LocalHost.delete(project);
    }
    for (Path file : sources) {
      String name = file.toString();
      String into =
          name.endsWith(".java")
              ? "java/org/acme"
              : name.endsWith("-ds.xml") ? "webapp/WEB-INF" : "resources/META-INF";
      Files.writeString(
          Files.createDirectories(project.resolve("src/main/" + into)).resolve(file.getFileName()),
          Files.readString(file)
              .replace("LEDGER_URL", url)
              .replace("LEDGER_USER", url.replaceAll(".*user=(\\w+).*", "$1")));
    }
    OutsideBuild.writePom(project, pom, artifacts);
    OutsideBuild build =
        pom.contains("quarkus")
            ? new OutsideBuild(project, OutsideBuild.ROOT)
            : new OutsideBuild(project);
    build.run(project, "-Delection.version=" + build.version(), "package");
    return project.resolve("target");
  }
}
