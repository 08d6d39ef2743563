package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A developer edits, breaks, mends, tests and packages an application, all on one PostgreSQL. Its
 * job, its lock and its fence work after each step. A failure keeps the folder with the logs.
 */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class DevelopersDayIT {

  private static final String SETTINGS = "src/main/resources/application.properties";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private ShopProject shop;

  @BeforeEach
  void open() throws IOException {
    shop = new ShopProject(folder);
  }

  @AfterEach
  void close() {
    shop.close();
  }

  @Test
  void quarkus() throws IOException {
    createQuarkusShop();
    developOnQuarkus(settingsOfQuarkusGuide());
  }

  /** The extension must have been compiled, although this module does not depend on it. */
  private void createQuarkusShop() throws IOException {
    shop.create(
        "Quarkus",
        Files.readString(Path.of("src/test/fence/quarkus-pom.xml"))
            .replaceFirst(
                "<dependencies>",
                "$0<dependency><groupId>io.quarkus</groupId><artifactId>quarkus-junit</artifactId><scope>test</scope></dependency>"),
        "io.election:quarkus-election:${election.version}",
        "io.election:engine-jdbc:${election.version}",
        "io.quarkus:quarkus-rest",
        "io.quarkus:quarkus-scheduler",
        "io.quarkus:quarkus-jdbc-postgresql");
  }

  private void developOnQuarkus(String settings) throws IOException {
    shop.write(SETTINGS, settings);
    String noAnalytics = "-Dquarkus.analytics.disabled=true";

    try (LoggedProcess dev =
        shop.startMaven("quarkus:dev", "-Ddebug=false", "-Dexports=" + folder, noAnalytics)) {
      shop.assertWorks(dev);
      assertThat(dev.output()).contains("does not exclude real replicas");

      shop.write("first", "");
      dev.awaitOutput("first exports");
      shop.edit("edited during an endless job");
      shop.assertWorks(dev);

      shop.edit("broken observer");
      shop.assertLeavesNothing(dev);
      shop.edit("mended");
      shop.assertWorks(dev);

      shop.write(SETTINGS, settings.replaceFirst("%dev.*", "%dev.election.engine=jdbc"));
      shop.edit("broken observer of a leader");
      shop.assertLeavesNothing(dev);
      shop.edit("mended on jdbc");
      shop.assertWorks(dev);

      Path export = shop.write("mended on jdbc", "");
      dev.awaitOutput("mended on jdbc exports");
      int printed = dev.output().length();
      shop.write(SETTINGS, settings);
      shop.edit("tested");
      dev.await(
          () -> {
            LocalHost.page(shop.port, "/orders");
            return dev.output().indexOf("%dev.election.drain-timeout", printed) >= 0;
          });
      Files.delete(export);
      shop.assertWorks(dev);

      dev.type("r");
      dev.awaitOutput("1 test is passing");
      shop.assertWorks(dev);
    }

    shop.maven("package", noAnalytics);
    try (LoggedProcess packaged = shop.startJar("target/quarkus-app/quarkus-run.jar")) {
      shop.assertWorks(packaged);
      assertThat(packaged.output()).doesNotContain("does not exclude real replicas");
    }

    shop.write(
        "config/application.properties", "fails-beside-a-call=true\nelection.drain-timeout=10m");
    try (LoggedProcess failing = shop.startJar("target/quarkus-app/quarkus-run.jar")) {
      assertThat(failing.exitCode()).isOne();
      assertThat(failing.output())
          .contains("the start fails beside a call")
          .doesNotContain("keeps the lease of");
    }
  }

  private String settingsOfQuarkusGuide() throws IOException {
    return Files.readString(OutsideBuild.ROOT.resolve("docs/applications/quarkus.md"))
            .replaceFirst("(?s).*?```properties\n(.*?)```.*", "$1")
            .replaceFirst("jdbc:postgresql.*", shop.url())
        + "quarkus.http.host=127.0.0.1\nquarkus.http.test-port=0\nquarkus.http.port="
        + shop.port;
  }

  @Test
  void springBoot() throws IOException {
    shop.create(
        "Boot",
        BootBuild.emptyPom(),
        "io.election:election-spring-boot-starter:${election.version}",
        "org.springframework.boot:spring-boot-devtools",
        "org.springframework.boot:spring-boot-starter-jdbc",
        "org.springframework.boot:spring-boot-starter-test",
        "org.springframework.boot:spring-boot-starter-webmvc",
        "org.postgresql:postgresql");
    shop.write(
        SETTINGS,
        """
        spring.application.name=orders
        spring.datasource.url=%s
        spring.devtools.livereload.enabled=false
        server.address=127.0.0.1
        server.port=%d
        """
            .formatted(shop.url(), shop.port));

    try (LoggedProcess dev = shop.startMaven("spring-boot:run")) {
      shop.assertWorks(dev);
      shop.compile("edited", "target/classes");
      shop.assertWorks(dev);
      for (String place : List.of("bean", "refresh", "listener")) {
        shop.compile("broken " + place, "target/classes");
        shop.assertLeavesNothing(dev);
        shop.compile("mended " + place, "target/classes");
        shop.assertWorks(dev);
      }
    }

    shop.maven("package");
    assertThat(folder.resolve("target/surefire-reports/org.acme.BootShopTest.txt")).exists();
    try (LoggedProcess packaged = shop.startJar("target/orders.jar")) {
      shop.assertWorks(packaged);
    }
  }

  @Test
  void wildFly() throws IOException {
    shop.create("War", Files.readString(Path.of("src/test/war/pom.xml")));
    shop.write(
        "src/main/resources/META-INF/microprofile-config.properties",
        "election.jdbc.datasource=java:/shop");
    shop.write(
        "src/main/webapp/WEB-INF/jboss-web.xml",
        "<jboss-web><context-root>/</context-root></jboss-web>");
    Path pool =
        shop.write(
            "shop-ds.xml",
            """
            <datasources xmlns="http://www.jboss.org/ironjacamar/schema">
              <datasource jndi-name="java:/shop" pool-name="shop">
                <connection-url>%s</connection-url>
                <driver>postgresql.jar</driver>
              </datasource>
            </datasources>
            """
                .formatted(shop.url()));
    shop.maven("package");
    Path war = folder.resolve("target/orders-1.0.war");

    try (JakartaServer server =
        JakartaServer.wildFly(
            war,
            "jdbc:h2:mem:unused",
            List.of(war.resolveSibling("postgresql.jar"), pool),
            "-Djboss.http.port=" + shop.port)) {
      server.awaitLines("WFLYSRV0025", 1);
      assertThat(server.deploy(war)).isTrue();
      shop.assertWorks(server);
      for (String place : List.of("listener", "servlet", "observer", "singleton")) {
        assertThat(redeploy(server, war, "broken " + place)).isFalse();
        // WildFly goes on firing the timers of a failed deployment. This thread reports the misses.
        shop.assertLeavesNothing(server, "election-jobs");
        assertThat(redeploy(server, war, "mended " + place)).isTrue();
        shop.assertWorks(server);
      }
      server.undeploy(war);
      server.await(() -> server.electionThreads().isEmpty());
    }
  }

  private boolean redeploy(JakartaServer server, Path war, String edition) throws IOException {
    shop.compile(edition, "edited/WEB-INF/classes");
    ShopProject.runTool(
        "jar", "uf", war.toString(), "-C", folder.resolve("edited").toString(), ".");
    return server.replaceOnWildFly(war);
  }
}
