package io.election.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.Ports;
import io.quarkus.test.QuarkusUnitTest;
import io.quarkus.test.common.http.TestHTTPResource;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.File;
import java.net.URI;
import java.util.function.BinaryOperator;
import org.jboss.shrinkwrap.api.importer.ZipImporter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The classes of an application that was compiled against dd7a6e4 run on this version. Each part of
 * it reports what it saw; {@code release/applications} has its source.
 */
@Timeout(120)
class ReleasedApplicationTest {

  private static final File JAR = new File("../../release/applications/dd7a6e4/application.jar");

  private static final int PORT = Ports.free();

  @RegisterExtension
  static final QuarkusUnitTest QUARKUS =
      new QuarkusUnitTest()
          .withApplicationRoot(root -> root.as(ZipImporter.class).importFrom(JAR))
          .overrideConfigKey("election.storage", "acme")
          .overrideConfigKey("quarkus.devservices.enabled", "false")
          .overrideConfigKey("node.id", "1")
          .overrideConfigKey("election.members.1", "127.0.0.1:" + PORT)
          .overrideConfigKey("election.data-dir", "target/data")
          .overrideConfigKey("quarkus.http.test-port", String.valueOf(PORT));

  @Inject
  @Named("application")
  BinaryOperator<String> application;

  @TestHTTPResource URI node;

  private String run(String part) {
    return application.apply(part, "http://127.0.0.1:" + node.getPort());
  }

  @Test
  void memberLeadsOnAStoreOfItsOwn() {
    assertThat(run("member"))
        .isEqualTo("task=true event=true guarded=true role=LEADER storage=acme saved=true");
  }

  @Test
  void clientLeadsANameOfTheCluster() {
    assertThat(run("client")).isEqualTo("task=true event=true holder=acme leader=true");
  }

  @Test
  void jdbcBackendHandsOver() {
    assertThat(run("jdbc")).isEqualTo("rises=true");
  }

  @Test
  void ownRecordsHandOver() {
    assertThat(run("records")).isEqualTo("rises=true");
  }

  @Test
  void ownBackendHandsOver() {
    assertThat(run("backend")).isEqualTo("rises=true");
  }

  @Test
  void fakeElectionObeysItsTest() {
    assertThat(run("fake")).isEqualTo("task=true event=true term=7 leader=false");
  }
}
