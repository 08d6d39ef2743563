package io.election.framework.jobs;

import io.election.api.LeaderScheduler;
import io.election.api.internal.KeyedNames;
import io.election.api.named.ElectionName;
import io.election.member.keys.StartRefusedException;
import io.election.tasks.schedule.JobSchedule;
import io.election.tasks.schedule.JobSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checks the description of a job that is scheduled in code. */
final class CodeJobBuilder implements LeaderScheduler.Builder {

  private static final StackWalker CALLERS =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  private final String id;
  private final CodeScheduler scheduler;
  private @Nullable Function<ZoneId, JobSchedule> times;
  private boolean isCron;
  private @Nullable Duration refresh;
  private @Nullable ZoneId zone;
  private String election = "";
  private Duration catchUp = JobSpec.USUAL_CATCH_UP;
  private int retries;
  private @Nullable Duration retryDelay;
  private @Nullable Duration timeout;
  private boolean overlap;
  private boolean runOnLeadership;

  CodeJobBuilder(String id, CodeScheduler scheduler) {
    if (id == null || id.isBlank()) {
      throw new IllegalArgumentException("a job needs an id that is not blank");
    }
    this.id = id;
    this.scheduler = scheduler;
  }

  @Override
  public CodeJobBuilder cron(String expression) {
    isCron = true;
    return times(in -> parse(expression, in));
  }

  @Override
  public CodeJobBuilder cron(Supplier<String> expression, Duration refresh) {
    isCron = true;
    this.refresh = interval(refresh);
    return times(in -> parse(expression.get(), in));
  }

  private JobSchedule parse(@Nullable String expression, ZoneId in) {
    if (expression == null || expression.isBlank()) {
      throw refusal("its cron expression is empty");
    }
    return checked(
        "'" + expression + "' is no cron expression: ",
        () -> scheduler.host.cron(expression.strip(), in));
  }

  @Override
  public CodeJobBuilder zone(ZoneId zone) {
    this.zone = Objects.requireNonNull(zone, "zone");
    return this;
  }

  @Override
  public CodeJobBuilder trigger(String description, Function<Instant, Optional<Instant>> next) {
    JobSchedule schedule =
        new JobSchedule.Cron(
            "trigger " + description,
            after -> {
              Optional<Instant> due = next.apply(after);
              if (due.isPresent() && !due.get().truncatedTo(ChronoUnit.MILLIS).isAfter(after)) {
                throw refusal("its trigger returns " + due.get() + ", which is not after " + after);
              }
              return due;
            });
    // The usual mistake, a trigger that ignores its argument or returns it, shows at the second
    // time.
    Optional.ofNullable(schedule.after(Instant.now())).ifPresent(schedule::after);
    return times(in -> schedule);
  }

  @Override
  public CodeJobBuilder fixedRate(Duration period) {
    return times(in -> new JobSchedule.Interval(interval(period), false, Duration.ZERO));
  }

  @Override
  public CodeJobBuilder fixedDelay(Duration delay) {
    return times(in -> new JobSchedule.Interval(interval(delay), true, Duration.ZERO));
  }

  private Duration interval(Duration time) {
    if (time.compareTo(Duration.ofMillis(1)) < 0 || time.compareTo(JobDispatcher.LONGEST) > 0) {
      throw refusal("the interval " + time + " is not from 1 ms to 100 years");
    }
    return time;
  }

  private CodeJobBuilder times(Function<ZoneId, JobSchedule> schedule) {
    if (times != null) {
      throw refusal("it has two schedules; make a job for each");
    }
    times = schedule;
    return this;
  }

  @Override
  public CodeJobBuilder election(String name) {
    election =
        checked(
            "", () -> KeyedNames.requireNoKey(ElectionName.check(name), "the election of a job"));
    return this;
  }

  @Override
  public CodeJobBuilder catchUp(Duration window) {
    if (window.isNegative()) {
      throw refusal("catchUp = " + window + " is negative");
    }
    catchUp = window;
    return this;
  }

  @Override
  public CodeJobBuilder retries(int retries) {
    this.retries = checked("", () -> JobDeclaration.retries(retries));
    return this;
  }

  @Override
  public CodeJobBuilder retryDelay(Duration delay) {
    retryDelay = Objects.requireNonNull(delay, "delay");
    return this;
  }

  @Override
  public CodeJobBuilder timeout(Duration limit) {
    timeout = Objects.requireNonNull(limit, "limit");
    return this;
  }

  @Override
  public CodeJobBuilder overlap() {
    overlap = true;
    return this;
  }

  @Override
  public CodeJobBuilder runOnLeadership() {
    runOnLeadership = true;
    return this;
  }

  @Override
  public void schedule(Runnable task) {
    Objects.requireNonNull(task, "task");
    Function<ZoneId, JobSchedule> schedule = times;
    if (schedule == null) {
      throw refusal("it has no schedule; call cron, trigger, fixedRate or fixedDelay");
    } else if (zone != null && !isCron) {
      throw refusal("only a cron expression has a zone");
    }
    ZoneId in = Objects.requireNonNullElseGet(zone, ZoneId::systemDefault);
    Duration limit = timeout;
    JobSpec spec =
        new JobSpec(
            JobSpec.storableKey(id),
            election,
            id,
            "",
            schedule.apply(in),
            catchUp,
            retries,
            overlap,
            true,
            runOnLeadership,
            limit == null
                ? Duration.ZERO
                : checked("", () -> JobDeclaration.timeout(limit, overlap)));
    Duration delay = retryDelay;
    CodeJob job =
        new CodeJob(
            scheduler,
            spec,
            delay == null
                ? Duration.ZERO
                : checked("", () -> JobDeclaration.retryDelay(delay, retries)),
            scheduler.host.inContextOfCaller(task),
            // The task may be a library's wrapper.
            CALLERS.getCallerClass().getName(),
            refresh == null ? null : new CodeJob.Source(() -> schedule.apply(in), refresh));
    if (!checked("", () -> scheduler.add(id, job))) {
      throw refusal("its id is taken; cancel that job first, or choose another id");
    }
  }

  private <T> T checked(String context, Supplier<T> value) {
    try {
      return value.get();
    } catch (StartRefusedException refused) {
      throw refusal(refused.reason());
    } catch (IllegalArgumentException wrong) {
      throw refusal(context + wrong.getMessage());
    }
  }

  private IllegalArgumentException refusal(String cause) {
    return new IllegalArgumentException(
        "job '" + JobSpec.storableKey(id) + "' cannot be scheduled: " + cause);
  }
}
