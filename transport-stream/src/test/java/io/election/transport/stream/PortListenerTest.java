package io.election.transport.stream;

import static io.election.transport.stream.TestMember.next;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.ElectionEvent;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.Leader;
import io.election.api.Member;
import io.election.api.Role;
import io.election.api.Version;
import io.election.api.transport.HeartbeatResponse;
import io.election.api.transport.SharedSecret;
import io.election.api.transport.TransferToken;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class PortListenerTest {

  @AutoClose private final TestMember node = new TestMember(1);

  private record FixedMonitor(ElectionStatus status) implements ElectionMonitor {
    @Override
    public List<ElectionEvent> history() {
      return List.of();
    }
  }

  @BeforeEach
  void start() {
    ElectionStatus status =
        new ElectionStatus(
            "test",
            1,
            Role.LEADER,
            5,
            1,
            new Leader("1", "localhost:7101", 5, Instant.EPOCH),
            true,
            Duration.ofMillis(300),
            false,
            false,
            "file \"ä\"",
            null,
            Configuration.first(List.of(new Member(1, "localhost", 7101))),
            List.of(
                new ElectionStatus.MemberStatus(1, "localhost:7101", true, true, Duration.ZERO)),
            Duration.ofNanos(42));
    node.monitor = Optional.of(new FixedMonitor(status));
    node.start();
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.port);
    socket.setSoTimeout((int) TestMember.PATIENCE.toMillis());
    return socket;
  }

  private String exchange(String request) throws IOException {
    try (Socket socket = connect()) {
      socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private String post(String path, String body) throws IOException {
    return exchange(
        "POST " + path + " HTTP/1.1\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
  }

  @Test
  void aClientOfAnotherClusterIsRefused() throws IOException {
    node.identity = "0000000a";
    String header = "X-Election-Cluster-Identity: ";

    assertThat(exchange("GET /election HTTP/1.1\r\n" + header + "0000000a\r\n\r\n"))
        .startsWith("HTTP/1.1 200")
        .contains(header + "0000000a");
    assertThat(exchange("GET /election HTTP/1.1\r\n" + header + "0000000b\r\n\r\n"))
        .startsWith("HTTP/1.1 421")
        .contains(header + "0000000a", "OTHER_CLUSTER");
  }

  @Test
  void theStatusHasTheFieldsOfTheHttpApi() throws IOException {
    assertThat(exchange("GET /election HTTP/1.1\r\nHost: localhost:7101\r\n\r\n"))
        .startsWith("HTTP/1.1 200 OK\r\n")
        .contains("X-Election-Uptime-Nanos: 42\r\n")
        .endsWith(
            """
            {"clusterId":"test","nodeId":1,"role":"LEADER","term":5,"votedFor":1,"leaderId":1,\
            "leaderAddress":"localhost:7101","isLeader":true,"leaseRemainingMs":300,"paused":false,\
            "storage":"file \\"ä\\"","version":"VERSION","engine":"raft",\
            "configuration":{"term":0,"version":0,"committed":false},"impediment":null,\
            "members":[{"id":1,"address":"localhost:7101","kind":"VOTER","becomes":null,\
            "self":true,"reachable":true,"lastContactMs":0}]}"""
                .replace("VERSION", Version.built()));
  }

  @Test
  void theLengthOfABodyCountsItsBytes() throws IOException {
    String[] reply = exchange("GET /election HTTP/1.1\r\n\r\n").split("\r\n\r\n", 2);

    assertThat(reply[1]).contains("ä");
    assertThat(reply[0])
        .contains("Content-Length: " + reply[1].getBytes(StandardCharsets.UTF_8).length + "\r\n");
  }

  @Test
  void aLoadBalancerReadsTheRoleFromTheStatus() throws IOException {
    assertThat(exchange("HEAD /leader HTTP/1.0\r\n\r\n"))
        .startsWith("HTTP/1.1 200 ")
        .contains("X-Election-Term: 5\r\n", "X-Election-Leader: 1\r\n")
        .endsWith("\r\n\r\n");
    assertThat(exchange("GET /follower?probe HTTP/1.1\r\n\r\n"))
        .startsWith("HTTP/1.1 503 ")
        .endsWith("{\"leaderId\":1,\"leaderAddress\":\"localhost:7101\",\"term\":5}");
  }

  @Test
  void theStatusIsRefusedIfReadsAreProtected() throws IOException {
    node.monitor = Optional.empty();
    assertThat(exchange("GET /leader HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 403 ");
  }

  @Test
  void aCrashNotificationReachesTheNode() throws Exception {
    String path = "/raft/v1/last-words";

    assertThat(post(path, "{\"leaderId\":2,\"term\":5,\"number\":\"ab\"}"))
        .startsWith("HTTP/1.1 200 ");
    assertThat(next(node.lastWords)).isEqualTo(new TransferToken(2, 5, "ab", true));
    assertThat(post(path, "{\"leaderId\":2,\"term\":4,\"number\":\"ab\"}"))
        .startsWith("HTTP/1.1 409 ");
    assertThat(post(path, "{\"leaderId\":0,\"term\":5,\"number\":\"ab\"}"))
        .startsWith("HTTP/1.1 400 ");
  }

  @Test
  void aRestMessageIsToldToUpgradeAndAnyOtherRequestGetsAFixedError() throws IOException {
    assertThat(post("/raft/v1/named-table", "x".repeat(60_000))).startsWith("HTTP/1.1 426 ");
    assertThat(post("/named/sessions", "{}")).startsWith("HTTP/1.1 404 ").contains("no HTTP API");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\u0016\u0003\u0001",
        "GET /leader HTTP/1.1\n",
        "GET  /leader HTTP/1.1\r\n\r\n",
        "GET /leader HTTP/2.0\r\n\r\n",
        "GET /leader HTTP/1.1\r\nName : value\r\n",
        "GET /leader HTTP/1.1\r\nName: a\r\n folded\r\n",
        "POST /raft/v1/last-words HTTP/1.1\r\nContent-Length: 1025\r\n\r\n",
        "POST /raft/v1/last-words HTTP/1.1\r\nContent-Length: 1\r\nContent-Length: 1\r\n\r\n",
        "POST /raft/v1/last-words HTTP/1.1\r\nContent-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n",
        "GET /raft/v1/stream HTTP/1.1\r\nUpgrade: election-stream/1\r\n\r\n"
      })
  void aMalformedRequestIsRefused(String request) throws IOException {
    assertThat(exchange(request)).startsWith("HTTP/1.1 400 ");
  }

  @Test
  void anEndlessHeadIsRefused() throws IOException {
    assertThat(exchange("GET /" + "a".repeat(HttpHead.MOST_BYTES)))
        .contains("longer than 8192 bytes");
  }

  @Test
  void idleConnectionsEvictEachOtherAndNoMember() throws IOException {
    List<Socket> idle = new ArrayList<>();
    try (TestMember peer = new TestMember(2)) {
      peer.start(node.member());
      peer.call(node.member()).join();
      List<InboundConnection> ofPeer = node.transport().inboundConnections();
      while (idle.size() <= InboundConnections.MOST_UNAUTHENTICATED) {
        idle.add(connect());
      }
      // The limit, and not the deadline, must end it.
      idle.get(0)
          .setSoTimeout(
              (int) TimeUnit.NANOSECONDS.toMillis(InboundConnections.HANDSHAKE_NANOS) - 1_000);

      assertThat(idle.get(0).getInputStream().read()).isEqualTo(-1);
      assertThat(exchange("GET /leader HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 200 ");
      assertThat(peer.call(node.member()).join()).isInstanceOf(HeartbeatResponse.class);
      assertThat(node.transport().inboundConnections()).containsAll(ofPeer);
    } finally {
      for (Socket socket : idle) {
        socket.close();
      }
    }
  }

  /** Without a hello, an upgrade that passes these checks gets 400. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Origin: http://page.example",
        "Sec-Fetch-Site: cross-site",
        "User-Agent: Mozilla/5.0",
        "Forwarded: for=192.0.2.1",
        "X-Forwarded-For: 192.0.2.1"
      })
  void anUpgradeFromABrowserOrThroughAProxyIsRefused(String header) throws IOException {
    assertThat(exchange(upgrade(header))).startsWith("HTTP/1.1 403 ");
  }

  @Test
  void aMemberThatProvesItselfMayComeThroughAProxy() throws IOException {
    try (TestMember guarded = new TestMember(2)) {
      guarded.secret = Optional.of(new SharedSecret("the secret of this cluster"));
      guarded.start();
      String hello = Hello.offer(1, 2, Optional.of(guarded.secret.get().bytes().get(0))).toHeader();
      String request = upgrade("X-Forwarded-For: 192.0.2.1\r\nX-Election-Stream: " + hello);
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), guarded.port)) {
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));

        assertThat(socket.getInputStream().readNBytes(12))
            .asString(StandardCharsets.US_ASCII)
            .isEqualTo("HTTP/1.1 101");
      }
    }
  }

  private static String upgrade(String headers) {
    return "GET /raft/v1/stream HTTP/1.1\r\nUpgrade: election-stream/1\r\n" + headers + "\r\n\r\n";
  }
}
