package io.election.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Leadership;
import io.election.client.LeasedElections;
import io.election.contracts.FaultyLink;
import io.election.fixtures.Awaiting;
import io.election.fixtures.release.LastRelease;
import io.election.fixtures.servers.EtcdServers;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Replicas of this version share an etcd with those of a release, which is packaged in the
 * directory {@code -Dreleased.checkout}.
 */
@Timeout(300)
@Tag("long")
class EtcdUpgradeTest {

  private static final int NAMES = 2 * EtcdPacking.KEYS_ON_LEASE + 1;
  private static final int TTL_SECONDS = 10;

  private final Deque<AutoCloseable> opened = new ArrayDeque<>();

  /**
   * Gives the token of each name, or 0. Its types are the JDK's, so any class loader can run it.
   */
  public static final class Replica implements IntToLongFunction, AutoCloseable {
    private final LeasedElections elections;
    private final List<Election> names;

    public Replica(String address) {
      elections =
          EtcdElections.on(EtcdLogin.usualClient(address))
              .ttl(Duration.ofSeconds(TTL_SECONDS))
              .open();
      names = IntStream.range(0, NAMES).mapToObj(n -> elections.election("shards/" + n)).toList();
    }

    @Override
    public long applyAsLong(int name) {
      return names.get(name).leadership().map(Leadership::term).orElse(0L);
    }

    @Override
    public void close() {
      elections.close();
    }
  }

  private record Running(IntToLongFunction tokens, FaultyLink link) {}

  private interface Step {
    void end(Running leader) throws Exception;
  }

  @AfterEach
  void closeAll() throws Exception {
    while (!opened.isEmpty()) {
      opened.pop().close();
    }
  }

  private <T extends AutoCloseable> T closedLater(T resource) {
    opened.push(resource);
    return resource;
  }

  @Test
  void upgradeAndRollbackByStopsAndByOutages() throws Exception {
    EtcdServers servers = closedLater(EtcdLogin.usualServer());
    ClassLoader released = closedLater(released());
    Step stop = leader -> ((AutoCloseable) leader.tokens()).close();
    Step cutOff = leader -> leader.link().become(FaultyLink.State.REFUSING);

    Running leader = start(released, servers);
    awaitAll(leader, name -> 0);
    for (Step step : List.of(stop, cutOff)) {
      leader = replace(leader, start(getClass().getClassLoader(), servers), step);
      leader = replace(leader, start(released, servers), step);
    }
  }

  private static Running replace(Running leader, Running successor, Step step) throws Exception {
    long[] before = tokens(leader);
    long begin = System.nanoTime();
    Awaiting.await(
        "the leader has kept its names for a ttl beside the other version",
        () -> {
          assertThat(tokens(successor)).containsOnly(0);
          assertThat(tokens(leader)).isEqualTo(before);
          return Duration.ofNanos(System.nanoTime() - begin).toSeconds() >= TTL_SECONDS;
        });

    step.end(leader);

    awaitAll(successor, leader.tokens());
    long[] after = tokens(successor);
    assertThat(IntStream.range(0, NAMES)).allMatch(name -> after[name] > before[name]);
    return successor;
  }

  /** Reads the former leader second, so that a name which both show was led by both at once. */
  private static void awaitAll(Running replica, IntToLongFunction former) {
    Awaiting.await(
        "one replica leads all names",
        () -> {
          int[] led =
              IntStream.range(0, NAMES).filter(n -> replica.tokens().applyAsLong(n) > 0).toArray();
          assertThat(IntStream.of(led).filter(name -> former.applyAsLong(name) > 0)).isEmpty();
          return led.length == NAMES;
        });
  }

  private static long[] tokens(Running replica) {
    return IntStream.range(0, NAMES).mapToLong(replica.tokens()).toArray();
  }

  private Running start(ClassLoader version, EtcdServers servers) throws Exception {
    FaultyLink link = closedLater(new FaultyLink(servers.ports().get(0)));
    Object replica =
        version
            .loadClass(Replica.class.getName())
            .getConstructor(String.class)
            .newInstance(link.address());
    closedLater((AutoCloseable) replica);
    return new Running((IntToLongFunction) replica, link);
  }

  /** Finds the released classes before ours. */
  private static URLClassLoader released() throws IOException {
    List<URL> path = new ArrayList<>();
    for (String module :
        List.of("election-api", "election-tasks", "election-client", "backends/engine-etcd")) {
      path.add(LastRelease.jar(module).toUri().toURL());
    }
    String ours = System.getProperty("java.class.path");
    for (String entry : Pattern.compile(File.pathSeparator).splitAsStream(ours).toList()) {
      path.add(Path.of(entry).toUri().toURL());
    }
    return new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }
}
