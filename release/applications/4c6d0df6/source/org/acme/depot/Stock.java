package org.acme.depot;

import io.election.api.Fenced;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.WaitAtMost;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** Its name is a lock if {@code election.campaign} is {@code on-demand}. */
public class Stock {

  private final JdbcTemplate jdbc;

  public Stock(DataSource database) {
    jdbc = new JdbcTemplate(database);
  }

  @LeaderOnly(value = "stock", onFollower = LeaderOnly.OnFollower.THROW)
  @WaitAtMost("60s")
  @Fenced
  @Transactional
  public void sell(Runnable meanwhile) {
    jdbc.update("insert into sale values (?)", LeaderCall.current().token());
    meanwhile.run();
  }

  @LeaderOnly("stock")
  @WaitAtMost("0s")
  public void countOrSkip(Runnable work) {
    work.run();
  }

  @LeaderOnly(value = "stock", onFollower = LeaderOnly.OnFollower.THROW)
  @WaitAtMost("0s")
  public void countOrThrow(Runnable work) {
    work.run();
  }

  /** Returns the token of each sale. */
  public List<Long> sales() {
    return jdbc.queryForList("select token from sale order by token", Long.class);
  }
}
