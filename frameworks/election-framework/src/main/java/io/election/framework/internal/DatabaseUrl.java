package io.election.framework.internal;

import io.election.api.thread.DaemonThreads;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;

/** Asks a data source for its URL while the application starts. */
public final class DatabaseUrl {

  private DatabaseUrl() {}

  /** Takes one connection. Returns an empty text if there is none; the backend reports that. */
  public static String of(DataSource database) {
    if (!isOfPayara(database)) {
      return ask(database);
    }
    // Payara never forgets a deployment whose own thread has borrowed, and keeps its class loader.
    return CompletableFuture.supplyAsync(
            () -> ask(database),
            work -> DaemonThreads.withoutInheritedValues("election-jdbc-url", work).start())
        .join();
  }

  /** Returns the data source behind a wrapper, or the same one. It takes no connection. */
  public static Optional<DataSource> unwrapped(DataSource wrapper) {
    try {
      // Payara would borrow a connection, and unwrap that.
      return isOfPayara(wrapper)
          ? Optional.empty()
          : Optional.ofNullable(wrapper.unwrap(DataSource.class));
    } catch (SQLException | RuntimeException noWrapper) {
      return Optional.empty();
    }
  }

  private static boolean isOfPayara(DataSource database) {
    return database.getClass().getName().startsWith("com.sun.gjc.");
  }

  private static String ask(DataSource database) {
    try (Connection connection = database.getConnection()) {
      return String.valueOf(connection.getMetaData().getURL());
    } catch (SQLException | RuntimeException away) {
      return "";
    }
  }
}
