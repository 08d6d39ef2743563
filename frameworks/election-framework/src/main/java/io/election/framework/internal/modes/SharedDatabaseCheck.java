package io.election.framework.internal.modes;

import io.election.framework.internal.DatabaseUrl;
import io.election.member.keys.StartRefusedException;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.stream.Stream;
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

  /**
   * A login to an unreachable server would hold up the start. Some wrappers unwrap to themselves,
   * and have a getter for their target instead.
   */
  private static boolean namesAnotherDatabase(DataSource database) {
    Stream<Object> properties =
        Stream.of(database.getClass().getMethods())
            .filter(getter -> getter.getName().matches("get(JdbcUrl|Url|(Target)?DataSource)"))
            .filter(getter -> getter.getParameterCount() == 0)
            .flatMap(getter -> valueOf(getter, database).stream());
    return Stream.concat(properties, DatabaseUrl.unwrapped(database).stream())
        .filter(value -> !value.equals(database))
        .anyMatch(
            value ->
                value instanceof DataSource target
                    ? namesAnotherDatabase(target)
                    : value instanceof String url
                        && url.matches("jdbc:(postgresql|mysql|mariadb):.*"));
  }

  private static Optional<Object> valueOf(Method getter, DataSource database) {
    try {
      return Optional.ofNullable(getter.invoke(database));
    } catch (ReflectiveOperationException hidden) {
      return Optional.empty();
    }
  }
}
