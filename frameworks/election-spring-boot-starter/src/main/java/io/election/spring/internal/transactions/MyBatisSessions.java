package io.election.spring.internal.transactions;

import org.mybatis.spring.SqlSessionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A session of MyBatis answers a repeated select from its cache until the transaction ends. Loaded
 * only where {@code mybatis-spring} is.
 */
public final class MyBatisSessions {

  private MyBatisSessions() {}

  /** Clears the cache of each session of the thread. Batched statements stay. */
  public static void clearCaches() {
    for (Object bound : TransactionSynchronizationManager.getResourceMap().values()) {
      if (bound instanceof SqlSessionHolder holder) {
        holder.getSqlSession().clearCache();
      }
    }
  }
}
