package org.acme;

import static org.acme.Contexts.await;
import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.druid.pool.DruidDataSource;
import com.alibaba.druid.wall.WallConfig;
import com.alibaba.druid.wall.WallFilter;
import com.p6spy.engine.spy.P6DataSource;
import io.election.api.Election;
import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.api.LockKey;
import io.election.api.NotLeaderException;
import io.election.fixtures.servers.SqlServer;
import io.election.jdbc.JdbcFences;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.instrumentation.jdbc.datasource.JdbcTelemetry;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import net.ttddyy.dsproxy.support.ProxyDataSourceBuilder;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Jobs, locks and fences behind the wrappers of a data source. The key {@code wrappers} lists them
 * from the outermost one. With {@code managed=pool}, the transaction manager gets none of them.
 */
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
class WrappedDataSourceTest {

  private static final String ALL = "TELEMETRY,P6SPY,PROXY,AWARE,LAZY";
  private static final AtomicInteger DATABASES = new AtomicInteger();

  @AutoClose private static SqlServer postgreSql;

  @RegisterExtension final Contexts contexts = new Contexts();

  private JdbcTemplate direct;

  enum Wrapper {
    AWARE,
    LAZY,
    PROXY,
    P6SPY,
    TELEMETRY,
    ROUTING;

    DataSource around(DataSource inner) {
      return switch (this) {
        case AWARE -> new TransactionAwareDataSourceProxy(inner);
        case LAZY -> new LazyConnectionDataSourceProxy(inner);
        case PROXY -> ProxyDataSourceBuilder.create(inner).build();
        case P6SPY -> new P6DataSource(inner);
        case TELEMETRY -> JdbcTelemetry.create(OpenTelemetry.noop()).wrap(inner);
        case ROUTING -> {
          var routing =
              new AbstractRoutingDataSource() {
                @Override
                protected Object determineCurrentLookupKey() {
                  return "only";
                }
              };
          routing.setTargetDataSources(Map.of("only", inner));
          routing.afterPropertiesSet();
          yield routing;
        }
      };
    }
  }

  /** Holds the pool and each wrapper around it, which are no beans. */
  static class Layers implements AutoCloseable {
    private final DruidDataSource pool = new DruidDataSource();
    private final List<DataSource> all = new ArrayList<>(List.of(pool));

    Layers(
        @Value("${url}") String url,
        @Value("${wrappers:}") String[] wrappers,
        @Value("${wall:}") String wall) {
      pool.setUrl(url);
      pool.setTestWhileIdle(false);
      if (!wall.isEmpty()) {
        WallConfig rules = new WallConfig("META-INF/druid/wall/postgres");
        boolean isStrict = wall.equals("strict");
        rules.setFunctionCheck(isStrict);
        rules.setSelectUnionCheck(isStrict);
        rules.setStrictSyntaxCheck(isStrict);
        WallFilter filter = new WallFilter();
        filter.setConfig(rules);
        pool.setProxyFilters(List.of(filter));
      }
      for (String wrapper : List.of(wrappers).reversed()) {
        all.add(Wrapper.valueOf(wrapper).around(all.getLast()));
      }
    }

    @Override
    public void close() {
      pool.close();
    }
  }

  @EnableScheduling
  @EnableTransactionManagement
  static class Application {
    @Bean(destroyMethod = "")
    @Primary
    DataSource database(Layers layers) {
      return layers.all.getLast();
    }

    @Bean
    PlatformTransactionManager manager(
        Layers layers,
        @Value("${managed:all}") String managed,
        @Value("${jpa:false}") boolean jpa) {
      DataSource database = managed.equals("all") ? layers.all.getLast() : layers.pool;
      if (!jpa) {
        return new JdbcTransactionManager(database);
      }
      var entities = new LocalContainerEntityManagerFactoryBean();
      entities.setDataSource(database);
      entities.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      entities.setPackagesToScan("org.acme.none");
      entities.afterPropertiesSet();
      return new JpaTransactionManager(Objects.requireNonNull(entities.getObject()));
    }
  }

  static class UnfilteredLeases {
    @Bean
    DataSource leases(@Value("${url}") String url) {
      return new DriverManagerDataSource(url);
    }
  }

  record Leads(Election election) {}

  static class Shop {
    private final JdbcTemplate jdbc;

    Shop(@Qualifier("database") DataSource database) {
      jdbc = new JdbcTemplate(database);
    }

    @Scheduled(fixedRate = 3_600_000)
    @LeaderOnly
    @Fenced
    @Transactional
    void report() {
      jdbc.update("INSERT INTO entry VALUES (0)");
    }

    @Exclusive("orders")
    @Fenced
    @Transactional
    void sell(@LockKey int order, Runnable beforeCommit) {
      jdbc.update("INSERT INTO entry VALUES (?)", order);
      beforeCommit.run();
    }
  }

  @BeforeAll
  static void startServer() throws IOException {
    postgreSql = SqlServer.start(SqlServer.Kind.POSTGRESQL);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "wrappers=AWARE",
        "wrappers=LAZY",
        "wrappers=PROXY",
        "wrappers=P6SPY",
        "wrappers=TELEMETRY",
        "wrappers=" + ALL,
        "wrappers=AWARE,LAZY,TELEMETRY,P6SPY,PROXY",
        "wrappers=AWARE,P6SPY jpa=true",
        "wrappers=TELEMETRY,P6SPY,PROXY,AWARE managed=pool"
      })
  void jobRunsAndTheFenceHolds(String keys, CapturedOutput output) throws SQLException {
    var context = contexts.start(beans(), onPostgreSql(keys));

    checkJobAndFence(context);
    // Only these lend the connection of the transaction to plain JDBC code.
    if (keys.startsWith("wrappers=AWARE") || keys.endsWith("managed=pool")) {
      checkFenceCommitsNoTransactionOfSpring(context);
    }
    assertThat(logged(output, "had no transaction")).isEmpty();
    assertThat(logged(output, "cannot reach the internals")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"LAZY", "P6SPY", "AWARE,P6SPY"})
  void wrapperWhoseWritesMissTheTransactionIsRefused(String wrappers) {
    assertThat(contexts.refusal(beans(), onPostgreSql("managed=pool wrappers=" + wrappers)))
        .contains("no supported transaction manager serves its data source");
  }

  @Test
  void routingIsSeenBehindWrappers(CapturedOutput output) {
    contexts.start(beans(), onPostgreSql("wrappers=TELEMETRY,P6SPY,PROXY,LAZY,ROUTING"));

    assertThat(logged(output, "is an AbstractRoutingDataSource")).hasSize(1);
  }

  @Test
  void oldSnapshotIsSeenBehindWrappers() throws IOException {
    try (SqlServer mariaDb = SqlServer.start(SqlServer.Kind.MARIADB);
        var context = contexts.start(beans(), on(mariaDb.url(), "wrappers=" + ALL))) {
      checkJobAndFence(context);
      var jdbc = new JdbcTemplate(context.getBean(DataSource.class));
      Runnable sell = () -> context.getBean(Shop.class).sell(3, () -> {});

      inTransaction(context, sell);
      inTransaction(
          context,
          () -> {
            jdbc.execute("SELECT id FROM entry");
            assertThatIllegalStateException()
                .isThrownBy(sell::run)
                .withMessageContaining("has used the database before the lock");
          });
    }
  }

  @Test
  void filterOfDruidFailsTheStartAndItsRemediesWork() {
    String[] keys = onPostgreSql("wall=strict");
    // On a busy machine, a start may stop waiting for the answer.
    await("a start is refused", () -> isRefusedForTheFilter(keys));

    var apart =
        contexts.start(
            List.of(
                Contexts.Real.class,
                Layers.class,
                Application.class,
                UnfilteredLeases.class,
                Leads.class),
            onPostgreSql("wall=strict election.jdbc.datasource=leases"));
    await("it leads", apart.getBean(Election.class)::isLeader);
    checkJobAndFence(contexts.start(beans(), onPostgreSql("wall=relaxed")));
  }

  private boolean isRefusedForTheFilter(String[] keys) {
    try {
      contexts.start(List.of(Contexts.Real.class, Layers.class, Application.class), keys).close();
      return false;
    } catch (RuntimeException refused) {
      assertThat(refused).hasStackTraceContaining("cannot start: Druid's filter wall");
      return true;
    }
  }

  private void checkJobAndFence(ConfigurableApplicationContext context) {
    Shop shop = context.getBean(Shop.class);
    await("the job has committed", () -> entries().contains(0));

    shop.sell(1, () -> {});
    Runnable successorBegins =
        () -> direct.update("UPDATE election_fence SET token = token + 1 WHERE name LIKE '%=2'");
    assertThatThrownBy(() -> shop.sell(2, successorBegins)).isInstanceOf(NotLeaderException.class);

    assertThat(entries()).containsExactlyInAnyOrder(0, 1);
  }

  private void checkFenceCommitsNoTransactionOfSpring(ConfigurableApplicationContext context)
      throws SQLException {
    DataSource database = context.getBean(DataSource.class);
    try (JdbcFences fences = JdbcFences.on(database)) {
      var fence = fences.raise("own", 1);
      ThrowingCallable commit =
          () -> {
            try (Connection lent = database.getConnection()) {
              fence.commit(lent);
            }
          };
      inTransaction(
          context,
          () -> assertThatThrownBy(commit).hasMessageContaining("fence.commit is refused"));
    }
  }

  private static void inTransaction(ConfigurableApplicationContext context, Runnable work) {
    new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
        .executeWithoutResult(_ -> work.run());
  }

  private List<Integer> entries() {
    return direct.query("SELECT id FROM entry", (row, _) -> row.getInt(1));
  }

  private static List<Class<?>> beans() {
    return List.of(Contexts.Real.class, Layers.class, Application.class, Shop.class);
  }

  private String[] onPostgreSql(String keys) {
    String name = "shop" + DATABASES.incrementAndGet();
    new JdbcTemplate(new DriverManagerDataSource(postgreSql.url()))
        .execute("CREATE DATABASE " + name);
    return on(postgreSql.url().replace("/postgres?", "/" + name + "?"), keys);
  }

  private String[] on(String url, String keys) {
    direct = new JdbcTemplate(new DriverManagerDataSource(url));
    direct.execute("CREATE TABLE entry (id INT)");
    return ("url=" + url + " election.client.ttl=1m election.call-wait=5m " + keys).split(" ", -1);
  }
}
