package io.election.framework.entities;

import io.election.api.Registration;
import io.election.tasks.internal.calls.CallNesting;
import io.election.tasks.internal.calls.GuardedCall;
import java.util.Map;
import java.util.WeakHashMap;
import org.hibernate.CacheMode;
import org.hibernate.engine.spi.SessionImplementor;

/**
 * Keeps a body from reading Hibernate's second-level cache and cached queries, which another
 * replica's write does not reach. The body's own writes still go into the cache.
 */
final class SecondLevelCache {

  /** The modes that the thread's sessions had before its outermost body. */
  private static final ThreadLocal<Map<SessionImplementor, CacheMode>> MODES = new ThreadLocal<>();

  private SecondLevelCache() {}

  /** Begins a body on this thread, and returns what restores the modes of its sessions. */
  static Registration beforeBody() {
    if (MODES.get() != null) {
      return () -> {};
    }
    Map<SessionImplementor, CacheMode> modes = new WeakHashMap<>();
    MODES.set(modes);
    return () -> {
      MODES.remove();
      modes.forEach(
          (session, mode) -> {
            if (session.isOpen() && session.getCacheMode() == withoutReads(mode)) {
              session.setCacheMode(mode);
            }
          });
    };
  }

  /** It is repeated at each load, because a find sets a mode of its own. */
  static void bypassUnderLock(SessionImplementor session) {
    var options = session.getFactory().getSessionFactoryOptions();
    CacheMode mode = session.getCacheMode();
    if (!mode.isGetEnabled()
        || !(options.isSecondLevelCacheEnabled() || options.isQueryCacheEnabled())) {
      return;
    }
    Map<SessionImplementor, CacheMode> modes = MODES.get();
    if (modes != null) {
      modes.putIfAbsent(session, mode);
    }
    // A job's run, or a body on another thread, has no caller whose session needs its mode back.
    if (modes != null || CallNesting.findInThisThread(GuardedCall::holdsName).isPresent()) {
      session.setCacheMode(withoutReads(mode));
    }
  }

  private static CacheMode withoutReads(CacheMode mode) {
    return mode.isPutEnabled() ? CacheMode.REFRESH : CacheMode.IGNORE;
  }
}
