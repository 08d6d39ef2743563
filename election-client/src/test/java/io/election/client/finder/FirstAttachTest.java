package io.election.client.finder;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.client.finder.LeaderSearch.Attempt;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule K23 in virtual time: what the comparison of a client's URLs costs, and whom it awaits. */
class FirstAttachTest {

  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;
  private static final long ROUND_TRIP = 10 * MILLI;
  private static final int NOBODY = -1;

  /** The plain search is that of version 2.0. The last leader is not among the given URLs. */
  @ParameterizedTest(name = "{0} URLs, a ttl of {1} s")
  @CsvSource({"2, 5", "3, 5", "5, 5", "2, 60", "3, 60"})
  void anAttachIsNoLaterThanWithoutItOrASecondLaterBesideASilentNode(int urls, int ttlSeconds) {
    Duration patience = LeaderFinder.patienceFor(Duration.ofSeconds(ttlSeconds));
    for (int leader = 0; leader <= urls; leader++) {
      for (int silent = NOBODY; silent < urls; silent++) {
        if (silent == leader) {
          continue;
        }
        long plain = answerAt(new LeaderFinder(given(urls), patience).search(0, 0), leader, silent);
        FirstAttach first = search(ExpectedCluster.at(given(urls), null), urls, patience);

        assertThat(answerAt(first, leader, silent))
            .as("leader %d, silent %d", leader, silent)
            .isLessThanOrEqualTo(silent == NOBODY ? plain : plain + SECOND + ROUND_TRIP);
      }
    }
  }

  @Test
  void aMajorityDoesNotWaitForASilentNode() {
    FirstAttach search = search(ExpectedCluster.at(given(3), null), 3, Duration.ofSeconds(1));

    assertThat(answerAt(search, 2, 0)).isEqualTo(ROUND_TRIP);
  }

  @Test
  void theWaitCountsFromTheFirstAnswer() {
    ExpectedCluster cluster = ExpectedCluster.at(given(3), null);
    FirstAttach search = search(cluster, 3, Duration.ofSeconds(2));
    List<Attempt> attempts = attempts(search, 0);

    search.heard(attempts.get(0), "theirs", 1_500 * MILLI, () -> {});
    assertThat(search.countIfDue(1_900 * MILLI)).isFalse();
    search.heard(attempts.get(1), "ours", 1_900 * MILLI, () -> {});
    search.heard(attempts.get(2), "ours", 1_900 * MILLI, () -> {});

    assertThat(search.countIfDue(1_900 * MILLI)).isTrue();
    assertThat(cluster.identity()).isEqualTo("ours");
  }

  @Test
  void urlsThatFailedBeforeTheFirstAnswerAreAskedAgain() {
    FirstAttach search = search(ExpectedCluster.at(given(3), null), 3, Duration.ofSeconds(1));
    List<Attempt> attempts = attempts(search, 0);
    search.failed(attempts.get(1), MILLI);
    search.failed(attempts.get(2), MILLI);

    search.heard(attempts.get(0), "theirs", 100 * MILLI, () -> {});

    assertThat(search.countIfDue(100 * MILLI)).isFalse();
    assertThat(attempts(search, 100 * MILLI))
        .extracting(Attempt::url)
        .containsExactly(url(1), url(2));
  }

  @Test
  void nodesWithoutAnIdentityDoNotCount() {
    ExpectedCluster cluster = ExpectedCluster.at(given(3), null);
    FirstAttach search = search(cluster, 3, Duration.ofSeconds(1));
    List<Attempt> attempts = attempts(search, 0);

    search.heard(attempts.get(0), null, MILLI, () -> {});
    search.heard(attempts.get(1), null, MILLI, () -> {});
    assertThat(search.countIfDue(MILLI)).isFalse();
    search.heard(attempts.get(2), "ours", MILLI, () -> {});

    assertThat(search.countIfDue(MILLI)).isTrue();
    assertThat(cluster.identity()).isEqualTo("ours");
  }

  /** A dash is silence, and a question mark is a node without an identity. */
  @ParameterizedTest(name = "{0}, then {1}")
  @CsvSource({"AB, -B,", "AB, ?B,", "AB, AA, A", "AB-, -BB, B", "AAB, --B, A", "AAA, ABB, B"})
  void aUrlCountsWithItsLatestIdentity(String first, String second, @Nullable String chosen) {
    List<URI> urls = given(first.length());
    ExpectedCluster cluster = ExpectedCluster.at(urls, null);
    LeaderFinder finder = new LeaderFinder(urls, Duration.ofSeconds(1));
    long now = 0;
    for (String answers : List.of(first, second)) {
      FirstAttach search = (FirstAttach) finder.searchToAttach(cluster, now);
      List<Attempt> attempts = attempts(search, now);
      for (int at = 0; at < answers.length(); at++) {
        String answer = answers.substring(at, at + 1);
        if (!answer.equals("-")) {
          search.heard(attempts.get(at), answer.equals("?") ? null : answer, now, () -> {});
          search.countIfDue(now);
        }
      }
      now += 10 * SECOND;
      search.countIfDue(now);
    }

    assertThat(cluster.identity()).isEqualTo(chosen);
  }

  /** Returns when the search gets the leader's answer. */
  private static long answerAt(LeaderSearch search, int leader, int silent) {
    record Arrival(Attempt attempt, long nanos) {}
    Deque<Arrival> arrivals = new ArrayDeque<>();
    List<Attempt> answered = new ArrayList<>();
    long now = 0;
    while (true) {
      if (search instanceof FirstAttach first) {
        first.countIfDue(now);
      }
      if (!answered.isEmpty()) {
        return now;
      }
      for (Attempt attempt : attempts(search, now)) {
        if (!attempt.url().equals(url(silent))) {
          arrivals.add(new Arrival(attempt, now + ROUND_TRIP));
        }
      }
      assertThat(search.isOver(now)).isFalse();
      long wakeUp = search.wakeUpAtNanos(now);
      if (arrivals.isEmpty() || wakeUp < arrivals.element().nanos()) {
        now = wakeUp;
        continue;
      }
      Arrival arrival = arrivals.remove();
      now = arrival.nanos();
      Runnable report =
          arrival.attempt().url().equals(url(leader))
              ? () -> answered.add(arrival.attempt())
              : () -> search.doesNotLead(arrival.attempt(), url(leader), arrival.nanos());
      if (search instanceof FirstAttach first) {
        first.heard(arrival.attempt(), "ours", now, report);
      } else {
        report.run();
      }
    }
  }

  private static List<Attempt> attempts(LeaderSearch search, long nowNanos) {
    List<Attempt> attempts = new ArrayList<>();
    for (Attempt next = search.next(nowNanos); next != null; next = search.next(nowNanos)) {
      attempts.add(next);
    }
    return attempts;
  }

  private static FirstAttach search(ExpectedCluster cluster, int urls, Duration patience) {
    return (FirstAttach) new LeaderFinder(given(urls), patience).searchToAttach(cluster, 0);
  }

  private static List<URI> given(int urls) {
    return IntStream.range(0, urls).mapToObj(FirstAttachTest::url).toList();
  }

  private static URI url(int index) {
    return URI.create("http://n" + index + ".test");
  }
}
