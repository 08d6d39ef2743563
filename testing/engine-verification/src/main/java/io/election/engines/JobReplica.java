package io.election.engines;

import io.election.engines.JobJournal.Run;
import io.election.fixtures.servers.LoggedProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One process of the {@link JobApplications}, and the runs that it has printed. */
public final class JobReplica extends LoggedProcess {

  private static final Pattern BEGINNING =
      Pattern.compile("BEGAN (\\d+) (\\d+) (\\d+) (\\d+) (\\d+)\n");
  private static final Pattern END = Pattern.compile("(ENDED|INTERRUPTED) (\\d+) (\\d+)\n");

  /** All processes on Linux share the monotonic clock, even if their wall clocks are skewed. */
  private static final long MONOTONIC_ZERO =
      System.currentTimeMillis() - System.nanoTime() / 1_000_000;

  private final List<Long> freezes = new ArrayList<>();
  private long exited = Long.MAX_VALUE;

  JobReplica(List<String> command, Path log) {
    super(command, log);
  }

  List<Run> runs() {
    String journal = output();
    Map<String, MatchResult> ends =
        END.matcher(journal).results().collect(Collectors.toMap(end -> end.group(2), end -> end));
    List<Run> runs = new ArrayList<>();
    for (MatchResult line : BEGINNING.matcher(journal).results().toList()) {
      MatchResult end = ends.get(line.group(1));
      long began = wallMillis(line.group(2));
      long until = end == null ? exited : wallMillis(end.group(3));
      runs.add(
          new Run(
              Long.parseLong(line.group(3)),
              Long.parseLong(line.group(4)),
              Long.parseLong(line.group(5)),
              began,
              until,
              end != null && end.group(1).equals("ENDED"),
              freezes.stream().anyMatch(freeze -> began <= freeze && freeze < until)));
    }
    return runs;
  }

  private static long wallMillis(String nanos) {
    return MONOTONIC_ZERO + Long.parseLong(nanos) / 1_000_000;
  }

  /** Returns when the process runs again. */
  public void freeze(Duration time) throws InterruptedException {
    signal("STOP");
    freezes.add(System.currentTimeMillis());
    Thread.sleep(time.toMillis());
    signal("CONT");
  }

  /** Returns at once. */
  public void exhaustPool(Duration time) {
    type(Long.toString(time.toMillis()));
  }

  @Override
  public void stop() {
    super.stop();
    exited = Math.min(exited, System.currentTimeMillis());
  }

  @Override
  public void kill() {
    super.kill();
    exited = Math.min(exited, System.currentTimeMillis());
  }
}
