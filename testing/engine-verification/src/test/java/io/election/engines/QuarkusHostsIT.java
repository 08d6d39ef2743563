package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.fixtures.certificates.CertificateAuthority;
import io.election.fixtures.certificates.CertificateAuthority.Identity;
import io.election.fixtures.servers.HttpCalls;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import io.election.fixtures.servers.PostgreSql;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A project outside the checkout runs on the oldest and the newest supported Quarkus, and its build
 * is refused on others. The extension must have been compiled, although this module does not depend
 * on it. A failure keeps the folder with the logs.
 */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class QuarkusHostsIT {

  private static final String OLDEST = "3.33.2";
  private static final String NEWEST = "3.40.2.1";

  /** Parts of the fault tolerance of later versions do not resolve. */
  private static final List<String> FAULT_TOLERANCE =
      List.of(
          "io.quarkus:quarkus-smallrye-fault-tolerance:3.34.1",
          "io.quarkus:quarkus-smallrye-fault-tolerance-deployment:3.34.1",
          "io.quarkus:quarkus-smallrye-fault-tolerance-dev:3.34.1",
          "io.smallrye:smallrye-fault-tolerance-context-propagation:6.10.0",
          "io.smallrye:smallrye-fault-tolerance-mutiny:6.10.0");

  /** Nor do parts of the health checks of Quarkus 4. */
  private static final List<String> HEALTH =
      List.of(
          "io.quarkus:quarkus-smallrye-health-deployment:" + NEWEST,
          "io.quarkus:quarkus-smallrye-health-dev:" + NEWEST,
          "io.quarkus:quarkus-smallrye-openapi-spi:" + NEWEST);

  private static final Map<String, Path> JARS = new HashMap<>();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  static Path projects;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private final List<LoggedProcess> processes = new ArrayList<>();
  private final int port = Ports.free();
  private PostgreSql database;

  @BeforeEach
  void open() throws IOException {
    database = PostgreSql.start(PostgreSql.programs().orElseThrow());
    database.ask(
        "create table stock (id int primary key, sold int); insert into stock values (1, 0)");
  }

  @AfterEach
  void close() {
    processes.forEach(LoggedProcess::close);
    database.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {OLDEST, NEWEST})
  void jobIsRetriedAndCaughtUpWithItsEvents(String version) {
    LoggedProcess first = replica(version, port);
    first.awaitOutput("SuccessfulExecution of flaky");
    first.await(() -> !job("yearly", "next_due").isEmpty());
    first.stop();

    assertThat(first.output().lines().filter(line -> line.matches("flaky runs.*|\\w+ of flaky")))
        .filteredOn(line -> !line.matches("(Started|Skipped).*"))
        .containsExactly(
            "flaky runs attempt 1",
            "FailedExecution of flaky",
            "flaky runs attempt 2",
            "FailedExecution of flaky",
            "flaky runs attempt 3",
            "SuccessfulExecution of flaky");
    assertThat(first.output().lines().filter("StartedExecution of flaky"::equals))
        .hasSize(version.equals(NEWEST) ? 3 : 0);
    assertThat(first.output()).contains("NoSuchMethodError: of a library");

    database.ask(
        "update election_job set next_due = next_due - interval '2 years' where name like '%yearly'");
    LoggedProcess second = replica(version, port);
    second.awaitOutput("SuccessfulExecution of yearly");
    assertThat(second.output())
        .containsOnlyOnce("yearly runs for " + Year.now(ZoneOffset.UTC) + "-01-01T00:00:00Z");
  }

  /** Rule J5. Quarkus swallows this error between our claim and our invoker. */
  @Test
  void jobOutlivesAnErrorOfAnObserver() throws IOException {
    LoggedProcess replica = replica(NEWEST, port);
    replica.awaitOutput("SuccessfulExecution of flaky");

    HttpCalls.post(port, "/broken-observer", "");

    replica.awaitOutput("could not be started");
    String before = replica.output();
    replica.await(() -> replica.output().indexOf("second runs", before.length()) >= 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {OLDEST, NEWEST})
  void lockAndFenceGuardEntities(String version) throws Exception {
    int otherPort = Ports.free();
    LoggedProcess replica = replica(version, port);
    replica(version, otherPort);

    List<String> answers = new ArrayList<>();
    for (Future<String> sale :
        Stream.of(port, otherPort, port, otherPort, port, otherPort)
            .map(each -> post(each, "/sales"))
            .toList()) {
      answers.add(sale.get());
    }
    assertThat(answers).containsExactlyInAnyOrder("1", "2", "3", "4", "5", "6");
    assertThat(post(port, "/prices?any-key=" + version.equals(NEWEST)).get())
        .isEqualTo("tea costs 3");

    // X2: Narayana must not let the rollback commit.
    Future<String> superseded = post(port, "/held-sales");
    replica.awaitOutput("the sale waits");
    database.ask("update election_fence set token = token + 1");
    replica.type("go on");

    assertThat(superseded.get()).isEqualTo("refused");
    assertThat(database.ask("select sold from stock")).isEqualTo("6");
    assertThat(replica.output())
        .contains("NotLeaderException: the fence of")
        .doesNotContain("cannot reach the internals");
  }

  @ParameterizedTest
  @ValueSource(strings = {OLDEST, NEWEST})
  void membersWithTlsElectAndRevokeWhileAKeyIsUnusable(String version) throws IOException {
    CertificateAuthority authority = new CertificateAuthority("depot");
    authority.write(folder.resolve("ca.crt"));
    Identity peer = authority.issue("node-2", "127.0.0.1");
    authority.issue("node-1", "127.0.0.1").write(folder, "node-1");
    peer.write(folder, "node-2");
    for (String list : List.of("node-1.crl", "node-2.crl")) {
      CertificateAuthority.writePem(folder.resolve(list), List.of(authority.revoke()));
    }
    int peerPort = Ports.free();
    LoggedProcess one = member(version, 1, peerPort);
    LoggedProcess two = member(version, 2, peerPort);
    one.await(() -> (one.output() + two.output()).contains("SuccessfulExecution of flaky"));
    one.await(() -> isServed(authority, peer));

    Files.writeString(folder.resolve("node-1.key"), "no key");
    CertificateAuthority.writePem(
        folder.resolve("node-1.crl"), List.of(authority.revoke(peer.certificate())));

    one.await(() -> !isServed(authority, peer) || one.output().contains("cannot reach the int"));
    assertThat(one.output()).doesNotContain("cannot reach the internals");
    assertThat(isServed(authority, authority.issue("client"))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.30.6", "4.0.2.1"})
  void buildOnAnotherQuarkusIsRefused(String version) {
    assertThatThrownBy(
            () -> build(version, "io.quarkus:quarkus-rest", "io.quarkus:quarkus-scheduler"))
        .hasMessageContaining(
            "Election needs Quarkus 3.33 or a later Quarkus 3, but this application has " + version)
        .hasMessageNotContaining("NoClassDefFoundError");
  }

  private boolean isServed(CertificateAuthority authority, Identity caller) {
    try (HttpClient client =
        HttpClient.newBuilder()
            .sslContext(CertificateAuthority.context(authority.certificate(), keys(caller)))
            .build()) {
      return HttpCalls.send(
                  client, HttpCalls.request("GET", "https://127.0.0.1:" + port + "/election", ""))
              .statusCode()
          == 200;
    } catch (IOException refused) {
      return false;
    }
  }

  private static KeyManager[] keys(Identity caller) {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setKeyEntry(
          "own", caller.keys().getPrivate(), new char[0], new Certificate[] {caller.certificate()});
      KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
      factory.init(store, new char[0]);
      return factory.getKeyManagers();
    } catch (IOException | GeneralSecurityException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private String job(String id, String column) {
    return database.ask("select %s from election_job where name like '%%%s'".formatted(column, id));
  }

  private static Future<String> post(int port, String path) {
    FutureTask<String> answer = new FutureTask<>(() -> HttpCalls.post(port, path, "").body());
    Thread.startVirtualThread(answer);
    return answer;
  }

  private LoggedProcess replica(String version, int httpPort) {
    LoggedProcess replica =
        start(version, "-Delection.engine=jdbc", "-Dquarkus.http.port=" + httpPort);
    replica.awaitOutput("Listening on");
    return replica;
  }

  private LoggedProcess member(String version, int id, int peerPort) {
    return start(
        version,
        "-Dnode.id=" + id,
        "-Delection.cluster-id=depot",
        "-Delection.members.1=127.0.0.1:" + port,
        "-Delection.members.2=127.0.0.1:" + peerPort,
        "-Delection.schedule.store=jdbc",
        "-Delection.security.tls-configuration=peers",
        "-Dquarkus.tls.peers.key-store.pem.0.cert=node-" + id + ".crt",
        "-Dquarkus.tls.peers.key-store.pem.0.key=node-" + id + ".key",
        "-Dquarkus.tls.peers.trust-store.pem.certs=ca.crt",
        "-Dquarkus.tls.peers.certificate-revocation-list=node-" + id + ".crl");
  }

  private LoggedProcess start(String version, String... settings) {
    List<String> command =
        new ArrayList<>(
            LocalHost.java(
                "-Xmx256m",
                "-Dquarkus.http.host=127.0.0.1",
                "-Dquarkus.datasource.jdbc.url=" + database.url("postgres")));
    command.addAll(List.of(settings));
    command.addAll(
        List.of("-jar", JARS.computeIfAbsent(version, QuarkusHostsIT::buildDepot).toString()));
    LoggedProcess process =
        new LoggedProcess(
            new ProcessBuilder(command).directory(folder.toFile()),
            folder.resolve("replica-" + processes.size() + ".txt"));
    processes.add(process);
    return process;
  }

  private static Path buildDepot(String version) {
    Path project = projects.resolve(version);
    try {
      Path sources = Files.createDirectories(project.resolve("src/main/java/org/acme"));
      Files.copy(Path.of("src/test/quarkus/Depot.java"), sources.resolve("Depot.java"));
      Path resources = Files.createDirectories(project.resolve("src/main/resources"));
      Files.writeString(
          resources.resolve("application.properties"), "quarkus.http.ssl.client-auth=request");
      build(
          version,
          "io.election:engine-jdbc:${election.version}",
          "io.quarkus:quarkus-rest",
          "io.quarkus:quarkus-scheduler",
          "io.quarkus:quarkus-hibernate-orm",
          "io.quarkus:quarkus-jdbc-postgresql");
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
    return project.resolve("target/quarkus-app/quarkus-run.jar");
  }

  /** The property {@code released.checkout} names another Election than this one. */
  private static void build(String version, String... artifacts) throws IOException {
    Path project = Files.createDirectories(projects.resolve(version));
    OutsideBuild build =
        new OutsideBuild(
            project,
            Path.of(System.getProperty("released.checkout", OutsideBuild.ROOT.toString())));
    OutsideBuild.writePom(
        project,
        pom(version),
        Stream.concat(
                Stream.of("io.election:quarkus-election:${election.version}"), Stream.of(artifacts))
            .toArray(String[]::new));
    build.run(
        project,
        "-Delection.version=" + build.version(),
        "-Dquarkus.analytics.disabled=true",
        "package");
  }

  private static String pom(String version) throws IOException {
    String pom =
        Files.readString(Path.of("src/test/fence/quarkus-pom.xml"))
            .replaceFirst("(<quarkus.version>)[^<]*", "$1" + version);
    List<String> pins =
        new ArrayList<>(version.compareTo("3.34") > 0 ? FAULT_TOLERANCE : List.of());
    if (version.startsWith("4.")) {
      pins.addAll(HEALTH);
    }
    for (String pin : pins) {
      pom =
          pom.replaceFirst(
              "<dependencyManagement>\\s*<dependencies>",
              "$0<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>"
                  .formatted((Object[]) pin.split(":", -1)));
    }
    return pom;
  }
}
