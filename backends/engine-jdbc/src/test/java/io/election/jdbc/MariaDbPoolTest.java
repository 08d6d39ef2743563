package io.election.jdbc;

import com.zaxxer.hikari.HikariDataSource;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.api.security.SimplePassword;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Pools of MariaDB, whose test server checks passwords. */
class MariaDbPoolTest extends PoolContract {

  @Override
  String newDatabase() throws Exception {
    return Servers.newDatabase(Servers.mariaDb(), "mariadb");
  }

  @Override
  String useSchema(String name) {
    return "USE " + name;
  }

  @Override
  void createLimitedUser(String name, int connections) throws SQLException {
    Servers.execute(
        url,
        "CREATE USER " + name + " WITH MAX_USER_CONNECTIONS " + connections,
        "GRANT SELECT, INSERT, UPDATE, CREATE ON * TO " + name);
  }

  @Override
  String becomeReadOnly() {
    return "SET SESSION TRANSACTION READ ONLY";
  }

  @ParameterizedTest
  @EnumSource(names = {"HIKARI", "AGROAL", "TOMCAT"})
  void spareLogsInWithTheRotatedPassword(Pool kind) throws Exception {
    String user = Servers.newName();
    Servers.execute(
        url, "CREATE USER " + user + " IDENTIFIED BY 'first'", "GRANT ALL ON *.* TO " + user);
    AtomicReference<String> password = new AtomicReference<>("first");
    String address = url.replace("user=root", "user=" + user);
    DataSource pool =
        kind == Pool.AGROAL ? agroal(address, password) : pool(kind, address, 1, true);
    logInAs(pool, user, "first");
    LeaseTable table = table(pool, HASTY);
    eventually(() -> renew(table));
    closedLater(borrow(pool, 1));

    Servers.execute(url, "ALTER USER " + user + " IDENTIFIED BY 'second'", "KILL USER " + user);
    eventually(() -> failure(() -> renew(table)).contains("Access denied"));
    password.set("second");
    logInAs(pool, user, "second");

    eventually(() -> renew(table));
  }

  private static void logInAs(DataSource pool, String user, String password) {
    if (pool instanceof HikariDataSource hikari) {
      hikari.setUsername(user);
      hikari.setPassword(password);
    } else if (pool instanceof org.apache.tomcat.jdbc.pool.DataSource tomcat) {
      tomcat.setPassword(password);
    }
  }

  /** Quarkus asks a credentials provider in this way. */
  private DataSource agroal(String address, AtomicReference<String> password) throws SQLException {
    SimplePassword current =
        new SimplePassword("") {
          private static final long serialVersionUID = 1L;

          @Override
          public Properties asProperties() {
            return new SimplePassword(password.get()).asProperties();
          }
        };
    return closedLater(
        AgroalDataSource.from(
            new AgroalDataSourceConfigurationSupplier()
                .connectionPoolConfiguration(
                    all ->
                        all.maxSize(1)
                            .validationTimeout(Duration.ofSeconds(1))
                            .connectionFactoryConfiguration(
                                one -> one.jdbcUrl(address).credential(current)))));
  }
}
