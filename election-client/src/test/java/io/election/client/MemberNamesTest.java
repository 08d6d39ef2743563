package io.election.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.json.JsonValue;
import io.election.fixtures.LogLines;
import io.election.fixtures.nodes.ScriptedNodes;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule K23: when a client believes the node behind the host name of a member. */
class MemberNamesTest {

  private static final URI MEMBER = URI.create("http://n1.test:7101");
  private static final NodeStatus STRANGER = statusOf("other.test:7101");
  private static final long REFUSAL_NANOS = MemberNames.LONGEST_REFUSAL.toNanos();

  private long nowNanos;
  private final MemberNames names = new MemberNames(() -> nowNanos);

  @BeforeEach
  void takeList() {
    names.take(List.of(MEMBER), "local");
  }

  @Test
  void aStrangerIsFollowedWithOneWarningAMinuteAfterItsFirstRefusal() {
    nowNanos += 10 * REFUSAL_NANOS;
    try (LogLines log = LogLines.open()) {
      assertThat(names.admits(MEMBER, STRANGER)).isFalse();
      nowNanos += REFUSAL_NANOS - 1;
      assertThat(names.admits(MEMBER, STRANGER)).isFalse();

      nowNanos++;

      assertThat(names.admits(MEMBER, STRANGER)).isTrue();
      assertThat(names.admits(MEMBER, STRANGER)).isTrue();
      assertThat(log.told()).filteredOn(line -> line.contains("follows the node at")).hasSize(1);
    }
  }

  @Test
  void anAnswerOfAMemberRestartsTheWait() {
    assertThat(names.admits(MEMBER, STRANGER)).isFalse();
    nowNanos += REFUSAL_NANOS;

    names.answered(null);

    assertThat(names.admits(MEMBER, STRANGER)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"true, true, true", "true, false, false", "false, true, false"})
  void withTlsEachAnswerRestartsTheWaitExceptAReferralToAClusterThatIsFoundedAnew(
      boolean hasHost, boolean isReferral, boolean isFollowed) {
    URI secured = URI.create("https://n1.test:7101");
    names.take(List.of(secured), "local");
    assertThat(names.admitsAtFurtherAddress(secured, hasHost)).isFalse();
    nowNanos += REFUSAL_NANOS;

    names.answered(isReferral ? secured : null);

    assertThat(names.admitsAtFurtherAddress(secured, hasHost)).isEqualTo(isFollowed);
  }

  @Test
  void theCaseOfAHostNameDoesNotCount() {
    URI given = URI.create("http://N1.Test:7101");

    assertThat(names.admits(given, statusOf("n1.test:7101"))).isTrue();
    assertThat(names.admits(given, STRANGER)).isFalse();
  }

  @Test
  void aFinalDotDoesNotCount() {
    assertThat(names.admits(MEMBER, statusOf("n1.test.:7101"))).isTrue();
    assertThat(names.admits(MEMBER, statusOf("n1.test.other.:7101"))).isFalse();
  }

  @Test
  void aFurtherAddressNeedsANewProofOnceTheMemberIsAtTheFirst() {
    InetAddress further = InetAddress.getLoopbackAddress();
    names.passed(MEMBER, further);
    assertThat(names.isProvenAt(MEMBER, further)).isTrue();

    names.passed(MEMBER, null);

    assertThat(names.isProvenAt(MEMBER, further)).isFalse();
  }

  private static NodeStatus statusOf(String address) {
    String json = ScriptedNodes.leading(1, 7).replace("127.0.0.1:1", address);
    return NodeStatus.read(JsonValue.parse(json));
  }
}
