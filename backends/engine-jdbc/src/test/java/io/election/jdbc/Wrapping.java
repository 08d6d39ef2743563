package io.election.jdbc;

import com.p6spy.engine.spy.P6DataSource;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import net.ttddyy.dsproxy.support.ProxyDataSourceBuilder;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/** The proxies that applications put around a pool. */
enum Wrapping {
  NONE,
  LAZY,
  TRANSACTION_AWARE,
  /** P6Spy and datasource-proxy, around Spring's two. */
  OBSERVED,
  /** Hides the pool, which then stands for any other one, such as an application server's. */
  OPAQUE;

  DataSource around(DataSource pool) {
    return switch (this) {
      case NONE -> pool;
      case LAZY -> new LazyConnectionDataSourceProxy(pool);
      case TRANSACTION_AWARE -> new TransactionAwareDataSourceProxy(LAZY.around(pool));
      case OBSERVED ->
          new P6DataSource(ProxyDataSourceBuilder.create(TRANSACTION_AWARE.around(pool)).build());
      case OPAQUE ->
          new AbstractDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
              return pool.getConnection();
            }

            @Override
            public Connection getConnection(String user, String password) throws SQLException {
              return pool.getConnection(user, password);
            }
          };
    };
  }
}
