package io.election.engines;

import static io.election.engines.BillingReplica.JOBS;
import static java.util.Map.entry;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;

/**
 * The data that the application of 0.3.0 left in each engine; {@code release/stored} describes it.
 */
final class StoredJobs {

  static final String FENCED = "billing/org.acme.billing.Ledger#bill";
  static final String FAILING = "export/mail";

  /** The schedule of each job by its id, both as 0.3.0 wrote them. */
  static final Map<String, String> SCHEDULES =
      Map.ofEntries(
          entry("billing/opening", "runOnce"),
          entry(JOBS + "archive", "fixed delay PT175200H"),
          entry(JOBS + "async", "cron */2 * * * * * UTC"),
          entry(JOBS + "cron", "cron */2 * * * * * UTC"),
          entry(JOBS + "frequent", "fixed delay PT0.4S"),
          entry(JOBS + "lambda/fixed rate PT2S", "fixed rate PT2S"),
          entry(JOBS + "once", "once after a start"),
          entry(JOBS + "rare", "fixed rate PT175200H"),
          entry(JOBS + "rate", "fixed rate PT2S"),
          entry(JOBS + "registered", "fixed delay PT2S"),
          entry(JOBS + "triggered", "custom trigger"),
          entry(JOBS + "twice", "cron 0/4 * * * * * UTC"),
          entry(JOBS + "twice/2", "cron 2/4 * * * * * UTC"),
          entry(FENCED, "fixed delay PT2S"),
          entry("billing/org.acme.billing.Region#sum/north", "fixed rate PT2S"),
          entry("billing/org.acme.billing.Region#sum/south", "fixed rate PT2S"),
          entry(FAILING, "cron */2 * * * * * UTC"));

  private StoredJobs() {}

  static String read(String file) throws IOException {
    return Files.readString(OutsideBuild.ROOT.resolve("release/stored/9a6932b7").resolve(file));
  }

  static void load(String dump, String url) throws IOException, SQLException {
    execute(read(dump), url);
  }

  static void execute(String script, String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      for (String sql : script.strip().split(";\n", -1)) {
        statement.execute(sql);
      }
    }
  }
}
