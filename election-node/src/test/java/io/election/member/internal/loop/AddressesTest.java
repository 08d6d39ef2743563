package io.election.member.internal.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.Member;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class AddressesTest {

  private static final Throwable SILENCE = new CompletionException(new TimeoutException());

  /** The list on record has moved on, and the file of this node has not; or the other way round. */
  private final Addresses addresses =
      new Addresses(
          List.of(Member.of(2, "10.0.0.2:7101")),
          Configuration.first(List.of(Member.of(2, "node-2:7101"))));

  @Test
  void aSilentMemberIsCalledAtBothItsAddressesInTurn() {
    Member first = addresses.of(2);
    assertThat(first.address()).isEqualTo("node-2:7101");

    addresses.unanswered(first, SILENCE);
    // Several calls were under way, and each fails by itself.
    addresses.unanswered(first, SILENCE);
    Member second = addresses.of(2);
    assertThat(second.address()).isEqualTo("10.0.0.2:7101");

    addresses.unanswered(second, SILENCE);
    assertThat(addresses.of(2)).isEqualTo(first);
  }

  /** Otherwise a call might be held back each time that it is the turn of the right address. */
  @Test
  void aCallThatWasNotSentSaysNothingOfAnAddress() {
    Member called = addresses.of(2);

    addresses.unanswered(called, new CompletionException(new RejectedExecutionException()));

    assertThat(addresses.of(2)).isEqualTo(called);
  }

  @Test
  void aMemberThatIsMovedToTheAddressInTheFilesIsPublishedThere() {
    addresses.learn(Configuration.first(List.of(Member.of(2, "10.0.0.2:7101"))));

    assertThat(addresses.of(2).address()).isEqualTo("10.0.0.2:7101");
  }
}
