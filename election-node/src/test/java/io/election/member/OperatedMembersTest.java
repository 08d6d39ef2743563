package io.election.member;

import static io.election.member.LocalMembers.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Configuration;
import io.election.api.internal.OperatorSignature;
import io.election.api.json.JsonValue;
import io.election.api.transport.SharedSecret;
import io.election.client.NodeAccess;
import io.election.client.NodeClient;
import io.election.fixtures.Awaiting;
import io.election.fixtures.LogLines;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Operators control members at the members' own ports. */
class OperatedMembersTest {

  @TempDir private Path directory;
  @AutoClose private LocalMembers members;
  @AutoClose private final LogLines log = LogLines.open();

  @BeforeEach
  void prepare() {
    members = new LocalMembers(directory);
  }

  private ElectionNode.Builder single() {
    return members.builder(1, members.address(1));
  }

  private NodeClient client(int id, String secret) {
    return new NodeClient(
        URI.create("http://" + members.address(id)),
        NodeAccess.ANONYMOUS.withOperatorSecret(new SharedSecret(secret)),
        Awaiting.LIMIT);
  }

  private String send(String request, String header, String body) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), members.port(1))) {
      socket.setSoTimeout(60_000);
      String text =
          request
              + " HTTP/1.1\r\n"
              + (header.startsWith("Host") ? "" : "Host: localhost\r\n")
              + header
              + "\r\nContent-Length: "
              + body.length()
              + "\r\n\r\n"
              + body;
      socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private String signature(String method, String path) throws IOException {
    String reply = send("GET /election/challenge", "Accept: */*", "");
    String challenge = JsonValue.parse(reply.substring(reply.indexOf('{'))).get("challenge").text();
    return OperatorSignature.HEADER
        + ": "
        + OperatorSignature.of(
            Files.readAllBytes(members.secret()), challenge, method, path, new byte[0]);
  }

  @Test
  void theSecretAllowsEveryOrder() throws Exception {
    ElectionNode one =
        members.start(
            single().sharedSecretFile(members.secret()).set("election.bootstrap", "false"));
    ElectionNode two =
        members.start(
            members
                .builder(2, members.address(1), members.address(2))
                .sharedSecretFile(members.secret())
                .set("election.join", members.address(1)));
    NodeClient first = client(1, Files.readString(members.secret()));
    NodeClient second = client(2, Files.readString(members.secret()));
    Supplier<Configuration> list = () -> two.monitor().status().configuration();

    first.initCluster();
    until(
        () -> list.get().member(2).isPresent(),
        () -> first.addMember(2, members.address(2), "LEARNER"));
    until(
        () ->
            list.get()
                .member(2)
                .filter(member -> member.votes() || member.becomes() != null)
                .isPresent(),
        () -> first.promoteMember(2));
    until(two.election()::isLeader, () -> first.transfer(2));
    until(one.election()::isLeader, second::resign);
    until(two.election()::isLeader, first::transfer);
    until(() -> one.monitor().status().paused(), first::pause);
    until(two.election()::isLeader, first::transfer);
    until(
        () -> list.get().toText().contains("localhost"),
        () -> second.moveMember(1, "localhost:" + members.port(1)));
    until(() -> list.get().member(1).isEmpty(), () -> second.removeMember(1));
    until(() -> !one.monitor().status().paused(), first::resume);

    assertThatThrownBy(() -> second.removeMember(9))
        .hasMessageEndingWith("node 9 is not a member; the members are 2");
    assertThatThrownBy(() -> second.releaseElection("billing"))
        .hasMessageContaining("runs inside an application")
        .hasMessageNotContaining("older");
    String asked = "INFO node %d: an operator has asked to %s (shared secret)";
    assertThat(log.told())
        .contains(
            asked.formatted(1, "found the cluster"),
            asked.formatted(1, "pause this node"),
            asked.formatted(1, "resume this node"))
        .anyMatch(line -> line.contains("to add node 2 at " + members.address(2) + " as a learner"))
        .anyMatch(line -> line.contains("to transfer leadership to node 2 (shared secret)"))
        .anyMatch(line -> line.contains("to remove node 1 (shared secret)"))
        .noneMatch(line -> line.contains("remove node 9"));
  }

  @Test
  void aSignatureIsValidOnceAndForOneRequest() throws Exception {
    members.start(
        single()
            .sharedSecretFile(members.secret())
            .set("election.security.protect-reads", "true")
            .set("election.security.open-steering", "true"));
    String pause = "POST /election/pause";
    String signed = signature("POST", "/election/pause");

    assertThat(send(pause, signed, "")).endsWith("{\"paused\":true}");
    assertThat(send("GET /election", signature("GET", "/election"), "")).contains("\"nodeId\":1");
    assertThat(
            List.of(
                send(pause, signed, ""),
                send(pause, signature("POST", "/election/resume"), ""),
                send(pause, signature("POST", "/election/pause"), "{}"),
                send(
                    pause,
                    "Authorization: "
                        + new SharedSecret(Files.readString(members.secret())).login(),
                    ""),
                send("GET /election/members", "Accept: */*", "")))
        .allSatisfy(reply -> assertThat(reply).startsWith("HTTP/1.1 403 "));
    assertThatThrownBy(client(1, "the secret of another cluster")::pause)
        .hasMessageEndingWith("use --shared-secret-file");
  }

  @ParameterizedTest
  @CsvSource({
    "false, false, Accept: */*, 200",
    "false, false, Origin: http://page.example, 403",
    "false, false, X-Forwarded-For: 192.0.2.1, 403",
    "false, false, Host: proxy.example, 403",
    "false, false, Host: [::1]:7100, 200",
    "false, true, Host: proxy.example, 200",
    "true, false, Accept: */*, 403",
    "true, true, Accept: */*, 200"
  })
  void withoutCredentialsOnlyALocalOrOpenClusterIsControlled(
      boolean isExposed, String isOpen, String header, int status) throws IOException {
    // The wildcard counts as an address beyond loopback, although the port stays there.
    members.start(
        members
            .builder(1, isExposed ? "0.0.0.0:" + members.port(1) : members.address(1))
            .set("election.listen", members.address(1))
            .set("election.security.insecure", "true")
            .set("election.security.open-steering", isOpen));

    assertThat(send("POST /election/pause", header, "")).startsWith("HTTP/1.1 " + status);
  }

  /** {@code 127.1} stands for a host name: only a resolver finds that it is on loopback. */
  @Test
  void aMemberOnLoopbackIsControlledAtItsListedName() throws IOException {
    String address = "127.1:" + members.port(1);
    members.start(members.builder(1, address));

    assertThat(send("POST /election/pause", "Host: 127.1:80", ""))
        .startsWith("HTTP/1.1 403 ")
        .contains("connect to localhost");
    assertThat(send("POST /election/pause", "Host: " + address, "")).startsWith("HTTP/1.1 200 ");
  }

  /** The wildcard counts as an address beyond loopback, where a node cannot know its names. */
  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, page.example:PORT, 403",
    "127.1, page.example:PORT, 403",
    "127.1, 127.1:PORT, 200",
    "127.1, localhost:PORT, 200",
    "0.0.0.0, page.example:PORT, 200"
  })
  void aClusterOnLoopbackIsReadOnlyAtItsOwnNames(String listed, String called, int status)
      throws IOException {
    String port = String.valueOf(members.port(1));
    members.start(
        members
            .builder(1, listed + ":" + port)
            .set("election.listen", members.address(1))
            .set("election.security.insecure", "true"));

    assertThat(send("GET /election", "Host: " + called.replace("PORT", port), ""))
        .startsWith("HTTP/1.1 " + status);
  }

  @Test
  void onATrustedNetworkAnybodyMayFoundTheClusterAndNothingElse() throws IOException {
    members.start(
        members
            .builder(1, "0.0.0.0:" + members.port(1))
            .set("election.listen", members.address(1))
            .set("election.bootstrap", "false")
            .set("election.security.insecure", "true"));

    assertThat(send("POST /election/members/init", "Origin: http://page.example", ""))
        .startsWith("HTTP/1.1 403 ");
    assertThat(send("POST /election/members/init", "Accept: */*", "")).startsWith("HTTP/1.1 200 ");
    assertThat(send("POST /election/pause", "Accept: */*", "")).startsWith("HTTP/1.1 403 ");
  }

  @Test
  void aWrongBodyIsRefused() throws IOException {
    members.start(single());

    for (String body : List.of("{", "[]", "{\"To\":2}", "{\"to\":0}", "{\"to\":\"2\"}")) {
      assertThat(send("POST /election/transfer", "Accept: */*", body)).startsWith("HTTP/1.1 400 ");
    }
  }
}
