package io.election.test;

import io.election.api.LeaderScheduler;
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
final class FakeJob implements LeaderScheduler.Builder {

  final String id;

  private final Consumer<FakeJob> whenScheduled;
  private final List<Consumer<LeaderScheduler.Builder>> steps = new ArrayList<>();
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
  public LeaderScheduler.Builder cron(String expression) {
    return times(job -> job.cron(expression));
  }

  @Override
  public LeaderScheduler.Builder cron(Supplier<String> expression, Duration refresh) {
    return times(job -> job.cron(expression, refresh));
  }

  @Override
  public LeaderScheduler.Builder zone(ZoneId zone) {
    return step(job -> job.zone(zone));
  }

  @Override
  public LeaderScheduler.Builder trigger(
      String description, Function<Instant, Optional<Instant>> next) {
    return times(job -> job.trigger(description, next));
  }

  @Override
  public LeaderScheduler.Builder fixedRate(Duration period) {
    return times(job -> job.fixedRate(period));
  }

  @Override
  public LeaderScheduler.Builder fixedDelay(Duration delay) {
    return times(job -> job.fixedDelay(delay));
  }

  @Override
  public LeaderScheduler.Builder election(String name) {
    return step(job -> job.election(name));
  }

  @Override
  public LeaderScheduler.Builder catchUp(Duration window) {
    return step(job -> job.catchUp(window));
  }

  @Override
  public LeaderScheduler.Builder retries(int retries) {
    return step(job -> job.retries(retries));
  }

  @Override
  public LeaderScheduler.Builder retryDelay(Duration delay) {
    return step(job -> job.retryDelay(delay));
  }

  @Override
  public LeaderScheduler.Builder timeout(Duration limit) {
    return step(job -> job.timeout(limit));
  }

  @Override
  public LeaderScheduler.Builder overlap() {
    return step(LeaderScheduler.Builder::overlap);
  }

  @Override
  public LeaderScheduler.Builder runOnLeadership() {
    return step(LeaderScheduler.Builder::runOnLeadership);
  }

  private LeaderScheduler.Builder times(Consumer<LeaderScheduler.Builder> schedule) {
    if (hasSchedule) {
      throw refusal("it has two schedules; make a job for each");
    }
    hasSchedule = true;
    return step(schedule);
  }

  private LeaderScheduler.Builder step(Consumer<LeaderScheduler.Builder> step) {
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
    LeaderScheduler.Builder job = scheduler.job(id);
    steps.forEach(step -> step.accept(job));
    job.schedule(task());
  }

  IllegalArgumentException refusal(String cause) {
    return new IllegalArgumentException("job '" + id + "' cannot be scheduled: " + cause);
  }
}
