package io.election.process;

import static io.election.fixtures.certificates.CertificateAuthority.validFor;
import static io.election.fixtures.certificates.CertificateAuthority.writePem;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.fixtures.certificates.CertificateAuthority;
import io.election.fixtures.certificates.CertificateAuthority.Identity;
import io.election.fixtures.certificates.CertificateAuthority.Validity;
import io.election.fixtures.servers.Ports;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Real nodes whose TLS files are replaced by wrong and right ones. Nodes 1 and 3 use {@code
 * stream}, and node 2 uses {@code rest}. Quarkus also reloads the files of nodes 2 and 3 by itself.
 */
@Tag("long")
class RenewalIT {

  private static final String ADDRESS = "127.0.0.1";
  private static final String KEPT = "the previous certificate stays in use";
  private static final String RENEWED = "certificates were renewed";

  /** A leader without a majority steps down within this time. */
  private static final Duration TIMEOUT = Duration.ofSeconds(6);

  @TempDir private Path directory;

  private final CertificateAuthority root = new CertificateAuthority("root");
  private final CertificateAuthority intermediate = new CertificateAuthority("middle", root);
  private final HttpClient anybody = TlsClient.anonymous(root.certificate());
  private final List<String> moreSettings = new ArrayList<>();
  private List<Integer> ports = Ports.consecutive(3);
  private X509Certificate trusted = root.certificate();
  private String trustStore = "certs=ca.crt";
  @AutoClose private final NodeProcesses running = new NodeProcesses();

  @BeforeEach
  void trustTheRoot() {
    root.write(directory.resolve("ca.crt"));
  }

  @Test
  void wrongRenewalsLeaveTheLeaderInPlace() throws Exception {
    Map<Integer, X509Certificate> first = write(name -> root.issue(name, ADDRESS));
    startAll();
    ClusterObserver observer = observer(anybody);
    NodeAnswer leader = observer.awaitAgreement(running);

    write(name -> root.issueForServers(name, ADDRESS));
    assertKept(first, leader, "must allow both serverAuth and clientAuth");

    write(name -> intermediate.issue(name, ADDRESS));
    assertKept(first, leader, "is not signed by a trusted authority: its issuer CN=middle");

    Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
    write(name -> root.issue("CN=early", dayFrom(tomorrow), name, ADDRESS));
    assertKept(first, leader, "is valid from");

    awaitShown(write(name -> intermediate.issue(name, ADDRESS), intermediate.certificate()));
    Instant soon = Instant.now().plusSeconds(5);
    awaitShown(write(name -> root.issue("CN=early", dayFrom(soon), name, ADDRESS)));
    assertStillLeads(leader);
  }

  /** The peer starts after the renewal, so each of its connections needs a new handshake. */
  @ParameterizedTest
  @CsvSource({"false, P-224, the JDK, P-521", "true, P-521, BoringSSL, P-384"})
  void aKeyThatTheProviderCannotUseWaitsAndAStartOnlyWarns(
      boolean isNative, String unusable, String provider, String usable) throws Exception {
    ports = ports.subList(0, 2);
    moreSettings.add("election.security.native-tls=" + isNative);
    X509Certificate first = write(name -> root.issue(name, ADDRESS)).get(1);
    start(1);
    running.get(1).awaitOutput("Listening on");

    root.issueOnCurve(unusable, "node-1", ADDRESS).write(directory, "node-1");
    String cause = "node-1.crt fails a handshake with " + provider;
    awaitWarning(cause);
    start(2);
    observer(anybody).awaitAgreement(running);
    assertThat(shownBy(1)).isEqualTo(first);
    assertThat(NodeAnswer.get(anybody, url(ports.get(0)) + "/q/health/ready").statusCode())
        .isEqualTo(200);

    Identity right = root.issueOnCurve(usable, "node-1", ADDRESS);
    right.write(directory, "node-1");
    awaitShown(Map.of(1, right.certificate()));
    await("the warning ends", () -> !status().contains("; the previous"));

    running.remove(1).kill();
    root.issueOnCurve(unusable, "node-1", ADDRESS).write(directory, "node-1");
    start(1);
    running.get(1).awaitOutput("Listening on");
    assertThat(running.get(1).output()).contains(cause, "this node uses it");
  }

  @Test
  void filesThatQuarkusCannotLoadAreNamedWithTheCause() throws Exception {
    X509Certificate first = write(name -> root.issue(name, ADDRESS)).get(1);
    start(1);
    running.get(1).awaitOutput("Listening on");

    X509Certificate crossSigned =
        new CertificateAuthority("older").certify(intermediate, validFor(Duration.ofDays(1)));
    write(name -> intermediate.issue(name, ADDRESS), intermediate.certificate(), crossSigned);
    awaitWarning("node-1.crt is not a chain");
    write(name -> root.issueOnCurve("Ed25519", name, ADDRESS));
    String cause = "node-1.key holds an Ed25519 key, which Quarkus does not read from PEM";
    awaitWarning(cause);
    assertThat(shownBy(1)).isEqualTo(first);

    running.remove(1).kill();
    start(1);
    assertThat(running.get(1).exitCode()).isEqualTo(1);
    assertThat(running.get(1).errors()).hasLineCount(1).contains(cause);
  }

  /** Waits until the log and the status of node 1 have this text. */
  private void awaitWarning(String text) {
    running.get(1).awaitOutput(text);
    await("the status warns", () -> status().contains(text));
  }

  private String status() throws IOException {
    return NodeAnswer.get(anybody, url(ports.get(0)) + "/election").body();
  }

  @Test
  void theAuthorityChangesInEitherOrderOfTheFiles() throws Exception {
    Map<Integer, X509Certificate> first = write(name -> root.issue(name, ADDRESS));
    startAll();
    NodeAnswer leader = observer(anybody).awaitAgreement(running);
    CertificateAuthority next = new CertificateAuthority("next");

    Map<Integer, X509Certificate> second = write(name -> next.issue(name, ADDRESS));
    assertKept(first, leader, "is not signed by a trusted authority: its issuer CN=next");
    trust(root, next);
    trusted = next.certificate();
    awaitShown(second);
    trust(next);
    assertStillLeads(leader);

    trust(next, root);
    trusted = root.certificate();
    awaitShown(write(name -> root.issue(name, ADDRESS)));
    trust(root);
    assertStillLeads(leader);
  }

  @Test
  void trustAndRevocationsDoNotWaitForACertificate() throws Exception {
    CertificateAuthority dropped = new CertificateAuthority("dropped");
    Identity ofDropped = dropped.issue("client");
    Identity stolen = root.issue("client");
    writePem(directory.resolve("ca.crt"), List.of(root.certificate(), dropped.certificate()));
    writePem(directory.resolve("revoked.crl"), List.of(root.revoke()));
    moreSettings.add("quarkus.tls.peers.certificate-revocation-list=revoked.crl");
    X509Certificate first = write(name -> root.issue(name, ADDRESS)).get(1);
    start(1);
    await("both are served", () -> isServed(ofDropped) && isServed(stolen));
    write(name -> root.issueForServers(name, ADDRESS));
    running.get(1).awaitOutput(KEPT);

    root.write(directory.resolve("ca.crt"));
    await("the dropped authority is refused", () -> !isServed(ofDropped) && isServed(stolen));
    writePem(directory.resolve("revoked.crl"), List.of(root.revoke(stolen.certificate())));
    await("the revoked certificate is refused", () -> !isServed(stolen));

    assertThat(shownBy(1)).isEqualTo(first);
    assertThat(running.get(1).output()).containsOnlyOnce(KEPT).doesNotContain(RENEWED);
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, true"})
  void aRevocationClosesOpenConnectionsAlsoDuringAHalfDoneRenewal(int node, boolean isNative)
      throws Exception {
    Identity stolen = root.issue("client");
    Identity stolenLater = root.issue("client");
    Identity honest = root.issue("client");
    writePem(directory.resolve("revoked.crl"), List.of(root.revoke()));
    moreSettings.add("quarkus.tls.peers.certificate-revocation-list=revoked.crl");
    moreSettings.add("election.security.native-tls=" + isNative);
    write(name -> root.issue(name, ADDRESS));
    start(node);
    running.get(node).awaitOutput("Listening on");

    try (Line stream = new Line(node, stolen);
        Line silent = new Line(node, stolenLater);
        Line other = new Line(node, honest)) {
      assertThat(stream.ask("GET /election/events")).contains(" 200 ");
      assertThat(other.ask("HEAD /election")).contains(" 200 ");

      Identity renewed = root.issue("node-" + node, ADDRESS);
      renewed.write(directory, "node-" + node);
      awaitShown(Map.of(node, renewed.certificate()));
      assertThat(other.ask("HEAD /election")).contains(" 200 ");

      Identity next = root.issue("node-" + node, ADDRESS);
      new Identity(next.certificate(), renewed.keys()).write(directory, "node-" + node);
      writePem(
          directory.resolve("revoked.crl"),
          List.of(root.revoke(stolen.certificate(), stolenLater.certificate())));
      await("new connections are refused", () -> !isServed(node, stolen));

      assertThat(silent.ask("HEAD /election")).isEmpty();
      await("the stream ends", () -> stream.next() == null);
      assertThat(other.ask("HEAD /election")).contains(" 200 ");
      assertThat(shownBy(node)).isEqualTo(renewed.certificate());
      running.get(node).awaitOutput("the previous key and certificate stay in use");

      next.write(directory, "node-" + node);
      awaitShown(Map.of(node, next.certificate()));
      assertThat(isServed(node, stolen)).isFalse();
    }
  }

  @Test
  void anAuthorityThatIsRemovedFromADirectoryIsTrustedNoMore() throws Exception {
    CertificateAuthority other = new CertificateAuthority("other");
    Identity theirs = other.issue("client");
    Path authorities = Files.createDirectory(directory.resolve("authorities"));
    root.write(authorities.resolve("root.crt"));
    other.write(authorities.resolve("other.crt"));
    trustStore = "cert-dirs=authorities";
    write(name -> root.issue(name, ADDRESS));
    start(1);
    running.get(1).awaitOutput("Listening on");

    try (Line stream = new Line(1, theirs)) {
      assertThat(stream.ask("GET /election/events")).contains(" 200 ");

      Files.delete(authorities.resolve("other.crt"));

      running.get(1).awaitOutput("reloaded authorities");
      await("the stream ends", () -> stream.next() == null);
    }

    Files.delete(authorities.resolve("root.crt"));
    running.get(1).awaitOutput("the previous credentials stay in use");
    assertThat(isServed(root.issue("client"))).isTrue();

    root.write(authorities.resolve("renamed.crt"));
    await("the warning ends", () -> !status().contains("; the previous"));
  }

  /** One connection, which a client of the JDK would replace unseen. */
  private final class Line implements AutoCloseable {
    private final SSLSocket socket;
    private final BufferedReader input;

    Line(int node, Identity shown) throws IOException {
      socket =
          (SSLSocket)
              TlsClient.contextShowing(trusted, shown)
                  .getSocketFactory()
                  .createSocket(ADDRESS, ports.get(node - 1));
      socket.startHandshake();
      input = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    }

    /** Returns the head of the answer, which is empty if the node has closed the connection. */
    String ask(String request) {
      try {
        socket
            .getOutputStream()
            .write((request + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(UTF_8));
      } catch (IOException closed) {
        return "";
      }
      return Stream.generate(this::next)
          .takeWhile(line -> line != null && !line.isEmpty())
          .collect(Collectors.joining("\n"));
    }

    /** Returns the next line, or null at the end. */
    String next() {
      try {
        return input.readLine();
      } catch (IOException closed) {
        return null;
      }
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  /** The peer starts after the renewal, and accepts only the new intermediate. */
  @Test
  void callsUseAChainOfWhichOnlyTheIntermediateHasChanged() throws Exception {
    ports = ports.subList(0, 2);
    X509Certificate expired = root.certify(intermediate, validFor(Duration.ofHours(-1)));
    Identity one = intermediate.issue("node-1", ADDRESS);
    one.write(directory, "node-1", List.of(expired));
    start(1);
    running.get(1).awaitOutput("Listening on");

    one.write(directory, "node-1", List.of(intermediate.certificate()));
    running.get(1).awaitOutput("reloaded node-1.crt");
    root.issue("node-2", ADDRESS).write(directory, "node-2");
    moreSettings.add("election.priority=0");
    start(2);

    assertThat(observer(anybody).awaitAgreement(running).nodeId()).isEqualTo(1);
    assertThat(running.get(1).output())
        .containsOnlyOnce("node-1.crt has the issuer CN=middle, which is valid from")
        .containsOnlyOnce(RENEWED);
  }

  @Test
  void aClusterOfOneOnlyWarns() {
    ports = ports.subList(0, 1);
    Map<Integer, X509Certificate> first = write(name -> root.issue(name, ADDRESS));
    startAll();
    awaitShown(first);

    awaitShown(write(name -> root.issueForServers(name, ADDRESS)));

    running.get(1).awaitOutput("this node uses it");
  }

  @Test
  void handshakesWithAnExpiredCertificateAreLoggedOnce() throws Exception {
    ports = ports.subList(0, 1);
    Map<Integer, X509Certificate> first = write(name -> root.issue(name, ADDRESS));
    startAll();
    awaitShown(first);
    Identity expired = root.issue("CN=late", validFor(Duration.ofHours(-1)));
    Identity early = root.issue("CN=early", dayFrom(Instant.now().plus(Duration.ofDays(1))));

    for (Identity shown : List.of(expired, expired, expired, early)) {
      assertThatThrownBy(() -> ask(1, shown)).isInstanceOf(IOException.class);
    }

    running.get(1).awaitOutput("A certificate is not yet valid");
    assertThat(running.get(1).output())
        .containsOnlyOnce("A certificate has expired")
        .doesNotContain("CertificateExpiredException");
  }

  private static Validity dayFrom(Instant from) {
    return new Validity(from, from.plus(Duration.ofDays(1)));
  }

  /** Writes the files of all nodes, and returns their certificates. */
  private Map<Integer, X509Certificate> write(
      Function<String, Identity> issuer, X509Certificate... issuers) {
    Map<Integer, X509Certificate> written = new TreeMap<>();
    for (int node = 1; node <= ports.size(); node++) {
      Identity identity = issuer.apply("node-" + node);
      identity.write(directory, "node-" + node, List.of(issuers));
      written.put(node, identity.certificate());
    }
    return written;
  }

  /** Replaces the trust store, and waits until all nodes use it. */
  private void trust(CertificateAuthority... authorities) {
    Map<Integer, Long> before = new TreeMap<>();
    running.keySet().forEach(node -> before.put(node, count(node, RENEWED)));
    writePem(
        directory.resolve("ca.crt"),
        Stream.of(authorities).map(CertificateAuthority::certificate).toList());
    before.forEach(
        (node, count) -> await("the trust store is in use", () -> count(node, RENEWED) > count));
  }

  private long count(int node, String text) {
    return running.get(node).output().lines().filter(line -> line.contains(text)).count();
  }

  private void startAll() {
    for (int node = 1; node <= ports.size(); node++) {
      start(node);
    }
  }

  private void start(int node) {
    List<String> settings = new ArrayList<>(moreSettings);
    settings.addAll(
        List.of(
            NodeJar.mixedTransports(node),
            "election.heartbeat-interval=500ms",
            "election.timeout.min=5s",
            "election.timeout.max=" + TIMEOUT.toSeconds() + "s",
            "election.security.tls-configuration=peers",
            "quarkus.tls.peers.key-store.pem.0.cert=node-" + node + ".crt",
            "quarkus.tls.peers.key-store.pem.0.key=node-" + node + ".key",
            "quarkus.tls.peers.trust-store.pem." + trustStore));
    if (node > 1) {
      settings.add("quarkus.tls.peers.reload-period=1s");
    }
    String[] arguments = settings.stream().map(setting -> "-D" + setting).toArray(String[]::new);
    running.put(node, NodeJar.run(directory, NodeJar.node(node, ports, arguments)));
  }

  private void assertKept(Map<Integer, X509Certificate> present, NodeAnswer leader, String cause)
      throws IOException {
    assertStillLeads(leader);
    for (int node : running.keySet()) {
      String line = "node-" + node + ".crt " + cause;
      running.get(node).awaitOutput(line);
      assertThat(running.get(node).output().lines().filter(each -> each.contains(line)))
          .singleElement()
          .asString()
          .contains("WARN", KEPT, "a restart adopts the files");
      assertThat(running.get(node).output()).doesNotContain("WaitsException", "reloaded", RENEWED);
      assertThat(shownBy(node)).isEqualTo(present.get(node));
    }
  }

  private void assertStillLeads(NodeAnswer leader) {
    ClusterObserver observer = observer(TlsClient.anonymous(trusted));
    observer.watch(
        TIMEOUT.plusSeconds(3),
        answers ->
            answers.stream()
                .allMatch(
                    answer ->
                        answer.term() == leader.term()
                            && answer.isLeader() == (answer.nodeId() == leader.nodeId())),
        "the leader stays in place");
    assertThat(observer.awaitAgreement(running).term()).isEqualTo(leader.term());
  }

  private ClusterObserver observer(HttpClient http) {
    return new ClusterObserver(ports, port -> NodeAnswer.of(http, url(port)));
  }

  private static String url(int port) {
    return "https://" + ADDRESS + ":" + port;
  }

  private void awaitShown(Map<Integer, X509Certificate> certificates) {
    certificates.forEach(
        (node, certificate) ->
            await("node " + node + " shows its files", () -> shownBy(node).equals(certificate)));
  }

  private X509Certificate shownBy(int node) throws IOException {
    return TlsClient.shownAt(trusted, ADDRESS, ports.get(node - 1));
  }

  /** Asks on a new connection. */
  private void ask(int node, Identity shown) throws IOException {
    NodeAnswer.get(TlsClient.showing(trusted, shown), url(ports.get(node - 1)) + "/election");
  }

  private boolean isServed(Identity shown) {
    return isServed(1, shown);
  }

  private boolean isServed(int node, Identity shown) {
    try {
      ask(node, shown);
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  private static void await(String what, Callable<Boolean> condition) {
    Patiently.await(what).ignoreExceptionsInstanceOf(IOException.class).until(condition);
  }
}
