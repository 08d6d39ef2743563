package org.acme;

import io.election.api.Leadership;
import io.election.client.LeasedElections;
import io.election.jdbc.JdbcElections;
import java.time.Duration;
import org.postgresql.ds.PGSimpleDataSource;

/** Wins an election on the PostgreSQL that its argument names, and returns from {@code main}. */
public final class OnJdbc {

  private OnJdbc() {}

  public static void main(String[] arguments) throws InterruptedException {
    PGSimpleDataSource database = new PGSimpleDataSource();
    database.setUrl(arguments[0]);
    try (LeasedElections elections =
        JdbcElections.on(database).ttl(Duration.ofSeconds(20)).open()) {
      Leadership leadership =
          elections.election("billing").awaitLeadership(Duration.ofMinutes(1)).orElseThrow();
      System.out.println("won with token " + leadership.term());
    }
  }
}
