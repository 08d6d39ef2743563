package io.election.client.internal.elections;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.named.Client;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.LeaseSession;
import io.election.client.lease.RecordBackend;
import io.election.fixtures.LogLines;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The keeper's turns, in virtual time. */
class BackendKeeperTest {

  private static final Duration TTL = Duration.ofSeconds(1);

  private final List<String> warnings = new ArrayList<>();
  private final LeaseSession session = new LeaseSession(new Owner("ada", "", "1"), TTL, 0.05);
  private long nowNanos;
  private int requests;
  private boolean isCauseChanging = true;
  private boolean isAnswering;

  private final class RefusingServer implements LeaseRecords {
    @Override
    public Map<String, Stored> read(Collection<String> names) throws LeaseException {
      if (isAnswering) {
        return Map.of();
      }
      requests++;
      throw new LeaseException(isCauseChanging ? "request " + requests : "disk full", null);
    }

    @Override
    public boolean write(LeaseRecord record, String version) {
      return isAnswering;
    }

    @Override
    public String description() {
      return "refusing";
    }

    @Override
    public void close() {}
  }

  private void run(BackendKeeper keeper, Duration time) {
    long end = nowNanos + time.toNanos();
    while (nowNanos < end) {
      nowNanos = Math.max(nowNanos + 1, keeper.turn());
    }
  }

  private BackendKeeper keeper() {
    BackendKeeper keeper =
        new BackendKeeper(
            session,
            new Client("ada", ""),
            TTL,
            () -> nowNanos,
            new RecordBackend(new RefusingServer(), () -> nowNanos),
            Runnable::run);
    keeper.onTrouble(warnings::add);
    return keeper;
  }

  /** The end of a trouble shows in that its cause is reported again. */
  @Test
  void troubleEndsOnlyWithAnAnswer() {
    isCauseChanging = false;
    BackendKeeper keeper = keeper();
    session.want("billing");
    run(keeper, TTL);

    session.leave("billing", nowNanos);
    keeper.turn();
    session.want("billing");
    run(keeper, TTL);
    assertThat(warnings).containsExactly("disk full; retrying");

    isAnswering = true;
    run(keeper, TTL.multipliedBy(3));
    isAnswering = false;
    run(keeper, TTL);
    assertThat(warnings).filteredOn("disk full; retrying"::equals).hasSize(2);
  }

  @Test
  void oneCauseWarnsOnceForAllNames() {
    BackendKeeper keeper = keeper();
    try (LogLines log = LogLines.open()) {
      keeper.hasTrouble("election billing: refused");
      keeper.hasTrouble("election mail: refused");
      keeper.hasTrouble("refused");
      keeper.hasTrouble("denied");

      assertThat(log.told())
          .filteredOn(line -> line.startsWith("WARNING"))
          .containsExactly(
              "WARNING client ada: election billing: refused; retrying",
              "WARNING client ada: denied; retrying");
    }
  }

  @Test
  void causeThatKeepsChangingDoesNotFloodTheLog() {
    BackendKeeper keeper = keeper();
    session.want("billing");

    run(keeper, Duration.ofMinutes(2));

    assertThat(requests).isGreaterThan(100);
    assertThat(warnings).hasSizeBetween(10, 15).startsWith("request 1; retrying");
    assertThat(keeper.trouble().orElseThrow())
        .isIn("request " + (requests - 1), "request " + requests);

    isCauseChanging = false;
    run(keeper, Duration.ofSeconds(35));
    assertThat(warnings).endsWith("disk full; retrying");
  }
}
