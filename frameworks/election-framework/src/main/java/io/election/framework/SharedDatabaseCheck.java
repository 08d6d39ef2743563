package io.election.framework;

import io.election.framework.internal.DatabaseUrl;
import io.election.member.keys.StartRefusedException;
import java.lang.reflect.Method;
import javax.sql.DataSource;

/**
 * Refuses a database in memory. Spring Boot and application servers supply one when nothing is
 * configured. Each replica would have its own, and would lead.
 */
final class SharedDatabaseCheck {

  private SharedDatabaseCheck() {}

  /**
   * Takes one connection, unless the data source names another database.
   *
   * @throws StartRefusedException if no other process can reach this database
   */
  static void require(DataSource database) {
    if (namesAnotherDatabase(database)) {
      return;
    }
    String url = DatabaseUrl.of(database);
    if (url.startsWith("jdbc:h2:mem:")) {
      throw new StartRefusedException(
          "the DataSource is an H2 database in this process's memory, so every replica would lead; connect to a database that the replicas share, or write election.engine=jdbc to run a single replica");
    }
  }

  /** A login to an unreachable server would hold up the start. */
  private static boolean namesAnotherDatabase(DataSource database) {
    for (Method getter : database.getClass().getMethods()) {
      if (getter.getName().matches("get(JdbcUrl|Url|TargetDataSource)")
          && getter.getParameterCount() == 0) {
        try {
          Object value = getter.invoke(database);
          return value instanceof DataSource target
              ? namesAnotherDatabase(target)
              : value instanceof String url && url.matches("jdbc:(postgresql|mysql|mariadb):.*");
        } catch (ReflectiveOperationException hidden) {
          return false;
        }
      }
    }
    return false;
  }
}
