package io.election.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.lease.Grant;
import io.election.api.lease.Owner;
import io.election.client.LeasedElections;
import io.election.client.lease.RecordBackend;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The application that was compiled against 9c880e40 runs on this version, and its Leases open. */
@Timeout(180)
class ReleasedGatewayTest {

  private static final Path JAR = Path.of("../../release/applications/9c880e40/application.jar");
  private static final Path LEASES = Path.of("../../release/stored/9c880e40/kubernetes.json");
  private static final Duration TTL = Duration.ofSeconds(5);

  @AutoClose private final ApiServer server = new ApiServer();
  @AutoClose private final URLClassLoader classes;

  ReleasedGatewayTest() throws IOException {
    classes = new URLClassLoader(new URL[] {JAR.toUri().toURL()}, getClass().getClassLoader());
  }

  private Class<?> gateway() throws ClassNotFoundException {
    return classes.loadClass("org.acme.gateway.Gateway");
  }

  /** The expected text is what it returned on that release. */
  @Test
  void watchesAndYieldsThroughItsWrapper() throws Exception {
    Supplier<LeasedElections.Builder> engine = () -> KubernetesElections.connect(server.access());
    Runnable nothing = () -> {};

    assertThat(
            gateway()
                .getMethod("run", Supplier.class, Runnable.class)
                .invoke(null, engine, nothing))
        .isEqualTo(
            "first=Optional.empty heard=[ada:8080, bob:8080] rises=true lock=true leadsOn=true"
                + " watcherLeads=false");
  }

  @Test
  void itsWrapperAwaitsALeaderByTheDefaultMethod() throws Exception {
    storeLeases();
    try (LeasedElections elections = KubernetesElections.connect(server.access()).open()) {
      Election wrapped =
          (Election)
              gateway().getMethod("wrap", Election.class).invoke(null, elections.watch("orders"));

      assertThat(wrapped.awaitLeader(Duration.ofMinutes(1)).map(Leader::id)).hasValue("bob");
    }
  }

  @Test
  void storedLeasesKeepTheirHolderAndTheirTokens() throws Exception {
    storeLeases();
    AtomicLong nowNanos = new AtomicLong();
    Owner eve = new Owner("eve", "", "1");
    try (RecordBackend backend =
        new RecordBackend(
            new LeaseObjects(server.access(), Duration.ofMinutes(1)), nowNanos::get)) {
      assertThat(backend.observe("orders").orElseThrow())
          .extracting(Leader::id, Leader::address, Leader::term)
          .containsExactly("bob", "bob:8080", 2L);
      assertThat(backend.acquire(List.of("orders", "reports/Zürich"), eve, TTL))
          .extracting(Grant::name, Grant::token)
          .containsExactly(tuple("reports/Zürich", 2L));

      nowNanos.set(TTL.toNanos() - 1);
      assertThat(backend.acquire(List.of("orders"), eve, TTL)).isEmpty();
      nowNanos.set(TTL.toNanos());
      assertThat(backend.acquire(List.of("orders"), eve, TTL))
          .extracting(Grant::token)
          .containsExactly(3L);
    }
  }

  private void storeLeases() throws IOException {
    for (JsonNode lease : new ObjectMapper().readTree(LEASES.toFile()).get("items")) {
      // A server assigns its own uid, also in a restore.
      lease.withObjectProperty("metadata").remove("uid");
      server.apply(lease.toString());
    }
  }
}
