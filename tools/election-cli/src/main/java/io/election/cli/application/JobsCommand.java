package io.election.cli.application;

import io.election.api.json.JsonValue;
import io.election.cli.option.AccessOptions;
import io.election.cli.option.NodeAddresses;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import io.election.cli.output.Palette;
import io.election.cli.output.TerminalText;
import java.io.PrintWriter;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code election jobs}: the scheduled jobs of an application. */
@Command(
    name = "jobs",
    description = {
      "List, pause, resume or run the jobs of an application.",
      "",
      "Name any replica with --url. Examples:",
      "  election jobs --url http://127.0.0.1:8080",
      "  election jobs pause Billing#send --url http://127.0.0.1:8080"
    },
    footer = {"", "Exit codes: 0 done, 1 refused, 2 usage or unknown job, 5 no replica answered."})
public final class JobsCommand implements Callable<Integer> {

  private static final List<String> VERBS =
      List.of("list", "pause", "resume", "run", "abandon", "history", "forget");

  @Spec private CommandSpec spec;
  @Mixin private NodeAddresses addresses;
  @Mixin private AccessOptions login;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ACTION",
      description = {
        "list: show all jobs; the default.",
        "pause: begin no scheduled run until resume.",
        "resume: follow the schedule again.",
        "run: ask the leader for one run now.",
        "abandon: stop waiting for the current run.",
        "history: show its latest runs, misses and actions.",
        "forget: stop expecting a job that was removed."
      })
  private String verb = "list";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "JOB",
      description = "The job's id, or a unique end of it.")
  private @Nullable String name;

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean asJson;

  @Override
  public Integer call() {
    if (!VERBS.contains(verb)) {
      throw new ParameterException(
          spec.commandLine(),
          "unknown action " + verb + "; the actions are " + String.join(", ", VERBS));
    } else if (verb.equals("list") != (name == null)) {
      throw new ParameterException(
          spec.commandLine(),
          name == null
              ? "name the job to " + (verb.equals("history") ? "show" : verb)
              : "list takes no job");
    }
    List<URI> urls = addresses.toAsk();
    AskedReplica replica = AskedReplica.first(urls, login.access(urls));
    replica.warnOfProblems(spec.commandLine().getErr());
    JobListing jobs = new JobListing(replica);
    PrintWriter out = spec.commandLine().getOut();
    if (name != null && verb.equals("history")) {
      HistoryListing.read(replica, jobs.find(name).get("id").text())
          .print(out, spec.commandLine().getErr(), asJson);
    } else if (name != null) {
      out.println(replica.act(action(jobs.find(name)), asJson));
    } else if (asJson) {
      replica.list("jobs").forEach(job -> out.println(TerminalText.json(job)));
    } else {
      jobs.render(Palette.ofStandardOutput()).forEach(out::println);
    }
    out.flush();
    return ExitCode.DONE.number();
  }

  private JsonValue action(JsonValue job) {
    String id = job.get("id").text();
    if (!verb.equals("abandon")) {
      return JsonValue.object("action", verb, "name", id);
    } else if (job.get("running").isNull()) {
      throw new CommandFailure(ExitCode.ERROR, id + " has no known run to abandon");
    }
    // The id protects a run that begins in the meantime.
    return JsonValue.object("action", verb, "name", id, "run", job.get("running").get("id").text());
  }
}
