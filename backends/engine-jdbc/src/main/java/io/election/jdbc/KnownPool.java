package io.election.jdbc;

import static io.election.jdbc.Reflection.call;
import static io.election.jdbc.Reflection.field;
import static io.election.jdbc.Reflection.get;
import static io.election.jdbc.Reflection.method;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import javax.sql.DataSource;
import javax.sql.XAConnection;
import org.jspecify.annotations.Nullable;

/**
 * A running pool whose own factory can open a connection that the pool does not count. Such a
 * connection has the pool's current password and its settings.
 *
 * @param renewal makes the pool replace each connection as soon as it is idle
 * @param limit returns the most connections that the pool lends; negative for no limit
 * @param schema that the pool sets in a new session, and does not commit
 * @param initSql that the pool runs in a new session, and may not commit
 * @param rollsBack whether the pool ends the transaction of a connection that is returned
 */
record KnownPool(
    Callable<HeldConnection> factory,
    Callable<?> renewal,
    Callable<?> limit,
    Optional<Object> schema,
    Optional<Object> initSql,
    boolean rollsBack) {

  private static final String POOL = "the connection pool";
  private static final int TOMCAT_RUN_INIT_SQL = 4;

  private static final Map<String, Adapter> ADAPTERS =
      Map.of(
          "com.zaxxer.hikari.HikariDataSource", KnownPool::hikari,
          "io.agroal.pool.DataSource", KnownPool::agroal,
          "org.apache.tomcat.jdbc.pool.DataSourceProxy", KnownPool::tomcat,
          "org.apache.commons.dbcp2.BasicDataSource", KnownPool::dbcp,
          "org.apache.tomcat.dbcp.dbcp2.BasicDataSource", KnownPool::dbcp);

  private interface Adapter {
    /** Returns null if the pool is closed, suspended or switched off. */
    @Nullable KnownPool of(Object source) throws ReflectiveOperationException;
  }

  /** Finds the pool behind any proxies. A version with other internals counts as unknown. */
  static Optional<KnownPool> behind(DataSource database) {
    for (Map.Entry<String, Adapter> adapter : ADAPTERS.entrySet()) {
      Optional<Object> source = Reflection.unwrap(database, adapter.getKey());
      if (source.isPresent()) {
        try {
          return Optional.ofNullable(adapter.getValue().of(source.get()));
        } catch (ReflectiveOperationException | RuntimeException | LinkageError unknown) {
          Reflection.report(
              unknown,
              adapter.getKey(),
              "it opens no spare connection, and keeps one of the pool's if that has four or more");
          return Optional.empty();
        }
      }
    }
    // The version of Tomcat's pool in early patches of Spring Boot 4.0 unwraps nothing.
    return get(database, "getTargetDataSource").orElse(null) instanceof DataSource target
        ? behind(target)
        : Optional.empty();
  }

  /** Logs in. It blocks, and the caller closes the result. */
  HeldConnection open() throws SQLException {
    try {
      return factory.call().outsidePool();
    } catch (Exception failure) {
      Reflection.report(
          failure, POOL, "it has no spare connection, and a full pool costs the lease");
      throw SqlFailures.ofDriver(failure);
    }
  }

  boolean lendsAtLeast(int connections) {
    try {
      return limit.call() instanceof Integer most && (most < 0 || most >= connections);
    } catch (Exception failure) {
      Reflection.report(failure, POOL, "it keeps no pooled connection after a refused login");
      return false;
    }
  }

  void replaceConnections() {
    try {
      renewal.call();
    } catch (Exception failure) {
      Reflection.report(failure, POOL, "the pool keeps its old connections after a fail-over");
    }
  }

  private static @Nullable KnownPool hikari(Object source) throws ReflectiveOperationException {
    Object pool = field(source, "pool");
    if (!field(pool, "poolState").equals(0)) {
      return null;
    }
    Method login = hikariLogin(pool);
    Object[] arguments = Collections.nCopies(login.getParameterCount(), false).toArray();
    return new KnownPool(
        () -> HeldConnection.of((Connection) login.invoke(pool, arguments)),
        () -> call(pool, "softEvictConnections"),
        () -> call(source, "getMaximumPoolSize"),
        get(source, "getSchema"),
        get(source, "getConnectionInitSql"),
        true);
  }

  /** Before HikariCP 6.2, it has no parameter. */
  private static Method hikariLogin(Object pool) throws NoSuchMethodException {
    try {
      return method(pool, "newConnection", 1);
    } catch (NoSuchMethodException _) {
      return method(pool, "newConnection", 0);
    }
  }

  private static @Nullable KnownPool agroal(Object source) throws ReflectiveOperationException {
    Object pool = field(source, "connectionPool");
    if (pool.getClass().getSimpleName().equals("Poolless")
        || ((ExecutorService) field(pool, "housekeepingExecutor")).isShutdown()) {
      return null;
    }
    Object factory = field(pool, "connectionFactory");
    Method login = method(factory, "createConnection", 0);
    Method flush = method(source, "flush", 1);
    return new KnownPool(
        () -> {
          XAConnection opened = (XAConnection) login.invoke(factory);
          return HeldConnection.of(opened::getConnection, opened::close);
        },
        () -> flush.invoke(source, flush.getParameterTypes()[0].getField("GRACEFUL").get(null)),
        () -> call(field(pool, "configuration"), "maxSize"),
        Optional.empty(),
        Optional.ofNullable(call(field(factory, "configuration"), "initialSql"))
            .filter(sql -> !sql.equals("")),
        false);
  }

  private static @Nullable KnownPool tomcat(Object source) throws ReflectiveOperationException {
    Object pool = field(source, "pool");
    if (call(pool, "isClosed").equals(true)) {
      return null;
    }
    Method create = method(pool, "create", 1);
    return new KnownPool(
        () -> {
          // The argument keeps the pool from counting it.
          Object opened = create.invoke(pool, false);
          return HeldConnection.of(
              () -> {
                call(opened, "connect");
                if (call(opened, "validate", TOMCAT_RUN_INIT_SQL).equals(false)) {
                  throw new SQLException("the pool's initial SQL failed");
                }
                return (Connection) call(opened, "getConnection");
              },
              () -> call(opened, "release"));
        },
        () -> call(pool, "purge"),
        () -> call(source, "getMaxActive"),
        Optional.empty(),
        get(source, "getInitSQL"),
        false);
  }

  private static KnownPool dbcp(Object source) throws ReflectiveOperationException {
    Object pool = field(source, "connectionPool");
    Object factory = call(pool, "getFactory");
    return new KnownPool(
        () -> {
          Object opened = call(factory, "makeObject");
          return HeldConnection.of(
              () -> {
                call(factory, "activateObject", opened);
                return (Connection) call(opened, "getObject");
              },
              () -> call(factory, "destroyObject", opened));
        },
        () -> call(pool, "clear"),
        () -> call(source, "getMaxTotal"),
        Optional.empty(),
        Optional.empty(),
        true);
  }
}
