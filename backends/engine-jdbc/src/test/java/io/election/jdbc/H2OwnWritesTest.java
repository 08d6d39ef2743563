package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.client.lease.LeaseRecords.WriteResults;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.h2.api.Trigger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client may release and acquire one name at the same time, and so lock its own row. */
@Timeout(120)
class H2OwnWritesTest extends DatabaseTestBase {
  private static final CompletableFuture<Boolean> LOCKED = new CompletableFuture<>();
  private static final CompletableFuture<Boolean> MAY_COMMIT = new CompletableFuture<>();

  /** Keeps the first update from committing. */
  public static final class SlowCommit implements Trigger {
    @Override
    public void fire(Connection connection, Object[] before, Object[] after) {
      if (LOCKED.complete(true)) {
        MAY_COMMIT.join();
      }
    }
  }

  @Test
  void rowThatAnOwnWriteLocksIsNoFailure() throws Exception {
    String url = "jdbc:h2:mem:" + Servers.newName() + ";DB_CLOSE_DELAY=-1";
    LeaseTable table = table(url);
    List<String> names = shards(2);
    table.writeAll(inserts(names));
    Servers.execute(
        url,
        "CREATE TRIGGER slow AFTER UPDATE ON election_lease FOR EACH ROW CALL '"
            + SlowCommit.class.getName()
            + "'");
    FutureTask<WriteResults> second =
        new FutureTask<>(() -> table.writeAll(writes(names.subList(0, 1), "bob", "1")));
    Future<Boolean> first = begin(() -> table.write(held(names.get(0), "ada"), "1"));
    try {
      LOCKED.join();
      assertThat(table.writeAll(writes(names, "bob", "1")))
          .isEqualTo(new WriteResults(Set.of(names.get(1)), Map.of()));
      Thread writer = new Thread(second);
      writer.start();
      eventually(() -> second.isDone() || awaitsOwnWrite(writer));
    } finally {
      MAY_COMMIT.complete(true);
    }

    assertThat(first.get()).isTrue();
    assertThat(second.get().written()).isEmpty();
    assertThat(second.get().failed()).isEmpty();
  }

  private static boolean awaitsOwnWrite(Thread writer) {
    return Stream.of(writer.getStackTrace())
        .anyMatch(frame -> frame.getMethodName().equals("awaitOthers"));
  }

  private static <T> Future<T> begin(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    new Thread(task).start();
    return task;
  }
}
