package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.transport.SharedSecret;
import io.election.fixtures.nodes.HeardRequest;
import io.election.fixtures.nodes.TcpProxy;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import io.election.transport.rest.security.ClockReading;
import io.election.transport.rest.security.RequestSignature;
import io.election.transport.rest.security.SigningKey;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real processes whose members sign with a secret, and somebody on the line between them who reads
 * everything, keeps it and sends it again.
 */
class SharedSecretIT {

  private static final int NODES = 3;
  private static final String SECRET = "correct horse battery staple";
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  /** The digits of this locale are others: a signature written in them would be read by no peer. */
  private static final List<String> EGYPT = List.of("-Duser.language=ar", "-Duser.country=EG");

  @TempDir private Path directory;

  private final List<Integer> allPorts = Ports.consecutive(2 * NODES);
  private final List<Integer> ports = allPorts.subList(0, NODES);
  private final List<Integer> proxyPorts = allPorts.subList(NODES, 2 * NODES);
  private final ClusterObserver observer = new ClusterObserver(ports);
  private final Map<Integer, TcpProxy> lines = new TreeMap<>();
  private final NodeProcesses running = new NodeProcesses();

  private NodeAnswer boot() throws IOException {
    Files.writeString(directory.resolve("secret"), SECRET + "\n");
    for (int node = 1; node <= NODES; node++) {
      lines.put(node, TcpProxy.recording(proxyPorts.get(node - 1), observer.port(node)));
    }
    IntStream.rangeClosed(1, NODES).forEach(this::start);
    return observer.awaitAgreement(running);
  }

  private void start(int node) {
    start(node, "secret");
  }

  /** A node that finds its peers behind the proxies. The last runs in Egypt. */
  private void start(int node, String secretFile) {
    Stream<String> members =
        IntStream.rangeClosed(1, NODES)
            .mapToObj(
                member ->
                    "election.members.%d=127.0.0.1:%d"
                        .formatted(member, (member == node ? ports : proxyPorts).get(member - 1)));
    Stream<String> settings =
        Stream.of(
            "node.id=" + node,
            "election.heartbeat-interval=500ms",
            "election.timeout.min=6s",
            "election.timeout.max=10s",
            "election.security.shared-secret-file=" + secretFile);
    running.put(
        node,
        NodeJar.run(
            directory,
            Map.of(),
            node == NODES ? EGYPT : List.of(),
            Stream.concat(members, settings)
                .map(setting -> "-D" + setting)
                .toArray(String[]::new)));
  }

  @AfterEach
  void stop() throws IOException {
    running.close();
    for (TcpProxy line : lines.values()) {
      line.close();
    }
  }

  /** Waits for a message to this node and path that contains this text, and returns the last. */
  private PeerMessage last(int node, String path, String text) {
    List<HeardRequest> heard = lines.get(node).heard();
    Predicate<HeardRequest> fits = sent -> sent.target().equals(path) && sent.body().contains(text);
    running.get(node).await(() -> heard.stream().anyMatch(fits));
    HeardRequest last = heard.stream().filter(fits).reduce((earlier, later) -> later).orElseThrow();
    return new PeerMessage(path, last.body(), last.header("X-Election-Signature"));
  }

  private String url(int node) {
    return "http://127.0.0.1:" + observer.port(node);
  }

  @Test
  void strangersAndReplaysChangeNothing() throws Exception {
    NodeAnswer first = boot();
    int target = first.nodeId() % NODES + 1;
    int third = target % NODES + 1;
    HandOver.to(target, HTTP, url(first.nodeId()));
    NodeAnswer leader = observer.awaitAgreement(running);
    assertThat(leader.nodeId()).isEqualTo(target);
    assertThat(leader.term()).isGreaterThan(first.term());
    PeerMessage vote = last(third, PeerMessage.VOTE, "\"preVote\":false,\"transfer\":{");
    PeerMessage heartbeat = last(third, PeerMessage.HEARTBEAT, "\"senderId\":" + target);
    PeerMessage timeoutNow = last(target, PeerMessage.TIMEOUT_NOW, "");
    Set<NodeAnswer> before = new HashSet<>(observer.look());
    double replayed = refused(third, "replayed");
    double notAuthenticated = refused(third, "not-authenticated");

    assertRefused("a replayed vote", "REPLAYED", vote, third);
    assertRefused("a replayed heartbeat", "REPLAYED", heartbeat, third);
    assertRefused("a replayed TimeoutNow", "REPLAYED", timeoutNow, target);
    for (PeerMessage message : List.of(vote, heartbeat, timeoutNow)) {
      assertRefused("to another than it was meant for", "REPLAYED", message, first.nodeId());
    }
    assertRefused(
        "with a higher term written into it",
        "NOT_AUTHENTICATED",
        new PeerMessage(
            vote.path(),
            vote.body().replaceFirst("\"term\":\\d+", "\"term\":1000000"),
            vote.signature()),
        third);
    assertRefused(
        "with the signature of another kind of message",
        "NOT_AUTHENTICATED",
        new PeerMessage(PeerMessage.VOTE, vote.body(), heartbeat.signature()),
        third);
    PeerMessage higherTerm = PeerMessage.higherTerm("local", first.nodeId());
    for (int asked : List.of(target, third)) {
      assertRefused("a higher term, not signed", "NOT_AUTHENTICATED", higherTerm, asked);
      assertRefused(
          "a leader in a higher term, not signed",
          "NOT_AUTHENTICATED",
          PeerMessage.forgedLeader(first.nodeId()),
          asked);
      assertRefused(
          "a higher term, signed with another secret",
          "NOT_AUTHENTICATED",
          signed(higherTerm, "another secret of some length", first.nodeId(), asked, 0),
          asked);
      assertRefused(
          "in the name of another member",
          "IMPERSONATION",
          signed(higherTerm, SECRET, 9, asked, 0),
          asked);
      assertRefused(
          "from a minute ahead",
          "REPLAYED",
          signed(higherTerm, SECRET, first.nodeId(), asked, 60_000),
          asked);
      PeerMessage ofOtherCluster = PeerMessage.higherTerm("other", first.nodeId());
      assertRefused(
          "of another cluster with the same secret",
          "OTHER_CLUSTER",
          signed(ofOtherCluster, SECRET, first.nodeId(), asked, 0),
          asked);
    }

    assertThat(new HashSet<>(observer.look())).isEqualTo(before);
    assertThat(refused(third, "replayed")).isEqualTo(replayed + 3);
    assertThat(refused(third, "not-authenticated")).isEqualTo(notAuthenticated + 5);
    assertTheSecretIsNowhere();

    // What was heard before a restart is in the memory of nobody.
    running.remove(third).kill();
    start(third);
    assertThat(observer.awaitAgreement(Set.of(1, 2, 3)).nodeId()).isEqualTo(target);
    assertOfNoUse("a replayed vote, after a restart", vote, third);
    assertOfNoUse("a replayed heartbeat, after a restart", heartbeat, third);
    assertThat(new HashSet<>(observer.look())).isEqualTo(before);
  }

  /** As a member signs: by the clock of who is asked, which tells it to whoever has the secret. */
  private PeerMessage signed(PeerMessage message, String secret, int from, int to, long laterMillis)
      throws IOException {
    SigningKey key = new SigningKey(new SharedSecret(secret));
    ClockReading now = ClockReading.UNKNOWN;
    if (secret.equals(SECRET)) {
      RequestSignature greeting = sign(message, key, from, to, now);
      String told = message.signed(greeting.toHeader()).send(HTTP, url(to)).clock();
      now = ClockReading.parse(key, greeting, told).orElseThrow();
    }
    ClockReading then = new ClockReading(now.clock(), now.millis() + laterMillis);
    return message.signed(sign(message, key, from, to, then).toHeader());
  }

  private static RequestSignature sign(
      PeerMessage message, SigningKey key, int from, int to, ClockReading time) {
    return RequestSignature.sign(key, from, to, time, "POST", message.path(), message.bytes());
  }

  private void assertOfNoUse(String what, PeerMessage message, int asked) throws IOException {
    PeerMessage.Answer answer = message.send(HTTP, url(asked));
    assertThat(answer.status()).as("%s: %s", what, answer).isEqualTo(401);
    assertThat(answer.body()).as(what).contains("not signed with the clock of this process");
  }

  private void assertRefused(String what, String reason, PeerMessage message, int asked)
      throws IOException {
    PeerMessage.Answer answer = message.send(HTTP, url(asked));
    boolean isKnown = reason.equals("OTHER_CLUSTER") || reason.equals("IMPERSONATION");
    assertThat(answer.status()).as("%s: %s", what, answer).isEqualTo(isKnown ? 403 : 401);
    assertThat(answer.body()).as(what).contains("\"reason\":\"" + reason + "\"");
  }

  private double refused(int node, String reason) throws IOException {
    return RefusedMessages.count(
        NodeAnswer.get(observer.port(node), "/q/metrics").body(), node, reason);
  }

  private void assertTheSecretIsNowhere() throws IOException {
    for (Map.Entry<Integer, LoggedProcess> node : running.entrySet()) {
      LoggedProcess process = node.getValue();
      assertThat(process.output() + process.errors()).doesNotContain(SECRET);
      assertThat(Files.readString(Path.of("/proc", process.pid() + "", "cmdline")))
          .contains("shared-secret-file")
          .doesNotContain(SECRET);
      assertThat(NodeAnswer.get(observer.port(node.getKey()), "/election").body())
          .doesNotContain(SECRET);
    }
  }

  @Test
  @Tag("long")
  void failsOverAndTurnsAwayWhoHasAnotherSecret() throws Exception {
    NodeAnswer first = boot();
    running.remove(first.nodeId()).kill();
    NodeAnswer second = observer.awaitAgreement(running);
    assertThat(second.term()).isGreaterThan(first.term());

    // The running nodes would reload their own file.
    Files.writeString(directory.resolve("other-secret"), "another secret of some length");
    start(first.nodeId(), "other-secret");
    observer.await(
        "the one with another secret asks in vain",
        answers ->
            running.get(first.nodeId()).output().contains("refused a message: a message from")
                && running
                    .get(second.nodeId())
                    .output()
                    .contains("is not signed with the secret of this cluster"));
    NodeAnswer still =
        observer.look().stream().filter(NodeAnswer::isLeader).findFirst().orElseThrow();
    assertThat(still).isEqualTo(second);
  }
}
