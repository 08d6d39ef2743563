package io.election.framework.internal;

import io.election.api.thread.DaemonThreads;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;

/** Asks a data source for its URL while the application starts. */
public final class DatabaseUrl {

  private DatabaseUrl() {}

  /** Takes one connection. Returns an empty text if there is none; the backend reports that. */
  public static String of(DataSource database) {
    if (!database.getClass().getName().startsWith("com.sun.gjc.")) {
      return ask(database);
    }
    // Payara never forgets a deployment whose own thread has borrowed, and keeps its class loader.
    return CompletableFuture.supplyAsync(
            () -> ask(database),
            work -> DaemonThreads.withoutInheritedValues("election-jdbc-url", work).start())
        .join();
  }

  private static String ask(DataSource database) {
    try (Connection connection = database.getConnection()) {
      return String.valueOf(connection.getMetaData().getURL());
    } catch (SQLException | RuntimeException away) {
      return "";
    }
  }
}
