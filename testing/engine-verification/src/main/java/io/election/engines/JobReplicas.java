package io.election.engines;

import io.election.fixtures.Awaiting;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The replicas of one of the {@link JobApplications}, with a PostgreSQL of their own. */
public final class JobReplicas implements AutoCloseable {

  private final Path logs;
  private final Server.Database database;
  private final List<JobReplica> replicas = new ArrayList<>();

  /** Starts the database. The replicas' logs replace the content of this directory. */
  public JobReplicas(Path logs) throws IOException {
    LocalHost.delete(Files.createDirectories(logs));
    this.logs = Files.createDirectories(logs);
    this.database = new Server.Database();
  }

  public Server.Database database() {
    return database;
  }

  /** Starts a replica with keys like {@code a=b}, and waits until it is ready. */
  public JobReplica start(Path jar, String... keys) {
    return launch(List.of(), jar, keys);
  }

  /** The same with a wall clock that is ahead. */
  JobReplica startAhead(int seconds, Path jar) {
    // The program faketime would stay the parent of the JVM, and pass no signal on.
    String library = LoggedProcess.run("faketime", "-m", "-f", "+0", "printenv", "LD_PRELOAD");
    return launch(
        List.of(
            "env",
            "LD_PRELOAD=" + library.strip(),
            "FAKETIME=+" + seconds,
            "FAKETIME_DONT_FAKE_MONOTONIC=1",
            "FAKETIME_FORCE_MONOTONIC_FIX=0"),
        jar);
  }

  private JobReplica launch(List<String> prefix, Path jar, String... keys) {
    List<String> command = new ArrayList<>(prefix);
    command.addAll(
        LocalHost.java(
            "-Xmx160m",
            "-Dspring.application.name=reports",
            "-Dspring.main.banner-mode=off",
            "-Dspring.datasource.url=" + database.primary().url("postgres"),
            "-Dspring.sql.init.mode=" + (replicas.isEmpty() ? "always" : "never")));
    Stream.of(keys).forEach(key -> command.add("-D" + key));
    command.addAll(List.of("-jar", jar.toString()));
    JobReplica replica =
        new JobReplica(command, logs.resolve("replica-" + replicas.size() + ".txt"));
    replicas.add(replica);
    replica.awaitOutput("READY");
    return replica;
  }

  /** Returns the replicas that are alive, the oldest first. */
  public List<JobReplica> alive() {
    return replicas.stream().filter(JobReplica::isAlive).toList();
  }

  public JobJournal journal() {
    return new JobJournal(replicas.stream().flatMap(replica -> replica.runs().stream()).toList());
  }

  /** Waits until a run begins for a firing that is still to come, and returns its replica. */
  public JobReplica awaitNextRun() {
    long now = System.currentTimeMillis();
    Predicate<JobReplica> hasBegun =
        replica -> replica.runs().stream().anyMatch(run -> run.began() > now && run.due() > now);
    Awaiting.await(
        "a run begins in " + logs,
        LoggedProcess.PATIENCE,
        () -> alive().stream().anyMatch(hasBegun));
    return alive().stream().filter(hasBegun).findFirst().orElseThrow();
  }

  @Override
  public void close() {
    replicas.forEach(JobReplica::close);
    database.close();
  }
}
