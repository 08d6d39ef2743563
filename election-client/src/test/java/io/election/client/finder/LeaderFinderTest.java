package io.election.client.finder;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.client.finder.LeaderSearch.Attempt;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The choice of node, with a patience of one second. */
class LeaderFinderTest {

  private static final long MILLI = 1_000_000;
  private static final URI A = URI.create("http://a");
  private static final URI B = URI.create("http://b");
  private static final URI C = URI.create("http://c");

  private static LeaderFinder finderLedByA(URI... given) {
    LeaderFinder finder = new LeaderFinder(List.of(given), Duration.ofSeconds(1));
    LeaderSearch search = finder.search(0, 0);
    search.answered(search.next(0), 0);
    return finder;
  }

  @Test
  void secondNodeIsAskedWhenTheAnswerIsOverdue() {
    LeaderSearch search = finderLedByA(A, B).search(750 * MILLI, 0);
    assertThat(search.next(0)).returns(A, Attempt::url).returns(750 * MILLI, Attempt::waitNanos);
    assertThat(search.next(0)).isNull();

    assertThat(search.wakeUpAtNanos(0)).isEqualTo(950 * MILLI);
    assertThat(search.next(950 * MILLI - 1)).isNull();
    assertThat(search.next(950 * MILLI)).returns(B, Attempt::url).returns(0L, Attempt::waitNanos);
  }

  /** Its leader A has given its last answer so many milliseconds late, at time 0. */
  private static LeaderFinder finderWithSlowLeader(long lateMillis) {
    LeaderFinder finder = finderLedByA(A, B);
    finder.learn(List.of(A, B));
    finder.takeListSource();
    answerLate(finder, lateMillis, 0);
    return finder;
  }

  private static void answerLate(LeaderFinder finder, long lateMillis, long atMillis) {
    long asked = (atMillis - lateMillis) * MILLI;
    LeaderSearch search = finder.search(0, asked);
    search.answered(search.next(asked), atMillis * MILLI);
  }

  @ParameterizedTest
  @CsvSource({"0, 200", "100, 200", "150, 300", "1500, 800"})
  void k13CopyWaitsTwiceAsLongAsTheLastAnswerWasLate(long lateMillis, long stepMillis) {
    LeaderSearch search = finderWithSlowLeader(lateMillis).search(0, 0);
    search.next(0);
    long step = stepMillis * MILLI;

    assertThat(search.next(step - 1)).isNull();
    search.doesNotLead(search.next(step), A, step);
    assertThat(search.next(2 * step - 1)).isNull();
    assertThat(search.next(2 * step).url()).isEqualTo(B);
  }

  @Test
  void k13OnePromptAnswerEndsTheLongerWait() {
    LeaderFinder finder = finderWithSlowLeader(900);
    answerLate(finder, 0, 0);

    LeaderSearch search = finder.search(0, 0);
    search.next(0);

    assertThat(search.next(200 * MILLI).url()).isEqualTo(B);
  }

  @Test
  void k13LeadersAnswerIsAwaitedUntilTheSearchEnds() {
    LeaderSearch search = finderWithSlowLeader(0).search(750 * MILLI, 0);

    assertThat(search.next(0).patience()).hasSeconds(2);
    assertThat(search.next(950 * MILLI).patience()).as("K17: B may lead now").hasSeconds(3);
    assertThat(search.isOver(2_750 * MILLI)).as("no node has named B").isTrue();
  }

  @Test
  void k13BalancerGetsNoMoreTime() {
    LeaderFinder finder = finderLedByA(A);
    answerLate(finder, 900, 0);
    LeaderSearch search = finder.search(0, 0);

    assertThat(search.next(0).patience()).hasSeconds(1);
    assertThat(search.next(200 * MILLI)).isNotNull();
  }

  @Test
  void k13SlowLeaderIsAskedForTheMembersOneTtlLater() {
    LeaderFinder finder = finderWithSlowLeader(0);

    answerLate(finder, 300, 14_999);
    assertThat(finder.takeListSource()).isNull();
    answerLate(finder, 300, 15_000);
    assertThat(finder.takeListSource()).isEqualTo(A);
  }

  @Test
  void k13OneFollowerAtATimeIsAskedAboutASilentLeader() {
    LeaderSearch search = finderLedByA(A, B, C).search(0, 0);
    search.next(0);

    search.doesNotLead(search.next(200 * MILLI), A, 200 * MILLI);

    assertThat(search.next(400 * MILLI - 1)).isNull();
    assertThat(search.next(400 * MILLI).url()).isEqualTo(C);
  }

  @Test
  void k13NewLeaderGetsTwiceTheTimeOfASlowOne() {
    LeaderSearch search = finderLedByA(A, B, C).search(0, 0);
    search.doesNotLead(search.next(0), B, 0);

    assertThat(search.next(0).url()).isEqualTo(B);

    assertThat(search.wakeUpAtNanos(200 * MILLI)).isEqualTo(1_600 * MILLI);
    assertThat(search.next(1_600 * MILLI).url()).isEqualTo(C);
  }

  @Test
  void k17RequestKeepsItsPlaceInTheQueueOfANewLeader() {
    LeaderSearch search = finderWithSlowLeader(0).search(0, 0);
    search.doesNotLead(search.next(0), B, 0);
    assertThat(search.next(0).patience()).hasSeconds(3);

    search.doesNotLead(search.next(1_600 * MILLI), B, 1_600 * MILLI);

    assertThat(search.next(2_999 * MILLI)).isNull();
    assertThat(search.isOver(2_999 * MILLI)).isFalse();
    assertThat(search.isOver(3_000 * MILLI)).isTrue();
  }

  @Test
  void k17SearchGoesOnAtOnceIfTheQueuedRequestFails() {
    LeaderSearch search = finderWithSlowLeader(0).search(0, 0);
    search.doesNotLead(search.next(0), B, 0);
    Attempt queued = search.next(0);
    search.doesNotLead(search.next(1_600 * MILLI), B, 1_600 * MILLI);

    search.failed(queued, 1_700 * MILLI);

    assertThat(search.next(1_700 * MILLI).url()).isEqualTo(A);
  }

  @ParameterizedTest
  @CsvSource({"0, 2", "300, 3"})
  void k17LeaderIsCrowdedUntilItHasBeenPromptForATtl(long lateMillis, long patienceSeconds) {
    LeaderFinder finder = finderWithSlowLeader(0);
    LeaderSearch search = finder.search(0, 0);
    search.doesNotLead(search.next(0), B, 0);
    search.answered(search.next(0), 0);

    answerLate(finder, lateMillis, 4_000);

    long now = 5_000 * MILLI;
    assertThat(finder.search(0, now).next(now).patience()).hasSeconds(patienceSeconds);
  }

  private static LeaderFinder finderOfFive() {
    List<URI> members = List.of(A, B, C, URI.create("http://d"), URI.create("http://e"));
    LeaderFinder finder = finderLedByA(members.toArray(URI[]::new));
    finder.learn(members);
    return finder;
  }

  @Test
  void k14EachSilentNodeAfterTheFirstDoublesTheWait() {
    LeaderSearch search = finderOfFive().search(0, 0);

    IntStream attempts = IntStream.range(0, 2_000).filter(now -> search.next(now * MILLI) != null);

    assertThat(attempts).containsExactly(0, 200, 400, 800, 1_600);
  }

  @Test
  void k14OnePromptAnswerEndsTheLongerWait() {
    LeaderSearch search = finderOfFive().search(0, 0);
    search.next(0);
    search.next(200 * MILLI);

    search.doesNotLead(search.next(400 * MILLI), A, 400 * MILLI);

    assertThat(search.next(600 * MILLI)).isNotNull();
    assertThat(search.next(800 * MILLI)).isNotNull();
  }

  @Test
  void referralToASilentNodeIsFollowedOnlyAfterItsRest() {
    LeaderSearch search = finderLedByA(A, B).search(0, 0);
    search.next(0);

    for (long now = 200 * MILLI; now < 1_200 * MILLI; now += 200 * MILLI) {
      Attempt attempt = search.next(now);
      assertThat(attempt.url()).isEqualTo(B);
      search.doesNotLead(attempt, A, now);
      assertThat(search.next(now)).isNull();
    }

    assertThat(search.next(1_200 * MILLI).url()).isEqualTo(A);
  }

  @Test
  void onlyAddressIsAskedAgainThoughItIsSilent() {
    LeaderSearch search = finderLedByA(A).search(0, 0);
    search.next(0);

    assertThat(search.next(200 * MILLI).url()).isEqualTo(A);
    assertThat(search.next(249 * MILLI)).isNull();
  }

  @Test
  void balancerThatKeepsChoosingAFrozenNodeIsAskedQuicklyAndThenMoreSlowly() {
    LeaderSearch search = finderLedByA(A).search(0, 0);

    IntStream attempts = IntStream.range(0, 1_200).filter(now -> search.next(now * MILLI) != null);

    assertThat(attempts)
        .containsExactly(
            0, 200, 250, 300, 350, 400, 450, 500, 550, 600, 650, 700, 750, 800, 850, 900, 1_100);
  }

  @Test
  void attemptsOfAllSearchesAreLimitedUntilOneTimesOut() {
    LeaderFinder finder = finderLedByA(A);
    assertThat(IntStream.range(0, 30).filter(each -> finder.search(0, 0).next(0) != null))
        .hasSize(23);

    LeaderSearch search = finder.search(0, 0);
    long room = search.wakeUpAtNanos(0);

    assertThat(room).isEqualTo(1_000 * MILLI + 1);
    assertThat(search.next(room)).isNotNull();
  }

  @Test
  void unreachableMemberIsAskedByOneSearchAtATime() {
    LeaderFinder finder = finderLedByA(A);
    finder.learn(List.of(B));
    LeaderSearch first = finder.search(0, 0);
    first.doesNotLead(first.next(0), B, 0);
    assertThat(first.next(0).url()).isEqualTo(B);

    LeaderSearch second = finder.search(0, 0);
    second.doesNotLead(second.next(0), B, 0);

    assertThat(second.next(0)).isNull();
  }

  @Test
  void listOfMembersDoesNotTakeTheConnectionToANewLeader() {
    LeaderFinder finder = finderLedByA(A);
    assertThat(finder.takeListSource()).isEqualTo(A);
    long listIsDue = 10_000 * MILLI;
    LeaderSearch search = finder.search(0, listIsDue);
    search.next(listIsDue);

    search.answered(search.next(listIsDue + 200 * MILLI), listIsDue + 200 * MILLI);

    assertThat(finder.takeListSource()).isNull();
  }

  @Test
  void listOfMembersIsNotReadEarlyFromANewLeaderThatWasGiven() {
    LeaderFinder finder = finderWithSlowLeader(0);
    LeaderSearch search = finder.search(0, 0);
    search.next(0);
    search.answered(search.next(200 * MILLI), 200 * MILLI);

    assertThat(listSourceAfter(9, "", finder)).isNull();
    assertThat(listSourceAfter(10, "", finder)).isEqualTo(B);
  }

  @ParameterizedTest
  @CsvSource({"http://b,", "http://c, http://a", ", http://a"})
  void listOfMembersIsReadFromTheOldLeaderUnlessItsSuccessorWasGiven(URI successor, URI source) {
    LeaderFinder finder = finderWithSlowLeader(0);
    LeaderSearch search = finder.search(0, 0);

    search.doesNotLead(search.next(0), successor, 0);

    assertThat(finder.takeListSource()).isEqualTo(source);
  }

  @Test
  void listOfMembersIsReadAgainUnlessItsVersionIsKnown() {
    LeaderFinder finder = finderLedByA(A);
    assertThat(listSourceAfter(10, "", finder)).isEqualTo(A);
    assertThat(listSourceAfter(20, "7.1", finder)).as("not learned yet").isEqualTo(A);
    finder.learnedVersion("7.1");

    assertThat(listSourceAfter(30, "7.1", finder)).isNull();
    assertThat(listSourceAfter(40, "7.2", finder)).isEqualTo(A);
    assertThat(listSourceAfter(50, "", finder)).isEqualTo(A);
  }

  @Test
  void k9ListOfMembersIsReadAsSoonAsItChanges() {
    LeaderFinder finder = finderWithSlowLeader(0);
    assertThat(listSourceAfter(1, "7.1", finder)).isNull();
    assertThat(listSourceAfter(2, "8.1", finder)).as("only the term is new").isNull();

    assertThat(listSourceAfter(3, "8.2", finder)).isEqualTo(A);
    finder.learnedVersion("8.2");
    assertThat(listSourceAfter(4, "8.2", finder)).as("once").isNull();
  }

  @Test
  void failedReadOfAChangedListIsRepeatedOnceAfterThePatience() {
    LeaderFinder finder = finderWithSlowLeader(0);
    assertThat(listSourceAfter(1, "7.1", finder)).isNull();
    assertThat(listSourceAfter(2, "7.2", finder)).isEqualTo(A);

    assertThat(listSourceAfter(2, "7.2", finder)).as("under way").isNull();
    assertThat(listSourceAfter(3, "7.2", finder)).isEqualTo(A);
    assertThat(listSourceAfter(4, "7.2", finder)).isNull();
  }

  @Test
  void changedListIsReadWhenTheLeaderIsPromptAgain() {
    LeaderFinder finder = finderWithSlowLeader(0);
    assertThat(listSourceAfter(1, "7.1", finder)).isNull();

    answerLate(finder, 150, 2_000);

    assertThat(finder.takeListSource("7.2")).isNull();
    assertThat(listSourceAfter(3, "7.2", finder)).isEqualTo(A);
  }

  private static URI listSourceAfter(long seconds, String version, LeaderFinder finder) {
    long now = seconds * 1_000 * MILLI;
    LeaderSearch search = finder.search(0, now);
    search.answered(search.next(now), now);
    return finder.takeListSource(version);
  }

  @Test
  void givenAddressesComeBeforeALearnedOneWhichDelaysNobody() {
    LeaderSearch search = finderLedByA(A, B).search(0, 0);
    search.doesNotLead(search.next(0), C, 0);

    Attempt second = search.next(0);
    assertThat(second.url()).isEqualTo(B);
    search.doesNotLead(second, C, 0);

    assertThat(search.next(0).url()).isEqualTo(C);
    assertThat(search.next(100 * MILLI).url()).isEqualTo(A);
  }

  @Test
  void requestMovesAtOnceToTheLeaderThatAnotherHasFound() {
    LeaderFinder finder = finderLedByA(A, B);
    LeaderSearch poll = finder.search(750 * MILLI, 0);
    poll.next(0);
    LeaderSearch news = finder.search(0, 0);
    news.next(0);

    news.answered(news.next(200 * MILLI), 201 * MILLI);

    assertThat(poll.next(201 * MILLI).url()).isEqualTo(B);
  }

  @Test
  void searchEndsAtOnceWhenNoNodeKnowsALeader() {
    LeaderSearch search = finderLedByA(A, B).search(0, 0);
    search.failed(search.next(0), 0);
    assertThat(search.isOver(0)).isFalse();

    search.doesNotLead(search.next(0), null, 0);

    assertThat(search.isOver(0)).isTrue();
  }

  @Test
  void removedMemberIsForgottenAndAStrangerCannotFillTheMemory() {
    LeaderFinder finder = finderLedByA(A);
    finder.learn(List.of(A, B));
    finder.learn(List.of(A, C));
    assertThat(finder.addresses()).extracting(address -> address.url).containsExactly(A, C);

    IntStream.range(0, 1_000).forEach(port -> finder.member(URI.create("http://x:" + port)));

    assertThat(finder.addresses()).hasSize(33).first().returns(A, address -> address.url);
  }
}
