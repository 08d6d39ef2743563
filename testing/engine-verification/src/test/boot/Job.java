package org.acme;

import io.election.api.Election;
import io.election.api.LeaderOnly;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Profile;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Writes through a fence before and after its work, and prints each step with its time and token.
 */
@Component
@Profile("!web")
public class Job {

  private final Election election;
  private final Optional<DataSource> database;
  private final long millis;

  Job(Election election, Optional<DataSource> database, @Value("${job.millis:200}") long millis) {
    this.election = election;
    this.database = database;
    this.millis = millis;
  }

  @Scheduled(fixedDelay = 200)
  @LeaderOnly
  public void work() throws InterruptedException, SQLException {
    long token = election.leadership().map(leadership -> leadership.term()).orElse(0L);
    if (token > 0 && write(token)) {
      print("began", token);
      Thread.sleep(millis);
      print(write(token) ? "written" : "refused", token);
    }
  }

  private boolean write(long token) throws SQLException {
    if (database.isEmpty()) {
      return true;
    }
    try (Connection connection = database.get().getConnection();
        PreparedStatement fence =
            connection.prepareStatement("update fence set token = ? where token <= ?")) {
      fence.setLong(1, token);
      fence.setLong(2, token);
      return fence.executeUpdate() == 1;
    }
  }

  private static void print(String step, long token) {
    System.out.println("JOB " + step + " " + System.currentTimeMillis() + " " + token);
  }
}
