package io.election.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.certificates.CertificateAuthority;
import io.election.fixtures.certificates.CertificateAuthority.Identity;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes with files as people save them, and with credentials that are replaced. */
class AsSavedIT {

  private static final Path SAVED = Path.of("src/test/resources/as-saved").toAbsolutePath();
  private static final String ADDRESS = "127.0.0.1";

  @TempDir private Path directory;

  private final CertificateAuthority authority = new CertificateAuthority("the members' CA");
  private final List<Integer> ports = Ports.consecutive(2);
  @AutoClose private final StartedProcesses processes = new StartedProcesses();

  private LoggedProcess run(Map<String, String> environment, String... arguments) {
    LoggedProcess process = NodeJar.run(directory, environment, List.of(), arguments);
    processes.add(process);
    return process;
  }

  @Test
  void loginsAndBodiesMeanWhatTheirCleanFormsMean() throws Exception {
    Path file =
        Files.createDirectory(directory.resolve("config")).resolve("application.properties");
    Files.writeString(
        file,
        Files.readString(SAVED.resolve("bom-protect-reads.properties"))
            + Files.readString(SAVED.resolve("roles-blank.properties"))
            + Files.readString(SAVED.resolve("elect-user-with-dot.properties")));
    Files.copy(SAVED.resolve("bom.env"), directory.resolve(".env"));
    LoggedProcess node =
        run(Map.of("ELECTION_SECURITY_OPEN_STERING", "true"), NodeJar.node(1, ports.subList(0, 1)));
    String url = "http://" + ADDRESS + ":" + ports.get(0);
    HttpClient http = HttpClient.newHttpClient();

    await(() -> send(http, "ada", "PUT", url + "/elections/a/candidates/b") == 200);
    assertThat(send(http, "", "GET", url + "/election")).isEqualTo(401);
    assertThat(send(http, "ada", "POST", url + "/election/resume")).isEqualTo(200);
    assertThat(send(http, "my.shop", "PUT", url + "/elections/other/candidates/b")).isEqualTo(403);
    assertThat(send(http, "ada", "PUT", url + "/elections/b%FCro/candidates/b")).isEqualTo(400);
    String password = SAVED.resolve("password-bom.txt").toString();
    LoggedProcess status =
        run(
            Map.of(),
            "status",
            "--json",
            "--url",
            url,
            "--user",
            "ada",
            "--password-file",
            password);
    assertThat(status.exitCode()).isZero();
    assertThat(status.output()).contains("orders");
    assertThat(node.output())
        .contains("node 1 read its configuration from " + directory.resolve(".env") + ", " + file)
        .contains("the variable ELECTION_SECURITY_OPEN_STERING is ignored");
  }

  @Test
  void aLocationMayHaveASpaceAndItsProfileGetsAWarning() throws IOException {
    Path folder = Files.createDirectory(directory.resolve("my settings"));
    Path file = Files.writeString(folder.resolve("node.properties"), "quarkus.profile=H2");

    LoggedProcess node =
        run(Map.of(), NodeJar.node(1, ports.subList(0, 1), "-Dquarkus.config.locations=" + file));

    node.awaitOutput("write election.storage=h2");
    assertThat(node.output()).contains("in store file", "read its configuration from " + file);
  }

  @Test
  void aFileThatCannotBeUsedEndsTheStartWithOneLine() throws IOException {
    authority.write(directory.resolve("ca.crt"));
    authority.issue("node-1").write(directory, "node-1");
    authority.issue("node-1").write(directory, "other");
    replace("node-1.key", "other.key");
    assertRefused("node-1.key is not the key of the first certificate in node-1.crt");

    Path key = directory.resolve("node-1.key");
    Files.writeString(key, Files.readString(key).replace("PRIVATE", "ENCRYPTED PRIVATE"));
    assertRefused("node-1.key holds an encrypted key");

    Path file =
        Files.createDirectory(directory.resolve("config")).resolve("application.properties");
    Files.copy(SAVED.resolve("latin-1.properties"), file);
    assertRefused(file + ":1: the text is not UTF-8");
  }

  private void assertRefused(String line) {
    LoggedProcess node = withTls(1);
    assertThat(node.exitCode()).isEqualTo(1);
    assertThat((node.output() + node.errors()).lines())
        .singleElement()
        .asString()
        .startsWith("election: cannot start: " + line);
  }

  @Test
  void credentialsAreReplacedWhileTheNodesRun() throws Exception {
    authority.write(directory.resolve("ca.crt"));
    Identity first = authority.issue("node-1", ADDRESS);
    first.write(directory, "node-1");
    authority.issue("node-2", ADDRESS).write(directory, "node-2");
    Files.copy(SAVED.resolve("secret-bom.txt"), directory.resolve("secret-1"));
    Files.copy(SAVED.resolve("secret-clean.txt"), directory.resolve("secret-2"));
    Files.copy(SAVED.resolve("roles-bom.properties"), directory.resolve("roles.properties"));
    String roles = "-Dquarkus.http.auth.certificate-role-properties=roles.properties";
    String secret = "-Delection.security.shared-secret-file=secret-";
    LoggedProcess one = withTls(1, roles, secret + 1, "-Dquarkus.tls.peers.reload-period=1s");
    LoggedProcess two = withTls(2, secret + 2);
    HttpClient nobody = TlsClient.anonymous(authority.certificate());
    ClusterObserver observer =
        new ClusterObserver(
            ports, port -> NodeAnswer.of(nobody, "https://" + ADDRESS + ":" + port));
    observer.awaitAgreement(List.of(1, 2));

    HttpClient ada =
        TlsClient.showing(
            authority.certificate(),
            authority.issue("CN=ada", CertificateAuthority.validFor(Duration.ofDays(1))));
    String resume = "https://" + ADDRESS + ":" + ports.get(0) + "/election/resume";
    assertThat(answered(() -> send(ada, "", "POST", resume))).isEqualTo(200);
    Files.writeString(directory.resolve("roles.properties"), "ben=admin");
    await(() -> send(ada, "", "POST", resume) == 403);

    // Node 2 comes back with a new secret, so node 1 needs that, and new connections both ways.
    Identity second = authority.issue("node-1", ADDRESS);
    second.write(directory, "next");
    replace("node-1.crt", "next.crt");
    await(() -> one.output().contains("node-1.key is not the key of the first certificate"));
    two.kill();
    for (String name : List.of("secret-1", "secret-2")) {
      Files.writeString(directory.resolve(name), "another secret of the cluster");
    }
    withTls(2, secret + 2, "-Delection.priority=0");
    assertThat(observer.awaitAgreement(List.of(1, 2)).nodeId()).isEqualTo(1);
    assertThat(answered(() -> shownBy(1))).isEqualTo(first.certificate());

    replace("node-1.key", "next.key");
    await(() -> shownBy(1).equals(second.certificate()));
    Identity renewed = authority.issue("node-2", ADDRESS);
    renewed.write(directory, "node-2");
    await(() -> shownBy(2).equals(renewed.certificate()));
    observer.awaitAgreement(List.of(1, 2));
  }

  /** Reloads this frequent overlap, and take much processor time. */
  @Tag("long")
  @Test
  void overlappingReloadsNeverLeaveACertificateWithoutItsKey() throws Exception {
    authority.write(directory.resolve("ca.crt"));
    Identity first = authority.issue("node-1", ADDRESS);
    Identity second = authority.issue("node-1", ADDRESS);
    first.write(directory, "node-1");
    // Quarkus starts a thread for each reload, also if a slow machine has not finished the others.
    withTls(1, "-Dquarkus.tls.peers.reload-period=30ms", "-Dquarkus.thread-pool.max-threads=4");

    for (int round = 0; round < 10; round++) {
      assertThat(answered(() -> shownBy(1))).isEqualTo(first.certificate());
      first.write(directory, "next");
      replace("node-1.crt", "next.crt");
      Thread.sleep(300);
      second.write(directory, "next");
      replace("node-1.crt", "next.crt");
      Thread.sleep(2_000);
    }
    assertThat(answered(() -> shownBy(1))).isEqualTo(first.certificate());
  }

  private LoggedProcess withTls(int id, String... more) {
    Stream<String> settings =
        Stream.of(
            "-Delection.timeout.min=2s",
            "-Delection.timeout.max=3s",
            "-Delection.rpc-timeout=1900ms",
            "-Delection.security.tls-configuration=peers",
            "-Dquarkus.tls.peers.key-store.pem.0.cert=node-" + id + ".crt",
            "-Dquarkus.tls.peers.key-store.pem.0.key=node-" + id + ".key",
            "-Dquarkus.tls.peers.trust-store.pem.certs=ca.crt");
    return run(
        Map.of(),
        NodeJar.node(id, ports, Stream.concat(settings, Stream.of(more)).toArray(String[]::new)));
  }

  private void replace(String file, String by) throws IOException {
    Files.move(directory.resolve(by), directory.resolve(file), StandardCopyOption.REPLACE_EXISTING);
  }

  private Certificate shownBy(int id) throws IOException {
    return TlsClient.shownAt(authority.certificate(), ADDRESS, ports.get(id - 1));
  }

  /** The status of the answer. The user is empty for no login; a PUT sends a candidacy. */
  private static int send(HttpClient http, String user, String method, String url)
      throws IOException, InterruptedException {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
    if (method.equals("PUT")) {
      request.header("Content-Type", "application/json");
      request.PUT(BodyPublishers.ofFile(SAVED.resolve("candidacy-bom.json")));
    } else {
      request.method(method, BodyPublishers.noBody());
    }
    if (!user.isEmpty()) {
      byte[] login = (user + ":pw").getBytes(UTF_8);
      request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
    }
    return http.send(request.build(), BodyHandlers.discarding()).statusCode();
  }

  /** Vert.x 4.5 closes a connection that arrives while it loads certificates. */
  private static <T> T answered(Callable<T> call) {
    return Patiently.await()
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(call, answer -> true);
  }

  private static void await(Callable<Boolean> condition) {
    Patiently.await().ignoreExceptionsInstanceOf(IOException.class).until(condition);
  }
}
