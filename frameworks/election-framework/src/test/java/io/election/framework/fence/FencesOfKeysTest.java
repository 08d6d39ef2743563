package io.election.framework.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Elections;
import io.election.api.Fence;
import io.election.api.LeaderCall;
import io.election.api.LockNames;
import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.FenceStore;
import io.election.api.internal.keys.KeyEncoding;
import io.election.api.lease.LeaseException;
import io.election.client.LeasedElections;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.RecordBackend;
import io.election.client.lease.internal.KeyRecords;
import io.election.fixtures.LogLines;
import io.election.framework.internal.FenceRows;
import io.election.tasks.internal.calls.GuardedCall;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** What the wrappers around the table of fences do with keys. */
class FencesOfKeysTest {

  private static final String KEY = LockNames.of("account", 1);
  private static final String PREFIX = KeyEncoding.prefixOf("account");

  private final RefusingTable table = new RefusingTable();

  @Test
  void sweepReachesTheSharedRows() throws LeaseException {
    FenceStore shared = new FencesOfTests(table, () -> false);
    shared.delete(shared.tokensOfKeys(PREFIX, 100));
    assertThat(table.rows).isEmpty();
  }

  @Test
  void sweepOfAnApplicationThatElectsAloneReachesNoRow() throws LeaseException {
    FenceStore separate = new SeparateFences(table, FenceRows.DEV);
    assertThat(separate.tokensOfKeys(PREFIX, 100)).isEmpty();
    separate.delete(Map.copyOf(table.rows));
    assertThat(table.rows).containsOnlyKeys(KEY);
  }

  @Test
  void refusalsOfKeysCauseNoWarningAboutAnotherEngine() {
    RefusedHolders holders = new RefusedHolders(System::nanoTime);
    try (LogLines log = LogLines.open();
        LeasedElections elections =
            LeasedElections.using((clock, ttl) -> new RecordBackend(new Records(), clock)).open()) {
      refuseTwice(elections, holders, KEY);
      assertThat(log.told()).noneMatch(line -> line.contains("keeps refusing"));

      refuseTwice(elections, holders, "stock");
      assertThat(log.told()).anyMatch(line -> line.contains("stock keeps refusing"));
    }
  }

  private void refuseTwice(Elections elections, RefusedHolders holders, String name) {
    for (int time = 0; time < 2; time++) {
      assertThatThrownBy(
              () ->
                  elections.callExclusively(
                      name, () -> holders.raise(table, name, (GuardedCall) LeaderCall.current())))
          .hasMessage("a successor has begun");
    }
  }

  private static final class RefusingTable implements FenceStore {
    final Map<String, Long> rows = new HashMap<>(Map.of(KEY, 100L));

    @Override
    public Optional<String> refusal() {
      return Optional.empty();
    }

    @Override
    public Fence raise(String name, long token, BooleanSupplier mayWait) {
      throw new NotLeaderException("a successor has begun", null, Reason.LEASE_LOST);
    }

    @Override
    public void exclude(String name, long token) {}

    @Override
    public Map<String, Long> tokensOfKeys(String prefix, int most) {
      return Map.copyOf(rows);
    }

    @Override
    public void delete(Map<String, Long> seen) {
      seen.forEach(rows::remove);
    }

    @Override
    public void close() {}
  }

  @KeyRecords.Private
  private static final class Records implements LeaseRecords {
    private final Map<String, Stored> records = new HashMap<>();

    @Override
    public synchronized Map<String, Stored> read(Collection<String> names) {
      return Map.copyOf(records);
    }

    @Override
    public synchronized boolean write(LeaseRecord record, String version) {
      Stored stored = records.get(record.name());
      if (!version.equals(stored == null ? NO_VERSION : stored.version())) {
        return false;
      }
      records.put(record.name(), new Stored(record, version + "+"));
      return true;
    }

    @Override
    public String description() {
      return "memory";
    }

    @Override
    public void close() {}
  }
}
