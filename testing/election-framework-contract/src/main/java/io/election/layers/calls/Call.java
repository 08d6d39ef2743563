package io.election.layers.calls;

import io.election.api.LeaderCall;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The work of one call or run, and what has happened to it. Safe for use by any thread. */
public final class Call {

  /** The time of an event that has not happened. All others are from {@link System#nanoTime}. */
  static final long NEVER = Long.MAX_VALUE;

  /** The next run of each annotated job, by the job's id. Such a method has no parameter. */
  static final Map<String, Call> REQUESTED = new ConcurrentHashMap<>();

  /** The call that the calling thread is asking for. */
  static final ThreadLocal<Call> ASKED = new ThreadLocal<>();

  private static final AtomicInteger IDS = new AtomicInteger();

  /** Says when the work writes back the counter that it has read at its beginning. */
  enum Effect {
    AT_END,
    AT_ONCE,
    NONE
  }

  enum Role {
    OUTER,
    SUBJECT,
    SIBLING,
    CONTINUATION,
    RIVAL,
    FIRING,
    CROWD,
    /** The second attempt of a run. */
    RETRY,
    /** It commits between a transaction's first read and its call. */
    EARLIER,
    /** It asks with a wait of zero, as soon as the callers have their results. */
    NEXT,
    /** It asks for the name when all other work has ended. */
    PROBE
  }

  /** Stands for the answer {@code false} of {@code runExclusively}. */
  static final class Busy extends RuntimeException {}

  /** The work of a subject throws this. */
  static final class Failure extends RuntimeException {}

  final int id = IDS.incrementAndGet();
  final Role role;
  final String name;
  final boolean isElsewhere;

  /** The call whose hold this one has to share; itself, unless it is an inner call. */
  final Call holder;

  /** The work lasts until this completes, and fails if this does. */
  final CompletableFuture<Void> gate = new CompletableFuture<>();

  final CompletableFuture<LeaderCall> begun = new CompletableFuture<>();
  final CompletableFuture<Void> ended = new CompletableFuture<>();
  final CompletableFuture<Void> toldToStop = new CompletableFuture<>();

  /** Completes when the caller hears a result or a failure. A run has no caller. */
  final CompletableFuture<Void> answered = new CompletableFuture<>();

  /** Runs on the thread of blocking work. */
  volatile Runnable body = () -> {};

  /** The id of the job, if this is a run. */
  volatile @Nullable String job;

  volatile Effect effect = Effect.AT_END;

  /** Whether the hold has to last until the end of its caller's transaction. */
  volatile boolean isInTransaction;

  /** Whether a transaction's thread has asked for it, and has not passed it to an executor. */
  volatile boolean isAskedInTransaction;

  volatile boolean sawCaller;
  volatile long askedAt = NEVER;
  volatile long beganAt = NEVER;
  volatile long endedAt = NEVER;
  volatile long answeredAt = NEVER;
  volatile @Nullable Throwable heard;

  private final Ledger ledger;
  private final int counter;
  private volatile int read;

  Call(
      Role role,
      String name,
      boolean isElsewhere,
      @Nullable Call outer,
      Ledger ledger,
      int counter) {
    this.ledger = ledger;
    this.counter = counter;
    this.role = role;
    this.name = name;
    this.isElsewhere = isElsewhere;
    this.holder = outer == null ? this : outer;
  }

  /** Returns the work for the run of an annotated job that the calling thread is in. */
  public static Call ofThisRun() {
    String job = LeaderCall.current().job().orElseThrow();
    return Objects.requireNonNull(REQUESTED.remove(job), "nobody has asked for this run");
  }

  /** Does the work on the calling thread. It notes an interrupt, and goes on. */
  public void block() {
    LeaderCall call = begin();
    try {
      body.run();
      while (!gate.isDone()) {
        awaitGate();
      }
      if (gate.isCompletedExceptionally()) {
        throw new Failure();
      }
    } finally {
      end(call);
    }
  }

  private void awaitGate() {
    try {
      gate.get();
    } catch (InterruptedException interrupted) {
      toldToStop.complete(null);
    } catch (ExecutionException failed) {
      // The caller looks at the gate.
    }
  }

  /** Begins work that needs no thread. It notes a cancellation of the result, and goes on. */
  @SuppressWarnings("FutureReturnValueIgnored") // The actions do not fail.
  public CompletableFuture<Void> start() {
    LeaderCall call = begin();
    CompletableFuture<Void> result = new CompletableFuture<>();
    result.whenComplete(
        (value, failure) -> {
          if (result.isCancelled()) {
            toldToStop.complete(null);
          }
        });
    gate.whenComplete(
        (value, failure) -> {
          end(call);
          if (failure == null) {
            result.complete(null);
          } else {
            result.completeExceptionally(new Failure());
          }
        });
    return result;
  }

  private LeaderCall begin() {
    LeaderCall call = LeaderCall.current();
    beganAt = System.nanoTime();
    sawCaller = equals(ASKED.get());
    read = ledger.read(counter);
    if (effect == Effect.AT_ONCE) {
      ledger.write(counter, read + 1, id);
    }
    begun.complete(call);
    return call;
  }

  /** The question must not hide an earlier answer to another thread. */
  private void end(LeaderCall call) {
    call.mayWork();
    if (effect == Effect.AT_END) {
      ledger.write(counter, read + 1, id);
    }
    endedAt = System.nanoTime();
    ended.complete(null);
  }

  void answer(@Nullable Throwable failure) {
    heard = failure instanceof CompletionException ? failure.getCause() : failure;
    answeredAt = System.nanoTime();
    answered.complete(null);
  }

  boolean hasBegun() {
    return begun.isDone();
  }

  boolean isDecided() {
    return hasBegun() || answered.isDone();
  }

  boolean isInner() {
    return !holder.equals(this);
  }

  @Override
  public String toString() {
    return role + (job == null ? " call" : " run") + (isElsewhere ? " elsewhere" : "");
  }
}
