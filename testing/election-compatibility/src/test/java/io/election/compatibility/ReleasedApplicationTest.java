package io.election.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.Ports;
import io.election.framework.ElectionRuntime;
import io.election.member.keys.KeySource;
import io.quarkus.test.QuarkusUnitTest;
import io.quarkus.test.common.http.TestHTTPResource;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.jboss.shrinkwrap.api.importer.ZipImporter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The classes of the applications that were compiled against dd7a6e4 and 1f9bc171 run on this
 * version. Each part reports what it saw; {@code release/applications} has the sources.
 */
@Timeout(120)
class ReleasedApplicationTest {

  private static final int PORT = Ports.free();

  @RegisterExtension
  static final QuarkusUnitTest QUARKUS =
      new QuarkusUnitTest()
          .withApplicationRoot(
              root ->
                  root.as(ZipImporter.class).importFrom(jar("dd7a6e4")).importFrom(jar("1f9bc171")))
          .overrideConfigKey("election.storage", "acme")
          .overrideConfigKey("quarkus.devservices.enabled", "false")
          .overrideConfigKey("node.id", "1")
          .overrideConfigKey("election.members.1", "127.0.0.1:" + PORT)
          // The lease of a name outlasts a stall of the machine.
          .overrideConfigKey("election.client.ttl", "15s")
          .overrideConfigKey("election.data-dir", "target/data")
          // A stall must not end the leadership of the lone node.
          .overrideConfigKey("election.timeout.min", "1m")
          .overrideConfigKey("election.timeout.max", "2m")
          .overrideConfigKey("quarkus.http.test-port", String.valueOf(PORT));

  @Inject
  @Named("application")
  BinaryOperator<String> application;

  @Inject
  @Named("shop")
  BinaryOperator<String> shop;

  @TestHTTPResource URI node;

  private static File jar(String release) {
    return new File("../../release/applications/" + release + "/application.jar");
  }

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

  @Test
  void plainMemberLeadsWithItsOwnKeysAndMetrics() throws IOException {
    Path directory = Files.createTempDirectory(Path.of("target"), "member");
    String keys =
        "election.members.1=127.0.0.1:%d,election.data-dir=%s".formatted(Ports.free(), directory);

    assertThat(shop.apply("member", keys))
        .isEqualTo("aboveFloor=true measured=true cluster=shop storage=file");
  }

  @Test
  void memberAloneOwnsAllPartitions() {
    assertThat(shop.apply("alone", "")).isEqualTo("orders/4 ran=[0, 1, 2, 3]");
  }

  @Test
  void unusableKeyRefusesTheStart() {
    assertThat(shop.apply("refusal", "")).contains("election.drain-timeout", "soon");
  }

  @Test
  void nameInAnAnnotationIsExpanded() {
    assertThat(shop.apply("expression", "http://127.0.0.1:" + node.getPort()))
        .isEqualTo("report-eu holder=1");
  }

  @Test
  void clientOwnsAllPartitions() {
    assertThat(shop.apply("client", "http://127.0.0.1:" + node.getPort()))
        .isEqualTo("orders/4 ran=[0, 1, 2, 3]");
  }

  @Test
  void jdbcBackendUsesItsOptionsAndTheTokenFloor() {
    assertThat(shop.apply("jdbc", ""))
        .isEqualTo("aboveFloor=true stored=shop orders/4 ran=[0, 1, 2, 3]");
  }

  /** The test takes the part of the framework, which finds the provider as a service. */
  @Test
  void ownProviderIsFoundByItsName() throws InterruptedException {
    KeySource keys =
        KeySource.of(
            Map.of(
                "election.engine",
                "shop",
                "election.client.ttl",
                "30s",
                "election.token-floor",
                "100",
                "shop.region",
                "eu"));
    ElectionRuntime runtime =
        ElectionRuntime.builder(keys, "shop").classLoader(shop.getClass().getClassLoader()).build();
    runtime.start();
    try {
      assertThat(runtime.election().awaitLeadership(Duration.ofSeconds(90)).orElseThrow().term())
          .isGreaterThan(100);
      assertThat(runtime.monitor().engine().toString()).contains("records in eu, ttl PT30S");
    } finally {
      runtime.stop();
    }
  }

  @Test
  void fakePartitionsObeyTheirTest() {
    assertThat(shop.apply("fake", ""))
        .isEqualTo("mine=[0, 3] owner=2 lost=true unowned=1 observed=[orders] failures=[]");
  }
}
