package io.election.member.internal.loop;

import io.election.api.Configuration;
import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.Member;
import io.election.api.Partitions;
import io.election.api.Registration;
import io.election.api.store.PersistentState;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerTransport;
import io.election.contracts.FollowerContract;
import io.election.engine.RestoredState;
import io.election.engine.Timings;
import io.election.engine.driver.ElectionMeter;
import io.election.engine.loop.Container;
import io.election.engine.named.NamedSettings;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The followers in the own election of five members, which call each other in memory. */
class MemberFollowersTest extends FollowerContract {
  private static final List<Member> MEMBERS =
      IntStream.rangeClosed(1, 5).mapToObj(id -> new Member(id, "10.0.0." + id, 7101)).toList();
  private static final Configuration CONFIGURATION =
      new Configuration(
          1, 0, 0, true, MEMBERS.stream().map(member -> member.on(100 + member.id())).toList());

  private final Map<Integer, ElectionLoop> connected = new ConcurrentHashMap<>();

  @Override
  protected int firstRivals() {
    return MEMBERS.size() - 1;
  }

  @Override
  protected Replica start(int id) {
    long began = System.nanoTime();
    ElectionLoop loop =
        new ElectionLoop(
            new NodeDescription(
                "test",
                id,
                MEMBERS,
                Timings.DEFAULT,
                1,
                "memory",
                new NamedSettings(
                    Duration.ofSeconds(15), 0.05, List.of(), NamedSettings.Limits.DEFAULT)),
            new RestoredState(
                PersistentState.firstStart(100 + id, CONFIGURATION).withPromiseCap(512), 0),
            new RunningElectionContractTest.NoStore(),
            new Peers(id),
            ElectionMeter.NONE,
            new SplittableRandom(id),
            Container.NONE,
            LoopEnvironment.of(id, () -> System.nanoTime() - began));
    Link link = fails -> connected.compute(id, (same, before) -> fails ? null : loop);
    link.cut(false);
    loop.start();
    return new Replica(
        String.valueOf(id),
        MEMBERS.get(id - 1).address(),
        new OneElection(loop.election()),
        link,
        loop::close);
  }

  /** All names of the contract stand for the same election. */
  private record OneElection(Election election) implements Elections {
    @Override
    public Election election(String name) {
      return election;
    }

    @Override
    public Election watch(String name) {
      return election;
    }

    @Override
    public void leave(String name) {}

    @Override
    public Partitions partitions(String name, int count) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Registration observePartitions(Consumer<? super Partitions> observer) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean runOnce(String id, Instant due, Runnable task) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean runExclusively(String name, Runnable task) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean runExclusively(String name, Duration wait, Runnable task) {
      throw new UnsupportedOperationException();
    }
  }

  private final class Peers implements PeerTransport {
    private final int self;

    private Peers(int self) {
      this.self = self;
    }

    @Override
    public CompletionStage<PeerResponse> send(Member peer, PeerRequest request) {
      ElectionLoop other = connected.get(peer.id());
      return other == null || !connected.containsKey(self)
          ? CompletableFuture.failedFuture(new IOException("the link is cut"))
          : other.handle(request);
    }

    @Override
    public void close() {}
  }
}
