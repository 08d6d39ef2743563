package io.election.member.metrics;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Member;
import io.election.api.Partitions;
import io.election.api.store.ElectionStore;
import io.election.api.transport.PeerTransport;
import io.election.engine.driver.ElectionMeter;
import io.election.engine.driver.NamedTally;
import io.election.member.peer.ObservedTransport;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * All that is measured of one node. Every meter is there with every value of its tags, at zero,
 * before anything happens. Measuring holds up no election, whatever the registry does (rule S3).
 */
public class MicrometerInstruments implements Instruments {

  private final NodeMeters meters;
  private final ExecutorService recording;
  private final ElectionMeter electionMeter;
  private final PeerMeters peerMeters;
  private final Timer storeWrites;

  /**
   * Registers the meters that count and time; {@link #show} registers those that look at the node.
   *
   * @param nodeId the value of the tag {@code node}
   * @param peers the other members
   */
  public MicrometerInstruments(MeterRegistry registry, int nodeId, List<Member> peers) {
    this(registry, nodeId, peers, RecordingThread.start(nodeId));
  }

  MicrometerInstruments(
      MeterRegistry registry, int nodeId, List<Member> peers, ExecutorService recording) {
    this.meters = new NodeMeters(registry, nodeId);
    this.recording = recording;
    this.electionMeter = new CountingElectionMeter(meters, recording);
    this.peerMeters = new PeerMeters(registry, nodeId, peers, recording);
    this.storeWrites =
        meters.timer(
            "election.store.write",
            "Writes of term and vote to disk, those that fail too",
            Tags.empty());
  }

  /** Returns a factory whose meters go into this registry. */
  public static Instruments.Factory factory(MeterRegistry registry) {
    return new Instruments.Factory() {
      @Override
      public Instruments measure(int nodeId, List<Member> peers) {
        return new MicrometerInstruments(registry, nodeId, peers);
      }

      @Override
      public void showOverdueJobs(String job, LongSupplier overdue) {
        Gauge.builder("election.schedule.overdue", overdue::getAsLong)
            .description("Jobs that are overdue or cannot run")
            .tag("method", job)
            .register(registry);
      }

      @Override
      public void showMissedFirings(String job, LongSupplier missed) {
        // The registry holds the first argument weakly, and the function strongly.
        FunctionCounter.builder("election.schedule.missed", missed, unused -> missed.getAsLong())
            .description("Cron firings that did not run and are not caught up")
            .tag("method", job)
            .register(registry);
      }

      @Override
      public void showRuns(String job, Runs runs) {
        registerRuns(registry, job, runs);
      }

      @Override
      public Consumer<Duration> showLateness(String job) {
        return Timer.builder("election.schedule.lateness")
                .description("From the due time of a firing to the beginning of its run")
                .tag("method", job)
                .register(registry)
            ::record;
      }

      @Override
      public Consumer<Duration> showDuration(String job) {
        return Timer.builder("election.schedule.duration")
                .description("The runs on this replica, those that fail too")
                .tag("method", job)
                .register(registry)
            ::record;
      }

      @Override
      public void hideJob(String job) {
        for (String name :
            List.of(
                "overdue",
                "missed",
                "skipped",
                "oldest.run",
                "failed",
                "abandoned",
                "paused",
                "last.success",
                "lateness",
                "duration")) {
          // Only the name and the tags identify a meter.
          registry.removeByPreFilterId(
              new Meter.Id(
                  "election.schedule." + name,
                  Tags.of("method", job),
                  null,
                  null,
                  Meter.Type.OTHER));
        }
      }

      @Override
      public void showPartitions(Partitions group) {
        PartitionMeters.register(registry, group);
      }

      @Override
      public Consumer<Duration> showLockWait(String lock, String outcome) {
        return Timer.builder("election.lock.wait")
                .description("From a call of a lock to its decision")
                .tags("lock", lock, "outcome", outcome)
                .register(registry)
            ::record;
      }

      @Override
      public Consumer<Duration> showLockHeld(String lock) {
        return Timer.builder("election.lock.held")
                .description("How long calls on this replica have kept a lock")
                .tag("lock", lock)
                .register(registry)
            ::record;
      }

      @Override
      public void showOldestHold(LongSupplier nanos) {
        String name = "election.lock.oldest.hold";
        registry.find(name).meters().forEach(registry::remove);
        TimeGauge.builder(name, nanos::getAsLong, TimeUnit.NANOSECONDS)
            .description("How long the oldest present call on this replica has kept its lock")
            .register(registry);
      }

      @Override
      public void showFenceRefusals(LongSupplier refused) {
        String name = "election.fence.refused";
        // Micrometer warns of a second registration.
        if (registry.find(name).meter() == null) {
          FunctionCounter.builder(name, refused, unused -> refused.getAsLong())
              .description("Transactions that a fence has rolled back")
              .register(registry);
        }
      }

      @Override
      public void showReplica(ElectionMonitor monitor) {
        StateMeters.registerReplica(new NodeMeters(registry, monitor.status().nodeId()), monitor);
      }

      @Override
      public void showDefaultElection(ElectionMonitor monitor) {
        StateMeters.followUse(registry, monitor);
      }

      @Override
      public void showNames(Map<String, Election> names) {
        StateMeters.registerNames(registry, names);
      }
    };
  }

  private static void registerRuns(MeterRegistry registry, String job, JobMetrics.Runs runs) {
    FunctionCounter.builder("election.schedule.failed", runs, JobMetrics.Runs::failed)
        .description("Runs that threw on this replica")
        .tag("method", job)
        .register(registry);
    FunctionCounter.builder("election.schedule.abandoned", runs, JobMetrics.Runs::abandoned)
        .description("Runs that this replica abandoned, or lost to an operator")
        .tag("method", job)
        .register(registry);
    FunctionCounter.builder("election.schedule.skipped", runs, JobMetrics.Runs::skipped)
        .description("Cron firings that fell due during a run, and did not run")
        .tag("method", job)
        .register(registry);
    Gauge.builder("election.schedule.oldest.run", () -> runs.oldestRun().toNanos() / 1e9)
        .description("How long the oldest present run on this replica has lasted")
        .baseUnit("seconds")
        .tag("method", job)
        .register(registry);
    Gauge.builder("election.schedule.paused", runs::pausedJobs)
        .description("Jobs that an operator has paused")
        .tag("method", job)
        .register(registry);
    Gauge.builder(
            "election.schedule.last.success",
            () -> runs.lastSuccess().map(time -> time.toEpochMilli() / 1e3).orElse(Double.NaN))
        .description("The Unix time at which the latest successful run ended, on any replica")
        .baseUnit("seconds")
        .tag("method", job)
        .register(registry);
  }

  @Override
  public ElectionMeter electionMeter() {
    return electionMeter;
  }

  @Override
  public PeerTransport timed(PeerTransport transport) {
    return new ObservedTransport(transport, peerMeters);
  }

  @Override
  public void showStore(BooleanSupplier isFailing) {
    meters.gauge(
        "election.store.failing",
        "1 from a write or test of the store that fails or is late, until one succeeds in time",
        Tags.empty(),
        () -> isFailing.getAsBoolean() ? 1 : 0);
  }

  @Override
  public ElectionStore timed(ElectionStore store) {
    return new TimedStore(store, storeWrites, recording);
  }

  @Override
  public void show(
      ElectionMonitor monitor,
      LongSupplier listenerFailures,
      LongSupplier missingTasks,
      NamedTally named) {
    peerMeters.show(monitor);
    StateMeters.register(meters, monitor, listenerFailures, missingTasks);
    StateMeters.register(meters, named);
  }

  @Override
  public void showMembers(List<Member> members) {
    peerMeters.follow(members);
  }

  /** Takes all meters out of the registry. Closing twice does no harm. */
  @Override
  public void close() {
    recording.shutdown();
    peerMeters.close();
    meters.close();
  }
}
