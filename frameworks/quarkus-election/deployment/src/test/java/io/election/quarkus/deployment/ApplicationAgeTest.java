package io.election.quarkus.deployment;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.LeaderScheduler;
import io.election.client.LeasedElections;
import io.election.jdbc.JdbcElections;
import io.election.layers.AgeContract;
import io.quarkus.arc.Arc;
import io.quarkus.arc.Unremovable;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The application has Agroal and Micrometer. Its other replica is a plain client. */
@Tag("long")
class ApplicationAgeTest extends AgeContract {

  private static Runnable stopDatabase = () -> {};

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(root -> root.addClasses(AgeContract.class, Shop.class))
          .setForcedDependencies(
              Stream.of("agroal", "jdbc-postgresql", "micrometer-registry-prometheus")
                  .map(name -> Dependency.of("io.quarkus", "quarkus-" + name, Version.getVersion()))
                  .toList())
          .setBeforeAllCustomizer(() -> stopDatabase = startDatabase())
          .setAfterAllCustomizer(() -> stopDatabase.run())
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("quarkus.devservices.enabled", "false")
          .overrideConfigKey("quarkus.datasource.db-kind", "postgresql")
          .overrideConfigKey("quarkus.datasource.jdbc.url", "${" + URL + "}")
          .overrideConfigKey("quarkus.datasource.jdbc.max-size", "5")
          .overrideConfigKey("quarkus.thread-pool.max-threads", "8")
          .overrideConfigKey("quarkus.log.category.\"io.election\".level", "WARN")
          .overrideConfigKey("%test.election.engine", "jdbc");

  private LeasedElections other;

  @Singleton
  @Unremovable
  static class Shop {
    @Inject Election election;
    @Inject Elections elections;
    @Inject LeaderScheduler scheduler;
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return Arc.container().select(type).get();
  }

  @Override
  protected void replaceOtherReplica() {
    closeOtherReplica();
    other = JdbcElections.on(bean(DataSource.class)).open();
    other.runExclusively("stock", Duration.ofMinutes(1), () -> {});
    other.election("reports");
    bean(Elections.class).election("reports").leader();
  }

  @AfterEach
  void closeOtherReplica() {
    if (other != null) {
      other.close();
    }
  }

  @Override
  protected int meters() {
    return (int)
        RestAssured.get("/q/metrics")
            .asString()
            .lines()
            .filter(line -> line.startsWith("election"))
            .count();
  }
}
