package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.quarkus.runtime.EngineOfTests;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The engine of a test whose application.properties names one, and one further setting. */
class EngineOfTestsTest {

  private final LaunchMode before = LaunchMode.current();

  @AfterEach
  void restore() {
    LaunchMode.set(before);
  }

  @ParameterizedTest
  @CsvSource({
    "NORMAL, quarkus.datasource.jdbc.url, jdbc",
    "DEVELOPMENT, quarkus.datasource.jdbc.url, auto",
    "TEST, %test.quarkus.datasource.jdbc.url, jdbc",
    "TEST, %test.election.schedule.store, jdbc"
  })
  void jobStoreIsUsedOnlyIfAskedFor(LaunchMode mode, String key, String expected) {
    LaunchMode.set(mode);
    String store = "election.schedule.store";
    SmallRyeConfigBuilder config =
        new SmallRyeConfigBuilder()
            .addDefaultInterceptors()
            .withProfile(mode.getDefaultProfile())
            .withSources(
                new PropertiesConfigSource(Map.of(store, "jdbc", key, "jdbc"), "main", 250))
            .withSources(new EngineOfTests());
    assertThat(config.build().getValue(store, String.class)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NORMAL      | etcd       | /classes/application.properties      | 250 | election.etcd.endpoints                     | x             | etcd
          TEST        | etcd       | /classes/application.properties      | 250 | election.etcd.endpoints                     | x             | raft
          DEVELOPMENT | etcd       | /classes/application.properties      | 250 | election.etcd.endpoints                     | x             | raft
          TEST        | etcd       | /config/application.properties       | 260 | election.etcd.endpoints                     | x             | raft
          TEST        | etcd       | /classes/application.properties      | 250 | %prod.election.etcd.endpoints               | x             | raft
          TEST        | etcd       | /classes/application.properties      | 250 | %dev.election.etcd.endpoints                | x             | raft
          TEST        | etcd       | /classes/application.properties      | 250 | %test.election.etcd.endpoints               | ''            | raft
          TEST        | etcd       | /classes/application.properties      | 250 | %test.election.etcd.endpoints               | x             | etcd
          TEST        | etcd       | /classes/application.properties      | 250 | %test.election.engine                       | etcd          | etcd
          DEVELOPMENT | other      | /classes/application.properties      | 250 | %dev,test.election.engine                   | other         | other
          TEST        | etcd       | /classes/application-test.properties | 251 | election.engine                             | etcd          | etcd
          TEST        | etcd       | /test-classes/application.properties | 250 | election.etcd.endpoints                     | x             | etcd
          TEST        | etcd       | SysPropConfigSource                  | 400 | election.engine                             | etcd          | etcd
          TEST        | jdbc       | /classes/application.properties      | 250 | quarkus.datasource.jdbc.url                 | jdbc:h2:tcp:x | raft
          TEST        | jdbc       | /classes/application.properties      | 250 | quarkus.datasource.jdbc.url                 | jdbc:h2:mem:x | jdbc
          TEST        | jdbc       | /classes/application.properties      | 250 | %test.quarkus.datasource.jdbc.url           | x             | jdbc
          TEST        | jdbc       | /classes/application.properties      | 250 | %test.quarkus.datasource.other.jdbc.url     | x             | raft
          TEST        | jdbc       | DefaultValuesConfigSource            | 0   | quarkus.datasource.jdbc.url                 | x             | jdbc
          TEST        | kubernetes | /classes/application.properties      | 250 | quarkus.kubernetes-client.namespace         | x             | raft
          TEST        | kubernetes | BuildTime RunTime Fixed              | 999 | quarkus.kubernetes-client.namespace         | x             | raft
          TEST        | kubernetes | /classes/application.properties      | 250 | %test.quarkus.kubernetes-client.master-url  | x             | kubernetes
          """)
  void engineIsUsedOnlyIfAskedFor(
      LaunchMode mode,
      String engine,
      String source,
      int ordinal,
      String key,
      String value,
      String expected) {
    LaunchMode.set(mode);
    SmallRyeConfigBuilder config =
        new SmallRyeConfigBuilder()
            .addDefaultInterceptors()
            .withProfile(mode.getDefaultProfile())
            .withSources(
                new PropertiesConfigSource(Map.of("election.engine", engine), "main", 250),
                new PropertiesConfigSource(Map.of(key, value), source, ordinal))
            .withSources(new EngineOfTests());

    assertThat(config.build().getValue("election.engine", String.class)).isEqualTo(expected);
  }
}
