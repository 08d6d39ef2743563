package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The replicas of the Boot application with {@code Workload}, and the leaderships they printed. */
final class Workloads implements AutoCloseable {

  private static final Pattern CHANGE = Pattern.compile("(LEADS|LED) (\\S+) (\\d+) (\\d+)\n");

  /** One leadership, by {@link System#nanoTime}. */
  record Reign(BootReplica leader, String name, long token, long from, long until) {
    boolean lasts() {
      return until == Long.MAX_VALUE;
    }
  }

  private final Path directory;
  private final List<BootReplica> replicas = new ArrayList<>();

  Workloads(Path directory) {
    this.directory = directory;
  }

  /** Starts a replica, without a web server unless a key asks for one, and returns at once. */
  BootReplica start(Path jar, String url, String... keys) throws IOException {
    List<String> all =
        new ArrayList<>(
            List.of("spring.datasource.url=" + url, "spring.main.web-application-type=none"));
    all.addAll(List.of(keys));
    BootReplica replica = new BootReplica(jar, directory, all);
    replicas.add(replica);
    return replica;
  }

  /** Returns the leaderships of all replicas in the order of their beginnings. */
  List<Reign> reigns() {
    List<Reign> reigns = new ArrayList<>();
    for (BootReplica replica : replicas) {
      Map<String, Reign> lasting = new HashMap<>();
      for (MatchResult change : CHANGE.matcher(replica.output()).results().toList()) {
        String name = change.group(2);
        long token = Long.parseLong(change.group(3));
        long time = Long.parseLong(change.group(4));
        if (change.group(1).equals("LEADS")) {
          lasting.put(name, new Reign(replica, name, token, time, Long.MAX_VALUE));
        } else {
          reigns.add(new Reign(replica, name, token, lasting.remove(name).from(), time));
        }
      }
      reigns.addAll(lasting.values());
    }
    reigns.sort(Comparator.comparingLong(Reign::from));
    return reigns;
  }

  /** Waits until this many names have a leader that began after the time, and returns the last. */
  Reign awaitLeaders(int names, long since) {
    replicas
        .get(0)
        .await(
            () ->
                reigns().stream()
                        .filter(reign -> reign.lasts() && reign.from() > since)
                        .map(Reign::name)
                        .distinct()
                        .count()
                    == names);
    List<Reign> reigns = reigns();
    return reigns.get(reigns.size() - 1);
  }

  void assertOneLeaderAndRisingTokens() {
    Map<String, Reign> latest = new HashMap<>();
    for (Reign reign : reigns()) {
      Reign before = latest.put(reign.name(), reign);
      if (before != null) {
        assertThat(reign.from()).as("%s after %s", reign, before).isGreaterThan(before.until());
        assertThat(reign.token()).as("%s after %s", reign, before).isGreaterThan(before.token());
      }
    }
  }

  void assertAllConnectionsRun(String sql) {
    replicas.forEach(replica -> replica.type("each " + sql));
    for (BootReplica replica : replicas) {
      replica.awaitOutput("WORKING CONNECTIONS ");
      assertThat(replica.output()).contains("WORKING CONNECTIONS 10");
    }
  }

  @Override
  public void close() {
    replicas.forEach(BootReplica::close);
  }
}
