package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Elections;
import io.election.api.Fence;
import io.election.api.LeaderCall;
import io.election.api.NotLeaderException;
import java.sql.DriverManager;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class H2FenceTest extends FenceContract {

  @Override
  String newDatabase() throws Exception {
    return closedLater(DriverManager.getConnection("jdbc:h2:mem:" + Servers.newName()))
        .getMetaData()
        .getURL();
  }

  @Override
  String product() {
    return "h2";
  }

  @Test
  void laterRunOnceFencesTheEarlierOneAndNoElectionOfItsName() throws Exception {
    Elections elections = closedLater(JdbcElections.on(pool(url)).open());
    List<Fence> fences = new ArrayList<>();
    for (Instant due : List.of(Instant.now().minusSeconds(2), Instant.now())) {
      FutureTask<Fence> run = new FutureTask<>(() -> ada.raise(LeaderCall.current()));
      eventually(() -> elections.runOnce("billing", due, run));
      fences.add(run.get());
    }
    assertThatThrownBy(() -> fences.get(0).commit(uncommitted(url)))
        .isInstanceOf(NotLeaderException.class);
    fences.get(1).commit(uncommitted(url));
    ben.raise("billing", 1).commit(uncommitted(url));
  }

  @Test
  void exclusionNamesTheLockAlsoWhenTheDatabaseGivesUpFirst() throws Exception {
    FenceTable table =
        new FenceTable(pool(Pool.HIKARI, url + ";LOCK_TIMEOUT=1", 3, true), JdbcOptions.defaults());
    closedLater(table::close);
    ada.raise("job:billing", 1).check(uncommitted(url, "INSERT INTO entry VALUES (1)"));

    assertThatThrownBy(() -> table.exclude("job:billing", 1))
        .hasMessageContaining("has locked the fence");
  }
}
