package io.election.client;

import static io.election.fixtures.Awaiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.internal.ClusterIdentity;
import io.election.api.internal.PemTls;
import io.election.api.named.Client;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse.Attached;
import io.election.client.NodeException.Problem;
import io.election.client.finder.ExpectedCluster;
import io.election.fixtures.certificates.CertificateAuthority;
import io.election.fixtures.certificates.CertificateAuthority.Identity;
import io.election.fixtures.nodes.HeardRequest;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.TcpProxy;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Rule K23: a URL leads to another cluster. */
@Timeout(60)
@EnabledIfSystemProperty(named = "jdk.net.hosts.file", matches = ".+")
class WrongNodeTest {

  private static final UUID ID = new UUID(0, 1);
  private static final String ATTACH_PATH = "/named/v1/sessions/" + ID + "/attach";
  private static final NamedRequest ATTACH =
      new NamedRequest.Attach(ID, 1, 5_000, new Client("me", ""));
  private static final String OURS = "0000000a";
  private static final String THEIRS = "0000000b";

  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private final ScriptedNode first = leads(closedLater(new ScriptedNode()));
  private final ScriptedNode second = leads(closedLater(new ScriptedNode()));
  private final String n1 = "http://n1.test:" + first.port();
  private NodeAccess access = NodeAccess.ANONYMOUS;

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  @Test
  void aClientStaysWithTheClusterOfItsFirstSession() throws Exception {
    staysWithItsCluster(first, n1);
  }

  @Test
  void itDoesSoIfBothClustersHaveOneAuthority(@TempDir Path directory) throws Exception {
    CertificateAuthority authority = new CertificateAuthority("two clusters");
    authority.write(directory.resolve("ca.crt"));
    access = access.withCertificateFiles(directory.resolve("ca.crt"), null, null);
    Identity shown = authority.issue("n1.test");
    ScriptedNode node =
        new ScriptedNode(
            PemTls.context(
                PemTls.keys(List.of(shown.certificate()), shown.keys().getPrivate()), null));

    staysWithItsCluster(leads(closedLater(node)), "https://n1.test:" + node.port());
  }

  private void staysWithItsCluster(ScriptedNode node, String url) throws Exception {
    LeaderLine line = attached(of(OURS, node), url);

    of(THEIRS, node);
    assertSilent(line, "restart this client");
    assertThat(expectedAt(node)).startsWith((String) null).endsWith(OURS);

    of(OURS, node);
    assertThat(line.ask(ATTACH)).isInstanceOf(Attached.class);
  }

  @Test
  void aRefusalCountsAsSilenceAndEndsTheConnection() throws Exception {
    int port = Ports.free();
    AtomicInteger connections = new AtomicInteger();
    TcpProxy.Entrance counting =
        connection -> {
          connections.incrementAndGet();
          return connection;
        };
    closedLater(new TcpProxy(InetAddress.getLoopbackAddress(), port, counting, first.port()));
    LeaderLine line = line("orders", "http://n1.test:" + port);
    first.answers(ATTACH_PATH, 421, "{\"reason\":\"OTHER_CLUSTER\",\"detail\":\"not here\"}");

    assertSilent(line, "not here");
    assertSilent(line, "not here");

    assertThat(first.heard())
        .hasSize(connections.get())
        .allMatch(request -> "orders".equals(request.header(ClusterIdentity.ID_HEADER)));
  }

  @Test
  void theReferralOfAnotherClusterIsIgnored() throws Exception {
    LeaderLine line = attached(of(OURS, first), n1);

    refers(of(THEIRS, first), second);

    assertSilent(line, "another cluster");
    assertThat(second.heard()).isEmpty();
  }

  @Test
  void aFollowerDoesNotDecideTheCluster() throws Exception {
    of(THEIRS, first).answers(ATTACH_PATH, 503, "{\"reason\":\"NOT_LEADING\"}");
    LeaderLine line = line(null, n1);
    line.ask(ATTACH);

    of(OURS, leads(first));

    assertThat(line.ask(ATTACH)).isInstanceOf(Attached.class);
  }

  @Test
  void nodesOfTheLastVersionPassBeforeAndAfterTheIdentityIsKnown() throws Exception {
    LeaderLine line = attached(first, n1, "http://n2.test:" + second.port());
    of(OURS, first);
    assertThat(line.ask(ATTACH)).isInstanceOf(Attached.class);

    refers(first, second);

    assertThat(line.ask(ATTACH)).isInstanceOf(Attached.class);
    assertThat(expectedAt(second)).endsWith(OURS);
  }

  @Test
  void onLoopbackAClientFollowsAClusterThatIsFoundedAnew() throws Exception {
    LeaderLine line = attached(of(OURS, first), first.url(), "http://localhost:" + first.port());

    of(THEIRS, first);

    assertThat(line.ask(ATTACH)).isInstanceOf(Attached.class);
    assertThat(expectedAt(first)).containsOnlyNulls();
  }

  /** Only Linux has more than one loopback address by default. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void aFurtherAddressServesIfTheFirstIsOfAnotherCluster() throws Exception {
    int port = Ports.free();
    place(1, port, of(OURS, first));
    place(2, port, of(OURS, second));
    LeaderLine line = attached(first, "http://three-addresses.test:" + port);

    of(THEIRS, first);

    assertThat(line.ask(ATTACH)).isInstanceOf(Attached.class);
    assertThat(expectedAt(second)).containsOnly(OURS);
  }

  @Test
  void workBesideANodeStaysWithItsCluster() throws Exception {
    URI url = URI.create(n1);
    NodeClient node = NodeClient.of(url, access.expecting(ExpectedCluster.at(List.of(url), null)));
    of(OURS, first).streams("/election/work", ":\n\n");
    node.work().close();

    of(THEIRS, first);

    assertThatThrownBy(node::work).hasMessageContaining("another cluster");
    assertThatThrownBy(node::status).hasMessageContaining("another cluster");
  }

  @Test
  void theBuilderSendsItsClusterId() {
    closedLater(ElectionClient.connect(n1).clusterId("orders").open()).election("billing");

    await("a request arrives", () -> !first.heard().isEmpty());

    assertThat(first.heard().get(0).header(ClusterIdentity.ID_HEADER)).isEqualTo("orders");
    assertThatThrownBy(() -> ElectionClient.connect(n1).clusterId("a b"))
        .hasMessageStartingWith("a cluster id must be");
  }

  private LeaderLine attached(ScriptedNode leader, String... urls) throws Exception {
    LeaderLine line = line(null, urls);
    assertThat(line.ask(ATTACH)).isInstanceOf(Attached.class);
    assertThat(expectedAt(leader)).isNotEmpty();
    return line;
  }

  private LeaderLine line(@Nullable String clusterId, String... urls) {
    List<URI> nodes = List.of(urls).stream().map(URI::create).toList();
    NodeAccess expecting = access.expecting(ExpectedCluster.at(nodes, clusterId));
    LeaderLine line = new LeaderLine(nodes, expecting, Duration.ofSeconds(20));
    open.push(line::close);
    return line;
  }

  private static void assertSilent(LeaderLine line, String cause) {
    assertThatThrownBy(() -> line.ask(ATTACH))
        .hasMessageContaining(cause)
        .isInstanceOfSatisfying(
            NodeException.class,
            failure -> assertThat(failure.problem()).isEqualTo(Problem.NO_ANSWER));
  }

  /** Returns the identity in each attach that the node has heard. */
  private static List<@Nullable String> expectedAt(ScriptedNode node) {
    return node.heard().stream()
        .filter(request -> request.target().equals(ATTACH_PATH))
        .map((HeardRequest request) -> request.header(ClusterIdentity.HEADER))
        .toList();
  }

  /** The node refuses nobody, as if the request had left before the client knew its cluster. */
  private static ScriptedNode of(String identity, ScriptedNode node) {
    return node.header(ClusterIdentity.HEADER, () -> identity);
  }

  private static ScriptedNode leads(ScriptedNode node) {
    return node.answers(
        ATTACH_PATH, 200, "{\"incarnation\":\"9\",\"leaseMs\":4750,\"inheritingMs\":0}");
  }

  private static void refers(ScriptedNode node, ScriptedNode leader) {
    node.answers(
        ATTACH_PATH,
        421,
        "{\"reason\":\"NOT_LEADING\",\"leaderAddress\":\"n2.test:" + leader.port() + "\"}");
  }

  private void place(int host, int port, ScriptedNode node) throws IOException {
    InetAddress address = InetAddress.getByAddress(new byte[] {127, 0, 9, (byte) host});
    closedLater(new TcpProxy(address, port, client -> client, node.port()));
  }

  private <C extends AutoCloseable> C closedLater(C closeable) {
    open.push(closeable);
    return closeable;
  }
}
