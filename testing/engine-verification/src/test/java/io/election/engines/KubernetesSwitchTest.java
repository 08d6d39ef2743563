package io.election.engines;

import static io.election.fixtures.Awaiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.internal.StoredTexts;
import io.election.client.LeasedElections;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.contracts.FaultyLink;
import io.election.contracts.FaultyLink.State;
import io.election.kubernetes.KubernetesElections;
import io.election.kubernetes.LeaseObjects;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfigBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import java.io.IOException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Pods with fabric8's {@code LeaderElector} and pods with ours share one Lease on a real server.
 */
@Tag("long")
@Timeout(300)
class KubernetesSwitchTest {

  private static final String NAME = "billing";
  private static final Duration LEASE_DURATION = Duration.ofSeconds(12);

  /** fabric8 waits for its own duration, whatever the Lease says, so ours must be shorter. */
  private static final Duration TTL = Duration.ofSeconds(8);

  private static Kubernetes kubernetes;

  private final List<Pod> pods = new CopyOnWriteArrayList<>();
  private final Set<List<String>> overlaps = ConcurrentHashMap.newKeySet();
  private final ScheduledExecutorService judge = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> judging =
      judge.scheduleWithFixedDelay(this::noteOverlap, 0, 2, TimeUnit.MILLISECONDS);

  private record Pod(String id, FaultyLink link, BooleanSupplier leadership, Runnable stop) {
    boolean leads() {
      return leadership.getAsBoolean();
    }
  }

  private interface Image {
    Pod start(String id) throws IOException;
  }

  @BeforeAll
  static void startKubernetes() throws Exception {
    kubernetes = new Kubernetes();
  }

  @AfterAll
  static void stopKubernetes() {
    if (kubernetes != null) {
      kubernetes.close();
    }
  }

  @AfterEach
  void stopPods() throws IOException {
    for (Pod pod : pods) {
      stop(pod);
    }
    boolean hasJudged = !judging.isDone();
    judge.shutdownNow();
    kubernetes.administrator().leases().delete();
    assertThat(hasJudged).as("the judge ran to the end").isTrue();
    assertThat(overlaps).as("pods that led together").isEmpty();
  }

  @ParameterizedTest(name = "leader is cut off: {0}")
  @ValueSource(booleans = {false, true})
  void rollingUpdatesLeadThereAndBack(boolean isCutOff) throws Exception {
    Pod first = fabric8("old-1");
    await("fabric8 leads", first::leads);
    fabric8("old-2");

    Pod ours = roll(first, this::election, "new", isCutOff);
    roll(ours, this::fabric8, "back", isCutOff);

    assertThat(lease().getLeaseTransitions()).isGreaterThanOrEqualTo(2);
  }

  /** Replaces the follower and then the leader, and returns the next leader. */
  private Pod roll(Pod leader, Image image, String version, boolean isCutOff) throws IOException {
    stop(pods.stream().filter(pod -> !pod.equals(leader)).findFirst().orElseThrow());
    Pod successor = image.start(version + "-1");
    int token = lease().getLeaseTransitions();
    ZonedDateTime outlasted = lease().getRenewTime().plus(LEASE_DURATION).plusSeconds(2);
    await("the Lease is renewed for a whole duration", () -> isRenewedAfter(outlasted));
    assertThat(lease().getHolderIdentity()).as("it stays with its holder").isEqualTo(leader.id());

    if (isCutOff) {
      leader.link().become(State.SILENT);
      await(successor.id() + " takes over", successor::leads);
      leader.link().become(State.WORKING);
      ZonedDateTime reconnected = ZonedDateTime.now(ZoneOffset.UTC).plusSeconds(3);
      await("the former leader has been back for a while", () -> isRenewedAfter(reconnected));
    }
    stop(leader);
    await(successor.id() + " leads", successor::leads);
    assertThat(lease().getLeaseTransitions()).isGreaterThan(token);
    image.start(version + "-2");
    return successor;
  }

  /** A leader with jobs leaves this record (rule J14). */
  @Test
  void fabric8TakesALeaseWhoseReservationHasRunOut() throws Exception {
    LeaseRecord record =
        new LeaseRecord(NAME, null, 3, Duration.ZERO, StoredTexts.RESERVED_FOR_MARKED);
    try (LeaseObjects leases =
        new LeaseObjects(
            Kubernetes.access(kubernetes.ports().get(0), Kubernetes.POD), Duration.ofMinutes(1))) {
      leases.write(record, LeaseRecords.NO_VERSION);
      assertThat(leases.read(List.of(NAME)).get(NAME).record()).isEqualTo(record);
    }

    await("fabric8 leads", fabric8("back")::leads);

    assertThat(lease().getLeaseTransitions()).isEqualTo(4);
  }

  private static LeaseSpec lease() {
    return kubernetes.administrator().leases().withName(NAME).get().getSpec();
  }

  private static boolean isRenewedAfter(ZonedDateTime time) {
    return lease().getRenewTime().isAfter(time);
  }

  /** The second look at the first leader rules out a hand-over between the two others. */
  private void noteOverlap() {
    List<Pod> leaders = pods.stream().filter(Pod::leads).toList();
    if (leaders.size() > 1 && leaders.get(0).leads()) {
      overlaps.add(leaders.stream().map(Pod::id).toList());
    }
  }

  private void stop(Pod pod) throws IOException {
    pod.stop().run();
    pod.link().close();
    pods.remove(pod);
  }

  private Pod election(String id) throws IOException {
    FaultyLink link = new FaultyLink(kubernetes.ports().get(0));
    LeasedElections elections =
        KubernetesElections.connect(Kubernetes.access(link.port(), Kubernetes.POD))
            .name(id)
            .ttl(TTL)
            .open();
    Pod pod = new Pod(id, link, elections.election(NAME)::isLeader, elections::close);
    pods.add(pod);
    return pod;
  }

  /**
   * This elector needs the verb patch, which our Role lacks. It looks at its deadline only between
   * requests, so those must fail soon.
   */
  private Pod fabric8(String id) throws IOException {
    FaultyLink link = new FaultyLink(kubernetes.ports().get(0));
    KubernetesClient client =
        new KubernetesClientBuilder()
            .withConfig(
                new ConfigBuilder(Kubernetes.access(link.port(), Kubernetes.ADMINISTRATOR))
                    .withConnectionTimeout(2000)
                    .withRequestTimeout(2000)
                    .build())
            .build();
    AtomicBoolean leads = new AtomicBoolean();
    CompletableFuture<?> electing =
        client
            .leaderElector()
            .withConfig(
                new LeaderElectionConfigBuilder()
                    .withName(NAME)
                    .withLock(new LeaseLock("default", NAME, id))
                    .withLeaseDuration(LEASE_DURATION)
                    .withRenewDeadline(Duration.ofSeconds(6))
                    .withRetryPeriod(Duration.ofMillis(500))
                    .withReleaseOnCancel(true)
                    .withLeaderCallbacks(
                        new LeaderCallbacks(
                            () -> leads.set(true), () -> leads.set(false), holder -> {}))
                    .build())
            .build()
            .start();
    Runnable stop =
        () -> {
          // It would release the Lease before it calls onStopLeading.
          leads.set(false);
          electing.cancel(true);
          client.close();
        };
    Pod pod = new Pod(id, link, leads::get, stop);
    pods.add(pod);
    return pod;
  }
}
