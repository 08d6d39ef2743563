package io.election.transport.stream;

import static io.election.transport.stream.TestMember.next;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.transport.HeartbeatResponse;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.Refusal;
import io.election.api.transport.SharedSecret;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class SharedSecretStreamTest {

  private static final String OLD = "the old secret of this cluster\n";
  private static final String NEW = "the new secret of this cluster\n";

  @AutoClose private final TestMember one = new TestMember(1);
  @AutoClose private final TestMember two = new TestMember(2);

  private void start(String ofOne, String ofTwo) {
    one.secret = Optional.of(ofOne).filter(text -> !text.isEmpty()).map(SharedSecret::new);
    two.secret = Optional.of(ofTwo).filter(text -> !text.isEmpty()).map(SharedSecret::new);
    two.start();
    one.start();
  }

  @Test
  void eachAcceptedSecretAdmits() {
    start(NEW + OLD, OLD + NEW);

    assertThat(one.call(two.member()).join()).isInstanceOf(HeartbeatResponse.class);
    assertThat(two.call(one.member()).join()).isInstanceOf(HeartbeatResponse.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", NEW})
  void aCallerWithoutTheSecretIsRefused(String secret) throws Exception {
    start(secret, OLD);

    assertThatThrownBy(one.call(two.member())::join)
        .hasMessageEndingWith("from 127.0.0.1 is not signed with the secret of this cluster");
    assertThat(next(two.refusals).reason()).isEqualTo(Refusal.Reason.NOT_AUTHENTICATED);
    assertThat(two.requests).isEmpty();
  }

  @Test
  void aPeerWithoutTheSecretGetsNoMessage() {
    start(OLD, "");

    assertThatThrownBy(one.call(two.member())::join)
        .hasMessageEndingWith("does not sign with the secret of this cluster");
    assertThat(two.requests).isEmpty();
  }

  @Test
  void aMessageInTheNameOfAnotherMemberIsRefused() throws Exception {
    start(OLD, OLD);

    PeerResponse response =
        one.transport().send(two.member(), TestMember.heartbeat(3, 1)).toCompletableFuture().join();

    assertThat(next(two.refusals)).isEqualTo(response);
    assertThat(((Refusal) response).reason()).isEqualTo(Refusal.Reason.IMPERSONATION);
    assertThat(two.requests).isEmpty();
  }

  @Test
  void aNewFirstSecretRenewsTheConnectionWithoutLosingACall(@TempDir Path directory)
      throws IOException {
    Path file = Files.writeString(directory.resolve("secret"), OLD + NEW);
    one.secret = Optional.of(SharedSecret.inFile(file));
    two.secret = Optional.of(new SharedSecret(OLD + NEW));
    two.start();
    one.start(two.member());

    one.callUntilReconnected(two, () -> replace(file, NEW + OLD));

    assertThat(two.refusals).isEmpty();
  }

  @Test
  void aRemovedSecretEndsItsConnections(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("secret"), NEW + OLD);
    one.secret = Optional.of(new SharedSecret(OLD));
    two.secret = Optional.of(SharedSecret.inFile(file));
    two.start();
    one.start(two.member());
    one.call(two.member()).join();

    Files.writeString(file, NEW);

    assertThat(next(two.refusals).reason()).isEqualTo(Refusal.Reason.NOT_AUTHENTICATED);
    assertThat(one.call(two.member())).failsWithin(TestMember.PATIENCE);
  }

  private static void replace(Path file, String content) {
    try {
      Files.writeString(file, content);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
