package io.election.framework.fence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.api.lease.ApplicationResources;
import io.election.fixtures.servers.PgBouncer;
import io.election.fixtures.servers.PostgreSql;
import jakarta.transaction.TransactionManager;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.Optional;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Behind PgBouncer, two transactions may get the same session of the server (rule X7). */
@Tag("long")
class JtaProbeTest {

  @Test
  void onlyOneTransactionCountsAsOneSession() throws Exception {
    assumeTrue(PgBouncer.program().isPresent(), "PgBouncer is not installed here");
    try (PostgreSql server = PostgreSql.start(PostgreSql.programs().orElseThrow());
        PgBouncer bouncer = new PgBouncer(PgBouncer.program().orElseThrow(), server)) {
      String url = server.url("postgres").replace(":" + server.port(), ":" + bouncer.port());

      assertThat(joins((_, _, _) -> DriverManager.getConnection(url))).isFalse();

      try (Connection enlisted = DriverManager.getConnection(url)) {
        enlisted.setAutoCommit(false);
        Connection handle =
            proxy(
                Connection.class,
                (_, method, arguments) ->
                    method.getName().equals("close") ? null : method.invoke(enlisted, arguments));

        assertThat(joins((_, _, _) -> handle)).isTrue();
      }
    }
  }

  private static boolean joins(InvocationHandler dataSource) {
    ApplicationResources manager =
        new ApplicationResources() {
          @Override
          public <T> Optional<T> find(Class<T> type, Optional<String> name) {
            return Optional.of(type.cast(proxy(TransactionManager.class, (_, _, _) -> null)));
          }
        };
    return JtaProbe.of(manager, proxy(DataSource.class, dataSource)).orElseThrow().joins();
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(
            JtaProbeTest.class.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
