package io.election.jdbc;

import static io.election.jdbc.DatabaseTestBase.inserts;
import static io.election.jdbc.DatabaseTestBase.shards;
import static io.election.jdbc.DatabaseTestBase.writes;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.lease.LeaseException;
import io.election.client.lease.LeaseRecords.Stored;
import io.election.client.lease.LeaseRecords.WriteResults;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** How the rows that fail are found, on a database that refuses some names. */
class BatchWriterTest implements BatchWriter.Rows {

  private final Set<String> refused = new HashSet<>();
  private int statements;
  private int lastAnswer = Integer.MAX_VALUE;

  @Override
  public Set<String> write(List<Stored> batch) throws SQLException, LeaseException {
    statements++;
    if (statements > lastAnswer) {
      throw new LeaseException("no answer", null);
    }
    List<String> names = Dialect.names(batch);
    if (names.stream().anyMatch(refused::contains)) {
      throw new SQLException("refused", "23514");
    }
    return Set.copyOf(names);
  }

  @Override
  public Map<String, Stored> read(List<String> names) {
    return Map.of();
  }

  /** Its clock advances by one with each statement. */
  private BatchWriter writer(long extraNanos) {
    return new BatchWriter(this, () -> statements, extraNanos);
  }

  @Test
  void rowThatFailedCostsOneStatementFromThenOnAndNoneOnceItSucceeds() throws Exception {
    BatchWriter writer = writer(100);
    refused.add("shards/7");
    assertThat(writer.writeAll(inserts(shards(1000))).written()).hasSize(999);

    statements = 0;
    assertThat(writer.writeAll(inserts(shards(1000))).failed()).containsOnlyKeys("shards/7");
    assertThat(statements).isEqualTo(2);

    refused.clear();
    assertThat(writer.writeAll(inserts(shards(1000))).written()).hasSize(1000);
    statements = 0;
    writer.writeAll(inserts(shards(1000)));
    assertThat(statements).isEqualTo(1);
  }

  @Test
  void manyRefusedRowsCostBoundedTimeAndStarveNoOther() throws Exception {
    BatchWriter writer = writer(12);
    refused.addAll(shards(100));
    List<String> names = new ArrayList<>(shards(100));
    names.add("the-last");
    boolean isWritten = false;

    for (int call = 0; call < 100 && !isWritten; call++) {
      statements = 0;
      WriteResults results = writer.writeAll(inserts(names));
      assertThat(statements).isLessThanOrEqualTo(1 + 12);
      assertThat(results.failed()).containsKeys(refused.toArray(String[]::new));
      isWritten = results.written().contains("the-last");
    }

    assertThat(isWritten).isTrue();
  }

  @Test
  void renewalsCountAlthoughTheInsertsAfterThemGetNoAnswer() throws Exception {
    List<Stored> both = new ArrayList<>(inserts(shards(1500)));
    both.addAll(writes(List.of("the-last"), "ada", "1"));
    lastAnswer = 1;

    WriteResults results = writer(100).writeAll(both);

    assertThat(results.written()).containsExactly("the-last");
    assertThat(results.failed()).hasSize(1500);
  }
}
