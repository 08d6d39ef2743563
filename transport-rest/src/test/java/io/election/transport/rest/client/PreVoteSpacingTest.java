package io.election.transport.rest.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.transport.VoteRequest;
import io.election.transport.rest.Nodes;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class PreVoteSpacingTest {
  private static final VoteRequest FIRST = new VoteRequest(Nodes.NODE_1, 5, 1, true);
  private static final VoteRequest SECOND = new VoteRequest(Nodes.NODE_1, 5, 2, true);

  private long nanos;
  private final PreVoteSpacing spacing = new PreVoteSpacing(() -> nanos, Duration.ofNanos(250));

  private void timeOut() {
    assertThat(spacing.admit(FIRST)).isTrue();
    spacing.callEnded(new TimeoutException());
  }

  @Test
  void aLatePeerIsAskedOnceARoundOrAfterFourTimeouts() {
    timeOut();
    assertThat(spacing.admit(FIRST)).isFalse();
    spacing.callEnded(new RejectedExecutionException());
    assertThat(spacing.admit(SECOND)).isTrue();
    nanos = 999;
    assertThat(spacing.admit(SECOND)).isFalse();
    nanos = 1_000;
    assertThat(spacing.admit(SECOND)).isTrue();
  }

  @Test
  void anAnswerOrARefusedConnectionEndsTheSpacing() {
    timeOut();
    spacing.callEnded(null);
    assertThat(List.of(FIRST, FIRST)).allMatch(spacing::admit);

    timeOut();
    spacing.callEnded(new ConnectException());
    assertThat(List.of(FIRST, FIRST)).allMatch(spacing::admit);
  }

  /** A voter with a slow disk answers only a repeated request in time (rule V1). */
  @Test
  void votesAndGreetingsAreNeverHeldBack() {
    VoteRequest vote = new VoteRequest(Nodes.NODE_1, 5, 2, false);
    VoteRequest greeting = VoteRequest.greeting(Nodes.NODE_1, 5);
    timeOut();

    assertThat(List.of(vote, vote, greeting, greeting)).allMatch(spacing::admit);
  }
}
