package io.election.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.election.api.named.Client;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.fixtures.nodes.HeardRequest;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.ScriptedNodes;
import io.election.fixtures.nodes.SocketServer;
import io.election.fixtures.nodes.TcpProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The connections that the JDK keeps and repeats, seen through a TCP balancer (rules K8, K11). */
@Timeout(60)
class BalancerTest {

  private static final UUID ID = new UUID(0, 1);
  private static final String ATTACH = "/named/v1/sessions/" + ID + "/attach";

  @AutoClose private final ScriptedNodes nodes = new ScriptedNodes();
  private ScriptedNode follower;
  private ScriptedNode leader;
  @AutoClose private TcpProxy balancer;
  private List<URI> given;
  private String elsewhere;

  @BeforeEach
  void start() throws IOException {
    String hidden = URI.create(ScriptedNodes.nobody()).getAuthority();
    elsewhere = "{\"reason\":\"NOT_LEADING\",\"leaderAddress\":\"" + hidden + "\"}";
    follower =
        nodes
            .node()
            .says(ScriptedNodes.following(2, 7, 1, hidden))
            .answers(ATTACH, 421, elsewhere)
            .answers("/election/resign", 409, "{\"leaderId\":1}");
    leader = nodes.node().says(ScriptedNodes.leading(1, 7));
    balancer = TcpProxy.before(follower.port(), follower.port(), leader.port());
    given = List.of(URI.create(balancer.url()));
  }

  @Test
  void sessionGetsPastTheFollowers() throws Exception {
    leader.answers(ATTACH, 200, "{\"incarnation\":\"9\",\"leaseMs\":4750,\"inheritingMs\":0}");
    LeaderLine line = new LeaderLine(given, NodeAccess.ANONYMOUS, Duration.ofSeconds(5));

    assertThat(line.ask(new NamedRequest.Attach(ID, 1, 5_000, new Client("me", ""))))
        .isEqualTo(new NamedResponse.Attached(9, 4750, 0));
    assertThat(follower.orders()).hasSizeGreaterThanOrEqualTo(2);
  }

  @Test
  void commandFindsTheLeaderAtTheGivenAddress() throws Exception {
    leader.answers("/election/resign", 200, "{\"leaderId\":2,\"term\":8}");
    ClusterClient cluster = ClusterClient.of(given, NodeAccess.ANONYMOUS);

    URI found = cluster.findLeader().leaderUrl().orElseThrow();

    assertThat(found).isEqualTo(given.get(0));
    assertThat(cluster.at(found).resign()).isEqualTo(new NewLeader(2, 8));
    assertThat(leader.orders()).hasSize(1);
  }

  @Test
  void orderThatFollowersRefuseReachesTheLeaderOnce() throws Exception {
    leader.answers("/election/resign", 200, "{\"leaderId\":2,\"term\":8}");

    ClusterClient.of(given, NodeAccess.ANONYMOUS).at(given.get(0)).resign();

    assertThat(leader.orders()).hasSize(1);
  }

  /**
   * The test plays the balancer and waits for each connection to close, because a copy of a late
   * request would reach the leader even if the client kept its connections to the followers.
   */
  @Test
  void streamGetsPastTheFollowers() throws Exception {
    try (ServerSocket port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      port.setSoTimeout(20_000);
      URI url = URI.create("http://127.0.0.1:" + port.getLocalPort());
      ClusterClient cluster = ClusterClient.of(List.of(url), NodeAccess.ANONYMOUS);
      FutureTask<NamedElectionEvents> opening = new FutureTask<>(() -> cluster.electionEvents(""));
      new Thread(opening).start();

      for (int followers = 0; followers < 2; followers++) {
        try (Socket connection = port.accept()) {
          answer(connection, 421, "application/json", elsewhere);
          assertThat(connection.getInputStream().read()).as("end of the connection").isEqualTo(-1);
        }
      }
      try (Socket connection = port.accept()) {
        answer(
            connection,
            200,
            "text/event-stream",
            "event: election-changed\ndata: {\"name\":\"x\"}\n\n");
        try (NamedElectionEvents events = opening.get()) {
          assertThat(events.next().name()).isEqualTo("x");
        }
      }
    }
  }

  private static void answer(Socket connection, int status, String type, String body)
      throws IOException {
    connection.setSoTimeout(20_000);
    assertThat(HeardRequest.read(connection).head()).startsWith("GET /elections/events");
    String answer =
        "HTTP/1.1 %d -\r\nContent-Type: %s\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(status, type, body.length(), body);
    connection.getOutputStream().write(answer.getBytes(UTF_8));
  }

  @Test
  void noOrderIsRepeatedWhenItsConnectionIsCut() throws IOException {
    List<String> heard = new CopyOnWriteArrayList<>();
    SocketServer server =
        new SocketServer(
            0,
            connection -> {
              HeardRequest request = HeardRequest.read(connection);
              heard.add(request.method() + " " + request.target());
              connection.close();
            });
    NodeClient node = NodeClient.of(URI.create(server.url()));
    List<ThrowingCallable> orders =
        List.of(
            node::resign,
            node::transfer,
            node::initCluster,
            () -> node.releaseElection("billing"),
            () -> node.addMember(4, "n4:1", "VOTER"),
            () -> node.promoteMember(4),
            () -> node.moveMember(4, "n4:2"),
            () -> node.removeMember(4));
    try (server) {
      orders.forEach(order -> assertThatExceptionOfType(NodeException.class).isThrownBy(order));
    }

    assertThat(heard).doesNotHaveDuplicates().hasSameSizeAs(orders);
  }

  @Test
  void refusedLoginOfAnOrderKeepsTheWordsOfTheNode() {
    leader.knowsOnly("Bearer other");

    assertThatExceptionOfType(NodeException.class)
        .isThrownBy(NodeClient.of(URI.create(leader.url()))::resign)
        .withMessage(leader.url() + ": log in here");
  }
}
