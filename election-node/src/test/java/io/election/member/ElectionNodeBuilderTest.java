package io.election.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Member;
import io.election.api.transport.LocalNode;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.PeerTransportFactory;
import io.election.api.transport.TransportSettings;
import io.election.member.keys.KeySource;
import io.election.member.keys.StartRefusedException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The meaning of a builder's settings. The transport is a stand-in that opens no socket. */
class ElectionNodeBuilderTest {

  @TempDir private Path directory;

  private final List<LocalNode> opened = new ArrayList<>();

  private ElectionNode.Builder withoutSockets(ElectionNode.Builder builder) {
    return builder
        .dataDirectory(directory)
        .transport(
            new PeerTransportFactory() {
              @Override
              public String name() {
                return "stream";
              }

              @Override
              public PeerTransport open(TransportSettings settings) {
                return new NoPeers();
              }

              @Override
              public PeerTransport open(TransportSettings settings, LocalNode node) {
                opened.add(node);
                return open(settings);
              }
            });
  }

  private ElectionNode.Builder nodeOne() {
    return withoutSockets(ElectionNode.builder(1));
  }

  private InetSocketAddress listenAddress(ElectionNode.Builder builder) {
    builder.build().close();
    return opened.get(opened.size() - 1).listenAddress().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          election.members.1 | 192.0.2.1:7101 | election.members.1=192.0.2.1:7101 is not on the loopback interface
          election.listen | 0.0.0.0:7101 | election.listen=0.0.0.0:7101 is not on the loopback interface
          election.listen | 7101 | election.listen='7101' cannot be used
          election.members.2 | 127.0.0.1:7102 | node.id=1 is not a member
          election.hartbeat-interval | 1s | did you mean election.heartbeat-interval?
          election.timeout.min | 5 | election.timeout.min='5' cannot be used
          election.client.ttl | 10ms | election.client.ttl='10ms' cannot be used: write 1s or more
          election.storage | h2 | election.storage='h2' is not a store on the class path; there are file
          election.transport | rest | election.transport='rest' is not a transport on the class path; there are stream
          election.security.tls-configuration | peers | it needs Quarkus; write election.security.certificate
          election.security.private-key | key.pem | belong together; set all, or none
          election.resign-when-unhealthy | true | needs a health check
          """)
  void anUnusableKeyIsRefusedBeforeAnythingIsOpened(String key, String value, String reason) {
    assertThatThrownBy(nodeOne().set(key, value)::build)
        .isInstanceOf(StartRefusedException.class)
        .hasMessageStartingWith("election: cannot start: ")
        .hasMessageContaining(reason);

    assertThat(opened).isEmpty();
    assertThat(directory).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a:7101", "1=", "1=127.0.0.1:1,1=127.0.0.1:2", "1=127.0.0.1:1,"})
  void aMalformedListOfMembersIsRefused(String members) {
    assertThatThrownBy(() -> nodeOne().members(members))
        .hasMessageContaining("write each one once");
  }

  @Test
  void aMemberOnLoopbackListensThereAlone() {
    assertThat(listenAddress(nodeOne()))
        .isEqualTo(new InetSocketAddress(InetAddress.getLoopbackAddress(), 7101));
  }

  @Test
  void anyOtherListensOnEveryInterfaceUnlessAKeySaysOtherwise() throws IOException {
    ElectionNode.Builder builder =
        nodeOne()
            .members("1=192.0.2.1:7101, 2=192.0.2.2:7101")
            .sharedSecretFile(Files.writeString(directory.resolve("secret"), "0123456789abcdef"));

    assertThat(listenAddress(builder)).isEqualTo(new InetSocketAddress(7101));
    assertThat(listenAddress(builder.set("election.listen", "127.0.0.1:9000")))
        .isEqualTo(new InetSocketAddress(InetAddress.getLoopbackAddress(), 9000));
  }

  @Test
  void protectedReadsHideTheStatusFromThePort() {
    nodeOne().build().close();
    nodeOne().set("election.security.protect-reads", "true").build().close();

    assertThat(opened).extracting(node -> node.monitor().isPresent()).containsExactly(true, false);
  }

  @Test
  void variablesOfASourceNameMembers() {
    Map<String, String> values = Map.of("node.id", "4", "election.members.4", "127.0.0.1:9004");
    KeySource environment =
        new KeySource() {
          @Override
          public @Nullable String value(String key) {
            return values.get(key);
          }

          @Override
          public Collection<String> names() {
            return List.of();
          }

          @Override
          public Collection<String> variables() {
            return List.of("NODE_ID", "ELECTION_MEMBERS_4", "ELECTION_MEMBERS_PORT");
          }
        };

    try (ElectionNode node = withoutSockets(ElectionNode.builder(environment)).build()) {
      assertThat(node.monitor().status().configuration().members())
          .containsExactly(new Member(4, "127.0.0.1", 9004));
    }
  }

  @Test
  void aDataDirectoryServesOneNodeAtATime() {
    try (ElectionNode first = nodeOne().build()) {
      assertThat(first.impediment()).isPresent();
      assertThatThrownBy(nodeOne()::build).isInstanceOf(StartRefusedException.class);
    }
    nodeOne().build().close();
  }

  @Test
  void aNodeStartsOnlyOnce() {
    try (ElectionNode node = ElectionNode.builder(7).alone().start()) {
      assertThatThrownBy(node::start).isInstanceOf(IllegalStateException.class);
    }
  }
}
