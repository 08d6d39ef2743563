package io.election.jdbc;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Notes which threads use a data source, and which statements they prepare. */
final class Spy {

  private final DataSource source;
  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
  private final List<String> statements = new CopyOnWriteArrayList<>();
  private volatile @Nullable String version;
  private volatile Listener listener = sql -> {};

  /** Is called before a statement is prepared. */
  interface Listener {
    void prepares(String sql) throws Exception;
  }

  Spy(DataSource database) {
    this.source = watched(DataSource.class, database);
  }

  private <T> T watched(Class<T> type, T target) {
    return type.cast(
        Proxy.newProxyInstance(
            Spy.class.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              threads.add(Thread.currentThread());
              if (method.getName().equals("prepareStatement")) {
                statements.add(arguments[0].toString().toLowerCase(Locale.ROOT));
                listener.prepares(arguments[0].toString());
              }
              if (version != null && method.getName().equals("getDatabaseProductVersion")) {
                return version;
              }
              try {
                Object result = method.invoke(target, arguments);
                if (result instanceof DatabaseMetaData about) {
                  return watched(DatabaseMetaData.class, about);
                }
                return method.getName().equals("getConnection")
                    ? watched(Connection.class, (Connection) result)
                    : result;
              } catch (InvocationTargetException failure) {
                throw failure.getCause();
              }
            }));
  }

  DataSource source() {
    return source;
  }

  void greetWith(String serverVersion) {
    version = serverVersion;
  }

  void listen(Listener next) {
    listener = next;
  }

  Set<Thread> threads() {
    return threads;
  }

  int statements() {
    return statements.size();
  }

  /** Counts the reads and writes, and not the search for the table. */
  int statementsOnLeases() {
    return (int)
        statements.stream()
            .filter(sql -> sql.contains("election_lease") && !sql.contains("1 = 0"))
            .count();
  }
}
