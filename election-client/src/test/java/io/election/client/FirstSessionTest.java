package io.election.client;

import static io.election.fixtures.Awaiting.await;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.api.internal.ClusterIdentity;
import io.election.api.named.Client;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse.Attached;
import io.election.client.finder.ExpectedCluster;
import io.election.fixtures.LogLines;
import io.election.fixtures.nodes.HeardRequest;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.TcpProxy;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule K23: an address strays while a client starts. */
@Timeout(60)
@EnabledIfSystemProperty(named = "jdk.net.hosts.file", matches = ".+")
class FirstSessionTest {

  private static final UUID ID = new UUID(0, 1);
  private static final String ATTACH_PATH = "/named/v1/sessions/" + ID + "/attach";
  private static final NamedRequest ATTACH =
      new NamedRequest.Attach(ID, 1, 5_000, new Client("me", ""));

  /** The identity of a cluster, and the incarnation that its leader answers with. */
  private static final int OURS = 1;

  private static final int THEIRS = 2;
  private static final String MANY = "three-addresses.test";

  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private final int port = Ports.free();
  private Duration waitForOthers = Duration.ofSeconds(20);
  private @Nullable String clusterId;

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  @Test
  void mostUrlsOutvoteTheFirst() throws Exception {
    ScriptedNode stranger = leader(THEIRS);
    ScriptedNode leader = leader(OURS);
    LeaderLine line = line(urlOf(stranger), urlOf(follower(OURS, leader)), urlOf(leader));

    try (LogLines log = LogLines.open()) {
      assertAttachesTo(OURS, line);
      await(
          "the client names the URL",
          () -> log.told().toString().contains(urlOf(stranger) + " leads to another cluster"));
    }
  }

  @Test
  void aTieKeepsTheClientOutUntilItEnds() throws Exception {
    ScriptedNode strayed = leader(THEIRS);
    ScriptedNode leader = leader(OURS);
    LeaderLine line = line(urlOf(strayed), "http://n1.test:" + port, urlOf(leader));

    String clusters =
        "different clusters: [%s (127.0.0.1)] and [%s (127.0.0.1)]"
            .formatted(urlOf(strayed), urlOf(leader));
    assertThatThrownBy(() -> line.ask(ATTACH)).hasMessageContaining("different clusters");
    await(
        "the client names the addresses, which it looks up in the background",
        () -> String.valueOf(catchThrowable(() -> line.ask(ATTACH))).contains(clusters));

    leads(strayed, OURS);
    assertAttachesTo(OURS, line);
  }

  @Test
  void theSilenceOfOneClusterDoesNotEndATie() throws Exception {
    ScriptedNode leader = leader(OURS);
    LeaderLine line = line(urlOf(leader(THEIRS)), urlOf(leader));
    assertThatThrownBy(() -> line.ask(ATTACH)).hasMessageContaining("different clusters");

    leader.close();

    assertThatThrownBy(() -> line.ask(ATTACH))
        .hasMessageContainingAll("different clusters", urlOf(leader), "restart this client");
  }

  /** Only the first connection reaches the other cluster, as if DNS were corrected after it. */
  @Test
  void aTiedClientConnectsAnew() throws Exception {
    ScriptedNode leader = leader(OURS);
    TcpProxy strayed = closedLater(TcpProxy.before(leader(THEIRS).port(), leader.port()));
    LeaderLine line = line(strayed.url().replace("127.0.0.1", "n2.test"), urlOf(leader));
    assertThatThrownBy(() -> line.ask(ATTACH)).hasMessageContaining("different clusters");

    // This search may still use the connection from before the tie.
    if (catchThrowable(() -> line.ask(ATTACH)) != null) {
      assertAttachesTo(OURS, line);
    }
  }

  @Test
  void aChoiceWithoutASessionDoesNotBindTheClient() throws Exception {
    ScriptedNode one = leader(THEIRS).answers(ATTACH_PATH, 503, "{\"reason\":\"NOT_LEADING\"}");
    LeaderLine line = line(urlOf(one), "http://n1.test:" + port);
    line.ask(ATTACH);

    leads(one, OURS);

    assertAttachesTo(OURS, line);
  }

  @Test
  void theClientIsBoundOnceItHasASession() throws Exception {
    ScriptedNode one = leader(OURS);
    ScriptedNode other = leader(OURS);
    LeaderLine line = line(urlOf(one), urlOf(other));
    assertAttachesTo(OURS, line);

    leads(one, THEIRS);
    leads(other, THEIRS);

    assertThatThrownBy(() -> line.ask(ATTACH)).hasMessageContaining("restart this client");
  }

  @Test
  void oneValidUrlAmongStaleOnesIsEnough() throws Exception {
    ScriptedNode otherId =
        leader(THEIRS)
            .answers(ATTACH_PATH, 421, "{\"reason\":\"OTHER_CLUSTER\",\"detail\":\"no\"}");
    ScriptedNode otherLogins = leader(THEIRS).answers(ATTACH_PATH, 401, "{\"detail\":\"log in\"}");

    assertAttachesTo(
        OURS,
        line(
            "http://unknown.test:" + port,
            "http://n1.test:" + port,
            urlOf(closedLater(new ScriptedNode())),
            urlOf(otherId),
            urlOf(otherLogins),
            urlOf(leader(OURS))));
  }

  @Test
  void aSilentNodeDoesNotStopTheStart() throws Exception {
    waitForOthers = Duration.ofMillis(50);
    ServerSocket silent = closedLater(new ServerSocket(0, 0, InetAddress.getLoopbackAddress()));

    assertAttachesTo(OURS, line(urlOf(leader(OURS)), "http://n1.test:" + silent.getLocalPort()));
  }

  @Test
  void twoBalancersLeadToTheLeader() throws Exception {
    ScriptedNode leader = leader(OURS);
    ScriptedNode follower =
        leader(OURS)
            .answers(
                ATTACH_PATH, 421, "{\"reason\":\"NOT_LEADING\",\"leaderAddress\":\"in.test:1\"}");
    TcpProxy one = closedLater(TcpProxy.before(follower.port(), leader.port()));
    TcpProxy other = closedLater(TcpProxy.before(follower.port(), leader.port()));

    assertAttachesTo(
        OURS,
        line(
            one.url().replace("127.0.0.1", "n1.test"),
            other.url().replace("127.0.0.1", "n2.test")));
  }

  @Test
  void theAttachIsTheOnlyRequestBeforeTheSession() throws Exception {
    ScriptedNode leader = leader(OURS);
    ScriptedNode follower = follower(OURS, leader);

    assertAttachesTo(OURS, line(urlOf(leader), urlOf(follower)));

    assertThat(leader.heard().getFirst().target()).isEqualTo(ATTACH_PATH);
    assertThat(follower.heard()).extracting(HeardRequest::target).isSubsetOf(ATTACH_PATH);
  }

  /** Only Linux has more than one loopback address by default. */
  @ParameterizedTest
  @EnabledOnOs(OS.LINUX)
  @ValueSource(strings = {"other.test", "127.0.9.2", "127.0.9.2 10.0.0.2 10.0.0.3"})
  void anotherClusterAtAForgottenAddressGetsNoAttach(String members) throws Exception {
    ScriptedNode stranger = leader(THEIRS).says(statusWith(members));
    place(2, stranger);
    LeaderLine line = line("http://" + MANY + ":" + port);

    assertThatThrownBy(() -> line.ask(ATTACH))
        .hasMessageContaining("the node at 127.0.9.2 lists no member " + MANY);
    assertThat(stranger.orders()).isEmpty();

    place(1, leader(OURS));
    assertAttachesTo(OURS, line);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void eachRemedyForAnAliasWithADeadFirstAddressWorks() throws Exception {
    ScriptedNode node = leader(OURS).says(statusWith("127.0.9.2"));
    place(2, node);
    String alias = "http://" + MANY + ":" + port;
    assertThatThrownBy(() -> line(alias).ask(ATTACH))
        .hasMessageContainingAll("remove the dead address 127.0.9.1", "own name", "cluster id")
        .hasMessageNotContaining("IPv6");

    assertAttachesTo(OURS, line(urlOf(node)));
    assertAttachesTo(OURS, line("http://127.0.9.2:" + port));
    clusterId = "ours";
    assertAttachesTo(OURS, line(alias));
  }

  /** The IPv6 address may as well be a forgotten one, while the right node is down. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void aDualStackAliasWithoutIpv4NamesTheOptionThatPutsIpv6First() throws Exception {
    InetAddress loopback = InetAddress.ofLiteral("::1");
    assumeTrue(NetworkInterface.getByInetAddress(loopback) != null, "there is no IPv6");
    ScriptedNode node = leader(OURS).says(statusWith("[::1]"));
    closedLater(new TcpProxy(loopback, port, client -> client, node.port()));
    String alias = "http://dual-stack.test:" + port;

    if (Boolean.getBoolean("java.net.preferIPv6Addresses")) {
      assertAttachesTo(OURS, line(alias));
    } else {
      assertThatThrownBy(() -> line(alias).ask(ATTACH))
          .hasMessageContaining("-Djava.net.preferIPv6Addresses=true");
    }
    assertAttachesTo(OURS, line("http://[::1]:" + port));
  }

  /** These are a member's name, a service name of all members, and a name of balancers. */
  @ParameterizedTest
  @EnabledOnOs(OS.LINUX)
  @ValueSource(strings = {MANY, "127.0.9.1 127.0.9.2 127.0.9.3", "in-1.test in-2.test in-3.test"})
  void aFurtherAddressServesIfTheFirstIsDead(String members) throws Exception {
    place(2, leader(OURS).says(statusWith(members)));

    assertAttachesTo(OURS, line("http://" + MANY + ":" + port));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aFurtherAddressServesAClientThatMayNotReadTheStatus() throws Exception {
    place(2, leader(OURS).answers("/election", 403, "{\"detail\":\"not for you\"}"));

    assertAttachesTo(OURS, line("http://" + MANY + ":" + port));
  }

  private String statusWith(String hosts) {
    List<String> all = List.of(hosts.split(" "));
    return IntStream.range(0, all.size())
        .mapToObj(
            at -> "{\"id\":" + (at + 1) + ",\"address\":\"" + all.get(at) + ":" + port + "\"}")
        .collect(
            joining(
                ",",
                "{\"nodeId\":1,\"role\":\"LEADER\",\"term\":1,\"isLeader\":true,\"members\":[",
                "]}"));
  }

  private static void assertAttachesTo(int cluster, LeaderLine line) throws Exception {
    assertThat(line.ask(ATTACH))
        .isInstanceOfSatisfying(
            Attached.class, attached -> assertThat(attached.incarnation()).isEqualTo(cluster));
  }

  private LeaderLine line(String... urls) {
    List<URI> nodes = Stream.of(urls).map(URI::create).toList();
    NodeAccess access =
        NodeAccess.ANONYMOUS.expecting(
            ExpectedCluster.at(nodes, clusterId).waitingUpTo(waitForOthers));
    LeaderLine line = new LeaderLine(nodes, access, Duration.ofSeconds(20));
    open.push(line::close);
    return line;
  }

  private ScriptedNode leader(int cluster) {
    return leads(closedLater(new ScriptedNode()), cluster);
  }

  private static ScriptedNode leads(ScriptedNode node, int cluster) {
    return node.header(ClusterIdentity.HEADER, () -> "0000000" + cluster)
        .answers(
            ATTACH_PATH,
            200,
            "{\"incarnation\":\"" + cluster + "\",\"leaseMs\":4750,\"inheritingMs\":0}");
  }

  private ScriptedNode follower(int cluster, ScriptedNode leader) {
    return leader(cluster)
        .answers(
            ATTACH_PATH,
            421,
            "{\"reason\":\"NOT_LEADING\",\"leaderAddress\":\"n1.test:" + leader.port() + "\"}");
  }

  private static String urlOf(ScriptedNode node) {
    return "http://n1.test:" + node.port();
  }

  private void place(int host, ScriptedNode node) throws IOException {
    InetAddress address = InetAddress.getByAddress(new byte[] {127, 0, 9, (byte) host});
    closedLater(new TcpProxy(address, port, client -> client, node.port()));
  }

  private <C extends AutoCloseable> C closedLater(C closeable) {
    open.push(closeable);
    return closeable;
  }
}
