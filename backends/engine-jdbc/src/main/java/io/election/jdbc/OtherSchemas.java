package io.election.jdbc;

import io.election.api.internal.KeyedNames;
import io.election.api.internal.LeaseHolders.Holder;
import io.election.api.lease.LeaseException;
import io.election.jdbc.TableSetup.Table;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a replica from beginning a second election while the lease table of another schema has a
 * live holder of the same name (rule G23). Safe for use by several threads.
 */
final class OtherSchemas {

  /** The floors, the sessions and the keys are no evidence of where an application elects. */
  private static final String OWN_ROWS = "election-";

  private static final String REMEDY =
      "; name the holder's schema in election.jdbc.schema on all replicas, or in JdbcOptions if"
          + " your code opens the table; only if the holder is a separate application, name this"
          + " replica's own schema instead";

  private final DatabaseThreads threads;
  private final ConcurrentMap<Table, Watch> watches = new ConcurrentHashMap<>();
  private volatile boolean hasFoundOwnName;

  /** A holder as it has been since that time, and whether it was seen to write. */
  private record Watch(Holder holder, long sinceNanos, boolean hasWritten) {}

  OtherSchemas(DatabaseThreads threads) {
    this.threads = threads;
  }

  /**
   * Checks the result of a read.
   *
   * @param others the lease tables that this replica may have missed
   * @param found those of the names that its own table has
   * @throws LeaseException until a holder in another table has written nothing for its ttl
   */
  void requireNoHolder(List<Table> others, Collection<String> names, Collection<String> found)
      throws LeaseException {
    if (others.isEmpty() || hasFoundOwnName) {
      return;
    }
    if (elections(found).findAny().isPresent()) {
      hasFoundOwnName = true;
      return;
    }
    for (Table other : others) {
      Watch before = watches.get(other);
      // While one name is in doubt, so are all others.
      List<String> asked =
          before == null ? elections(names).toList() : List.of(before.holder().name());
      Holder holder = TableHolders.in(threads, other, asked).stream().findFirst().orElse(null);
      if (holder == null) {
        watches.remove(other);
      } else {
        requireDead(other, holder, before, System.nanoTime());
      }
    }
  }

  private void requireDead(Table other, Holder holder, @Nullable Watch before, long nowNanos)
      throws LeaseException {
    Watch watch =
        before != null && before.holder().equals(holder)
            ? before
            : new Watch(holder, nowNanos, before != null);
    watches.put(other, watch);
    if (nowNanos - watch.sinceNanos() > holder.ttl().toNanos()) {
      return;
    }
    String where = " of " + holder.name() + " in " + other.shown() + ", which is in another schema";
    throw watch.hasWritten()
        ? LeaseException.permanent(
            "there is a live holder" + where + ", so two would lead" + REMEDY, null)
        : new LeaseException("this replica waits for a ttl on the holder" + where + REMEDY, null);
  }

  private static Stream<String> elections(Collection<String> names) {
    return names.stream().filter(name -> !name.startsWith(OWN_ROWS) && !KeyedNames.isKey(name));
  }
}
