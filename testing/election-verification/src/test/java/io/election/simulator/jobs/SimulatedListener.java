package io.election.simulator.jobs;

import io.election.api.JobRunEvent;
import io.election.engine.loop.Container;
import io.election.tasks.internal.JobListeners;
import io.election.tasks.internal.JobPlatform;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;

/** The listener of one replica behind the product's queue, and its thread, which may be slow. */
final class SimulatedListener implements JobPlatform {

  final JobListeners queue;
  final List<JobRunEvent> heard = new ArrayList<>();

  /** The events that were sent to it, and that it has not handled. */
  final List<JobRunEvent> unheard = new ArrayList<>();

  private final JobWorld world;
  private final SimulatedProcess process;
  private boolean isAwake;

  SimulatedListener(JobWorld world, SimulatedProcess process) {
    this.world = world;
    this.process = process;
    queue = new JobListeners(this, () -> Container.NONE);
    queue.subscribe(this::hear, unheard::add);
  }

  private void hear(JobRunEvent event) {
    world.trace(() -> "a listener hears " + event);
    unheard.remove(event);
    heard.add(event);
    world.listeners.settle(event);
  }

  @Override
  public Runnable loop(String name, LongSupplier step) {
    return () -> {
      if (!isAwake) {
        isAwake = true;
        plan(step, world.listenerTime);
      }
    };
  }

  private void plan(LongSupplier step, long delay) {
    world.after(
        delay,
        () -> {
          if (world.now < process.frozenUntil) {
            plan(step, process.frozenUntil - world.now);
          } else if (!process.isDead && step.getAsLong() == 0) {
            plan(step, world.listenerTime);
          } else {
            isAwake = false;
          }
        });
  }

  @Override
  public long nanos() {
    return process.nanos();
  }

  @Override
  public Instant wall() {
    return process.wall();
  }

  @Override
  public <T> Future<T> call(Callable<T> work, Runnable whenDone) {
    throw new AssertionError("the listeners need no store");
  }

  @Override
  public void log(Level level, String text, Throwable cause) {
    process.log(level, text, cause);
  }
}
