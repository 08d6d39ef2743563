package io.election.member;

import static io.election.fixtures.Awaiting.LIMIT;
import static io.election.fixtures.Awaiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.client.ElectionClient;
import io.election.engine.Timings;
import io.election.fixtures.certificates.CertificateAuthority;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import io.election.storage.file.FileElectionStoreFactory;
import io.election.tasks.internal.work.Worker;
import io.election.transport.stream.StreamTransportFactory;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three processes with only our jars on their class path elect over TLS, through faults. */
class PlainMembersIT {

  private static final List<Integer> IDS = List.of(1, 2, 3);
  private static final List<String> ELECTIONS = List.of("cluster", "billing");

  /** One class of each jar, and the program. */
  private static final List<Class<?>> CLASS_PATH =
      List.of(
          Election.class,
          Worker.class,
          Timings.class,
          ElectionClient.class,
          FileElectionStoreFactory.class,
          StreamTransportFactory.class,
          ElectionNode.class,
          PlainMember.class);

  @TempDir private Path directory;

  private final List<Integer> ports = Ports.consecutive(IDS.size());
  private final Map<Integer, LoggedProcess> processes = new HashMap<>();

  /** A node had a valid lease at an instant between the two times. */
  private record Sample(int node, long token, long beforeNanos, long afterNanos) {}

  @AfterEach
  void killAll() {
    processes.values().forEach(LoggedProcess::close);
  }

  @Test
  void theyElectThroughFaultsAndLeaveNoThread() throws Exception {
    CertificateAuthority authority = new CertificateAuthority("members");
    authority.write(directory.resolve("ca.crt"));
    Files.writeString(directory.resolve("secret"), "0123456789abcdef");
    for (int id : IDS) {
      authority.issue("node-" + id).write(directory, "node-" + id);
    }
    for (int id : IDS) {
      start(id);
    }
    int first = awaitLeaders();

    kill(first);
    int second = awaitLeaders();
    assertThat(second).isNotEqualTo(first);

    // The leader stays, without a majority.
    int third = IDS.stream().filter(id -> id != first && id != second).findAny().orElseThrow();
    int logged = lines(second, "err").size();
    kill(third);
    long lostNanos = System.nanoTime();
    await(
        "the last node misses a majority",
        () ->
            lines(second, "err").stream()
                .skip(logged)
                .anyMatch(line -> line.contains("hears no majority")));
    assertThat(samples("cluster"))
        .allMatch(
            sample ->
                sample.beforeNanos() - lostNanos
                    < TimeUnit.MILLISECONDS.toNanos(PlainMember.TIMEOUT_MILLIS));

    start(first);
    start(third);
    awaitLeaders();
    for (int id : List.of(first, third)) {
      await(
          "node " + id + " has its record",
          () -> String.join("", lines(id, "err")).contains("this is start 2"));
    }

    // The leader hands over when it closes.
    int last = awaitLeaders();
    close(last);
    assertThat(awaitLeaders()).isNotEqualTo(last);
    for (int id : List.copyOf(processes.keySet())) {
      close(id);
    }
    ELECTIONS.forEach(election -> assertOneLeaderAtATime(samples(election)));
  }

  private static void assertOneLeaderAtATime(List<Sample> samples) {
    for (Sample one : samples) {
      assertThat(samples)
          .as("beside %s", one)
          .noneMatch(other -> other.token() == one.token() && other.node() != one.node())
          .noneMatch(
              other -> other.token() < one.token() && other.beforeNanos() > one.afterNanos());
    }
  }

  /** Waits until both elections have a leader from now on, and returns the cluster's. */
  private int awaitLeaders() {
    long now = System.nanoTime();
    for (String election : ELECTIONS) {
      await(
          election + " has a leader",
          () -> samples(election).stream().anyMatch(sample -> sample.beforeNanos() > now));
    }
    return samples("cluster").stream()
        .max(Comparator.comparingLong(Sample::token))
        .orElseThrow()
        .node();
  }

  private List<Sample> samples(String election) {
    List<Sample> samples = new ArrayList<>();
    for (int id : IDS) {
      for (String line : lines(id, "out")) {
        if (line.startsWith("leads " + election)) {
          long[] numbers =
              Stream.of(line.split(" ", -1)).skip(2).mapToLong(Long::parseLong).toArray();
          samples.add(new Sample(id, numbers[0], numbers[1], numbers[2]));
        }
      }
    }
    return samples;
  }

  /** Returns only whole lines. Every wait reads them, and so fails if a member has died. */
  private List<String> lines(int id, String stream) {
    processes.values().forEach(LoggedProcess::assertAlive);
    String text = LocalHost.read(output(id, stream));
    return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
  }

  private Path output(int id, String stream) {
    return directory.resolve("node-" + id + "." + stream);
  }

  private void start(int id) {
    String members =
        IDS.stream()
            .map(member -> member + "=127.0.0.1:" + ports.get(member - 1))
            .collect(Collectors.joining(","));
    String classPath =
        CLASS_PATH.stream()
            .map(type -> type.getProtectionDomain().getCodeSource().getLocation().toString())
            .map(location -> Path.of(URI.create(location)).toString())
            .collect(Collectors.joining(File.pathSeparator));
    List<String> command =
        LocalHost.java("-cp", classPath, PlainMember.class.getName(), String.valueOf(id), members);
    ProcessBuilder member = new ProcessBuilder(command).directory(directory.toFile());
    processes.put(id, new LoggedProcess(member, output(id, "out"), output(id, "err")));
  }

  private void kill(int id) {
    processes.remove(id).kill();
  }

  private void close(int id) throws IOException {
    LoggedProcess process = processes.get(id);
    process.closeInput();
    assertThat(process.exitCode(LIMIT)).as(process::report).isZero();
    processes.remove(id);
    assertThat(lines(id, "out")).last().isEqualTo("threads left: []");
  }
}
