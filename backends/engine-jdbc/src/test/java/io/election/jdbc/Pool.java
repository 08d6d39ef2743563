package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThatCode;

import com.zaxxer.hikari.HikariDataSource;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionPoolConfiguration.ConnectionValidator;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.jspecify.annotations.Nullable;

/** The connection pools that applications use. */
enum Pool {
  HIKARI,
  AGROAL,
  TOMCAT,
  DBCP;

  /** A data source, and how to close it. */
  record Opened(DataSource source, Runnable closing) {}

  Opened open(String url, int size, boolean autoCommit) throws SQLException {
    return open(url, size, autoCommit, null);
  }

  Opened open(String url, int size, boolean autoCommit, @Nullable String initSql)
      throws SQLException {
    return switch (this) {
      case HIKARI -> {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(size);
        pool.setMinimumIdle(0);
        pool.setConnectionInitSql(initSql);
        pool.setAutoCommit(autoCommit);
        yield new Opened(pool, pool::close);
      }
      case AGROAL -> {
        AgroalDataSource pool =
            AgroalDataSource.from(
                new AgroalDataSourceConfigurationSupplier()
                    .connectionPoolConfiguration(
                        all ->
                            all.maxSize(size)
                                // The server may have started again.
                                .validateOnBorrow(true)
                                // Agroal 2.8 does not wake a thread that begins to wait just as a
                                // connection is returned. Each validation does.
                                .validationTimeout(Duration.ofSeconds(1))
                                .connectionValidator(ConnectionValidator.defaultValidator())
                                .connectionFactoryConfiguration(
                                    one ->
                                        one.jdbcUrl(url)
                                            .autoCommit(autoCommit)
                                            .initialSql(initSql == null ? "" : initSql))));
        yield new Opened(pool, pool::close);
      }
      case DBCP -> {
        BasicDataSource pool = new BasicDataSource();
        pool.setUrl(url);
        pool.setMaxTotal(size);
        pool.setMaxIdle(size);
        pool.setDefaultAutoCommit(autoCommit);
        pool.setConnectionInitSqls(Stream.ofNullable(initSql).toList());
        yield new Opened(pool, () -> assertThatCode(pool::close).doesNotThrowAnyException());
      }
      case TOMCAT -> {
        var pool = new org.apache.tomcat.jdbc.pool.DataSource();
        pool.setUrl(url);
        pool.setDriverClassName(DriverManager.getDriver(url).getClass().getName());
        pool.setInitialSize(0);
        pool.setMinIdle(0);
        pool.setInitSQL(initSql);
        pool.setMaxIdle(size);
        pool.setMaxActive(size);
        pool.setDefaultAutoCommit(autoCommit);
        yield new Opened(pool, pool::close);
      }
    };
  }
}
