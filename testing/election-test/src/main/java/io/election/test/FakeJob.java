package io.election.test;

import io.election.api.LeaderScheduler;
import io.election.api.LeaderScheduler.Builder;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps the description of a job, which an application's scheduler may check later. */
final class FakeJob implements Builder {

  final String id;

  private final Consumer<FakeJob> whenScheduled;
  private final List<Consumer<Builder>> steps = new ArrayList<>();
  private boolean hasSchedule;
  private @Nullable Runnable task;

  FakeJob(String id, Consumer<FakeJob> whenScheduled) {
    if (id == null || id.isBlank()) {
      throw new IllegalArgumentException("a job needs an id that is not blank");
    }
    this.id = id;
    this.whenScheduled = whenScheduled;
  }

  @Override
  public Builder cron(String expression) {
    return times(job -> job.cron(expression));
  }

  @Override
  public Builder cron(Supplier<String> expression, Duration refresh) {
    return times(job -> job.cron(expression, refresh));
  }

  @Override
  public Builder zone(ZoneId zone) {
    return step(job -> job.zone(zone));
  }

  @Override
  public Builder trigger(String description, Function<Instant, Optional<Instant>> next) {
    return times(job -> job.trigger(description, next));
  }

  @Override
  public Builder fixedRate(Duration period) {
    return times(job -> job.fixedRate(period));
  }

  @Override
  public Builder fixedDelay(Duration delay) {
    return times(job -> job.fixedDelay(delay));
  }

  @Override
  public Builder election(String name) {
    return step(job -> job.election(name));
  }

  @Override
  public Builder catchUp(Duration window) {
    return step(job -> job.catchUp(window));
  }

  @Override
  public Builder retries(int retries) {
    return step(job -> job.retries(retries));
  }

  @Override
  public Builder retryDelay(Duration delay) {
    return step(job -> job.retryDelay(delay));
  }

  @Override
  public Builder overlap() {
    return step(Builder::overlap);
  }

  @Override
  public Builder runOnLeadership() {
    return step(Builder::runOnLeadership);
  }

  private Builder times(Consumer<Builder> schedule) {
    if (hasSchedule) {
      throw refusal("it has two schedules; make a job for each");
    }
    hasSchedule = true;
    return step(schedule);
  }

  private Builder step(Consumer<Builder> step) {
    steps.add(step);
    return this;
  }

  @Override
  public void schedule(Runnable work) {
    task = Objects.requireNonNull(work, "task");
    if (!hasSchedule) {
      throw refusal("it has no schedule; call cron, trigger, fixedRate or fixedDelay");
    }
    whenScheduled.accept(this);
  }

  Runnable task() {
    return Objects.requireNonNull(task);
  }

  void scheduleIn(LeaderScheduler scheduler) {
    Builder job = scheduler.job(id);
    steps.forEach(step -> step.accept(job));
    job.schedule(task());
  }

  IllegalArgumentException refusal(String cause) {
    return new IllegalArgumentException("job '" + id + "' cannot be scheduled: " + cause);
  }
}
