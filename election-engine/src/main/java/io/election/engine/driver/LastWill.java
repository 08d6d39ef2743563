package io.election.engine.driver;

import io.election.api.LeaderTask;
import io.election.api.Leadership;
import io.election.engine.Heirs;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Says who may lead at once if this process dies: nobody in a leadership under which work began
 * that would outlive the process (rule H5). When such work has ended is not asked: if its
 * connection breaks, it may go on for as long as it knows the lease to last. Safe for use by any
 * thread.
 */
public final class LastWill {

  private final Function<@Nullable Heirs, ? extends CompletionStage<Void>> keeper;

  /** The last term under whose leadership such work began. */
  private long termOfWorkElsewhere;

  /** The last term whose heirs the keeper has forgotten for good. */
  private final AtomicLong termWithoutHeirs = new AtomicLong();

  private volatile boolean mayBeTold;

  /**
   * @param keeper keeps the latest outside of this process, null if there is none; completes when
   *     the one before will not be told to anybody
   */
  LastWill(Function<@Nullable Heirs, ? extends CompletionStage<Void>> keeper) {
    this.keeper = keeper;
  }

  /**
   * @param heirs null if nobody could lead, or this node leads no more
   */
  synchronized void name(@Nullable Heirs heirs) {
    if (heirs == null || heirs.token().term() > termOfWorkElsewhere) {
      keeper.apply(heirs);
    }
  }

  /**
   * Work is about to begin that would outlive this process.
   *
   * @param term the leadership under which it begins
   * @return completes when it may begin
   */
  public synchronized CompletionStage<Void> beginWorkElsewhere(long term) {
    termOfWorkElsewhere = Math.max(termOfWorkElsewhere, term);
    return keeper.apply(null).thenRun(() -> termWithoutHeirs.accumulateAndGet(term, Math::max));
  }

  /** Takes note that the keeper may really tell the heirs. */
  public void expectNotifications() {
    mayBeTold = true;
  }

  /** Whether the heirs could lead before a lease of this term is over. */
  public boolean mayEndLease(long term) {
    return mayBeTold && term > termWithoutHeirs.get();
  }

  /** The same task, which does not begin before this will lets it. */
  LeaderTask guard(LeaderTask task) {
    if (!task.outlivesThisProcess()) {
      return task;
    }
    return new LeaderTask() {
      @Override
      public void run(Leadership leadership) throws Exception {
        await(beginWorkElsewhere(leadership.term()));
        task.run(leadership);
      }

      @Override
      public boolean outlivesThisProcess() {
        return true;
      }
    };
  }

  private static void await(CompletionStage<Void> revoked) throws InterruptedException {
    try {
      revoked.toCompletableFuture().get();
    } catch (ExecutionException failed) {
      throw new IllegalStateException(failed.getCause());
    }
  }
}
