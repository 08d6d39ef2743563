package io.election.layers;

import static io.election.fixtures.servers.LocalHost.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.NotLeaderException;
import io.election.test.FakeElection;
import io.election.test.FakeElections;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Calls, events, named elections, cron jobs, health and metrics of a running application. It has
 * fake elections, the key {@code region=us}, and one bean each of {@link ContractWork} and {@link
 * WholeClassWork}. All tests of a class share it.
 *
 * <p>The frameworks differ by design in these points, which their own tests cover:
 *
 * <ul>
 *   <li>Quarkus follows a {@code Uni}, and Spring a {@code Mono} or {@code Flux}. CDI refuses all.
 *   <li>Quarkus and CDI observe named elections with {@code @Named}. Spring subscribes.
 *   <li>As released, a Quarkus member that hears no majority is not ready, and {@code node.id}
 *       beside {@code election.client.urls} makes a member there and a client elsewhere.
 *   <li>CDI has no interval jobs; see {@link IntervalJobContract}.
 * </ul>
 */
@Timeout(120)
public abstract class FrameworkContract {

  /** Returns the bean of this type, as the application would inject it. */
  protected abstract <T> T bean(Class<T> type);

  /** Sends an event to its observers on this thread. */
  protected abstract void publish(ContractWork.Sale sale);

  /** Whether the framework's health check {@code election} is up. */
  protected abstract boolean isHealthy();

  /** Reads the metric of missed firings for {@link ContractWork#onCron}. */
  protected abstract long missedFirings();

  private FakeElection election() {
    return bean(FakeElection.class);
  }

  private ContractWork work() {
    return bean(ContractWork.class);
  }

  /** Makes this replica a follower of node 2, with an empty log. */
  private List<String> follow() {
    election().leaderIs(2);
    work().log().clear();
    return work().log();
  }

  @Test
  public void followerSkipsWhatReturnsNothing() {
    List<String> log = follow();

    work().plain();

    assertThat(work().stage().toCompletableFuture()).isCompletedWithValue(null);
    assertThat(log).isEmpty();
  }

  @Test
  public void observerNeedsNoAnswerAndOnlyTheLeaderRunsIt() {
    List<String> log = follow();

    publish(new ContractWork.Sale());
    assertThat(log).isEmpty();

    election().grant();
    publish(new ContractWork.Sale());
    assertThat(log).containsExactly("sale");
  }

  @Test
  public void followerFailsIfItIsToldToAndNamesMethodAndLeader() {
    follow();

    assertThatThrownBy(work()::value)
        .isInstanceOf(NotLeaderException.class)
        .hasMessageContaining("ContractWork.value() is for the leader only")
        .hasMessageContaining("node 2");
    assertThatThrownBy(work().stageOfValue().toCompletableFuture()::join)
        .hasCauseInstanceOf(NotLeaderException.class);
  }

  @Test
  public void leaderRunsEachKindOfMethodUntilItsLeaseEnds() {
    List<String> log = follow();
    election().grant();

    work().plain();
    work().stage();
    assertThat(work().value()).isEqualTo(42);
    assertThat(work().stageOfValue().toCompletableFuture()).isCompletedWithValue("value");
    assertThat(work().prices()).containsExactly("price");
    election().revoke();
    work().plain();

    assertThat(log).containsExactly("plain", "stage");
  }

  @Test
  public void exceptionOfTheMethodPassesUnchanged() {
    follow();
    election().grant();

    assertThatThrownBy(work()::fail).isExactlyInstanceOf(IOException.class).hasMessage("its own");
  }

  @Test
  public void annotationOfAClassCoversItsMethodsAndYieldsToTheirs() {
    List<String> log = follow();
    WholeClassWork whole = bean(WholeClassWork.class);

    whole.covered(log);
    assertThatThrownBy(whole::own).isInstanceOf(NotLeaderException.class);
    assertThat(log).isEmpty();

    election().grant();
    whole.covered(log);
    assertThat(log).containsExactly("covered");
  }

  @Test
  public void namedMethodFollowsItsExpandedNameAlone() {
    List<String> log = follow();
    FakeElections named = bean(FakeElections.class);
    named.election("report-us").leaderIs(2);
    named.election("report-eu").grant();
    election().grant();

    work().named();
    assertThat(log).isEmpty();

    election().revoke();
    named.election("report-us").grant();
    work().named();
    assertThat(log).containsExactly("named");
  }

  @Test
  public void namedMethodFollowsAFakeNameThatIsEnteredAgain() {
    List<String> log = follow();
    FakeElections named = bean(FakeElections.class);
    named.election("report-us").leaderIs(2);
    named.election("report-us").grant();

    named.leave("report-us");
    work().named();
    assertThat(log).isEmpty();

    named.election("report-us").grant(1);
    work().named();
    assertThat(log).containsExactly("named");
  }

  @Test
  public void observerHearsTheDefaultElectionInOrderAndNoOther() {
    follow();
    FakeElection other = bean(FakeElections.class).election("report-us");
    other.leaderIs(2);
    work().events().clear();

    other.grant();
    long term = election().grant().term();
    other.revoke();
    election().revoke();

    assertThat(work().events()).containsExactly("acquired " + term, "lost " + term);
  }

  @Test
  public void followerAndLeaderAreHealthy() {
    follow();
    assertThat(isHealthy()).isTrue();

    election().grant();
    assertThat(isHealthy()).isTrue();
  }

  /** Rule J2. */
  @Test
  public void cronFiringRunsOnlyIfItWasDueDuringTheLeadership() {
    FakeElection cron = bean(FakeElections.class).election(ContractWork.CRON);
    cron.leaderIs(2);
    awaitFirings();
    work().cronRuns().clear();
    awaitFirings();
    assertThat(work().cronRuns()).isEmpty();

    Instant beforeGrant = Instant.now();
    cron.grant();

    await(() -> !work().cronRuns().isEmpty());
    assertThat(work().cronRuns().get(0).truncatedTo(ChronoUnit.SECONDS))
        .isAfterOrEqualTo(beforeGrant.truncatedTo(ChronoUnit.MILLIS));
  }

  /** Rule J3. */
  @Test
  public void cronFiringIsCountedAsMissedOnlyWhileNobodyLeads() {
    FakeElection cron = bean(FakeElections.class).election(ContractWork.CRON);
    cron.leaderIs(2);
    awaitFirings();
    long before = missedFirings();
    awaitFirings();
    assertThat(missedFirings()).isEqualTo(before);

    cron.nobodyLeads();

    await(() -> missedFirings() > before);
  }

  /** Waits until the scheduler has fired in two further seconds. */
  protected final void awaitFirings() {
    int before = work().ticks();
    await(() -> work().ticks() >= before + 2);
  }
}
