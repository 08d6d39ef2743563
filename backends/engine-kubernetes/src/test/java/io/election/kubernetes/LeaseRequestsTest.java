package io.election.kubernetes;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.lease.LeaseException;
import io.election.fixtures.LogLines;
import io.election.fixtures.servers.LocalHost;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The requests, with the HTTP client of plain Java and with that of Quarkus. */
@Timeout(120)
class LeaseRequestsTest {

  private static final Duration PATIENT = Duration.ofMinutes(10);
  private static final String LEASE = "{\"metadata\": {\"name\": \"billing\"}}";

  private final ApiServer server = new ApiServer();
  private final AtomicLong clock = new AtomicLong();
  private final ExecutorService callers = Executors.newCachedThreadPool();

  enum Client {
    JDK,
    VERTX;

    HttpClient.Factory factory() {
      return this == JDK ? JdkConnections.factory() : new VertxHttpClientFactory();
    }
  }

  @AfterEach
  void close() {
    callers.shutdownNow();
    server.close();
  }

  private LeaseRequests open(Client client) {
    return new LeaseRequests(server.access(), PATIENT, client.factory(), clock::get);
  }

  private LeaseRequests open(Client client, ServerSocket port, Duration ttl) {
    Config access =
        new ConfigBuilder(server.access())
            .withMasterUrl("http://127.0.0.1:" + port.getLocalPort())
            .build();
    return new LeaseRequests(access, ttl, client.factory(), clock::get);
  }

  @ParameterizedTest
  @EnumSource
  void retryAfterStopsAllRequestsUntilItIsOver(Client client) throws LeaseException {
    try (LeaseRequests requests = open(client)) {
      server.refusal = 429;
      server.retryAfter = "2";
      assertThat(requests.get("billing").status()).isEqualTo(429);
      server.refusal = 0;

      clock.set(Duration.ofSeconds(2).toNanos() - 1);
      assertThatThrownBy(() -> requests.get("other")).hasMessageContaining("status 429");
      assertThatThrownBy(() -> requests.create(LEASE)).hasMessageContaining("status 429");
      assertThat(server.requests).containsExactly("GET");

      clock.incrementAndGet();
      assertThat(requests.create(LEASE).status()).isEqualTo(200);
    }
  }

  @ParameterizedTest
  @EnumSource
  void failedWriteIsNotRepeated(Client client) throws LeaseException {
    try (LeaseRequests requests = open(client)) {
      server.refusal = 500;
      assertThat(requests.create(LEASE).status()).isEqualTo(500);
      server.losesAnswers = true;
      assertThatThrownBy(() -> requests.update("billing", LEASE))
          .hasMessage("Kubernetes does not answer");

      assertThat(server.requests).containsExactly("POST", "PUT");
    }
  }

  @ParameterizedTest
  @EnumSource
  void readsRunInParallelUpToALimitAndDelayNoWrite(Client client) throws Exception {
    Semaphore answers = new Semaphore(0);
    Semaphore arrivals = new Semaphore(0);
    server.onRequest =
        () -> {
          arrivals.release();
          answers.acquireUninterruptibly();
        };
    try (LeaseRequests requests = open(client)) {
      List<Future<ApiReply>> reads = new ArrayList<>();
      for (int read = 0; read < 2 * LeaseRequests.MOST_READS; read++) {
        reads.add(callers.submit(() -> requests.get("other")));
      }
      arrivals.acquire(LeaseRequests.MOST_READS);
      Future<ApiReply> write = callers.submit(() -> requests.create(LEASE));
      arrivals.acquire();

      assertThat(server.requests).contains("POST");
      assertThat(Collections.frequency(server.requests, "GET")).isEqualTo(LeaseRequests.MOST_READS);

      answers.release(reads.size() + 1);
      assertThat(write.get().status()).isEqualTo(200);
      for (Future<ApiReply> read : reads) {
        assertThat(read.get().status()).isEqualTo(404);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void connectionIsClosedIfTheServerIsSilent(Client client) throws Exception {
    assertGivesUp(client, "");
  }

  @ParameterizedTest
  @EnumSource
  void connectionIsClosedIfTheAnswerStopsHalfway(Client client) throws Exception {
    assertGivesUp(client, "HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n{");
  }

  private void assertGivesUp(Client client, String answer) throws Exception {
    try (ServerSocket port = listen();
        LeaseRequests requests = open(client, port, Duration.ofSeconds(1))) {
      Future<Void> closed = callers.submit(() -> answerAndAwaitClose(port, answer));
      // On a busy machine the first request may end before it is sent.
      while (!closed.isDone()) {
        assertThatThrownBy(() -> requests.get("billing")).hasMessage("Kubernetes does not answer");
      }
      closed.get();
    }
  }

  @Test
  void closeEndsCallsConnectionsAndThreads() throws Exception {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    try (ServerSocket port = listen()) {
      LeaseRequests requests = open(Client.JDK, port, PATIENT);
      Future<ApiReply> unanswered = callers.submit(() -> requests.get("billing"));
      try (Socket silent = port.accept()) {
        assertThat(silent.getInputStream().read()).isEqualTo('G');
        Future<Void> idle =
            callers.submit(
                () -> answerAndAwaitClose(port, "HTTP/1.1 404 No\r\nContent-Length: 2\r\n\r\n{}"));
        assertThat(requests.get("billing").status()).isEqualTo(404);
        List<Thread> own =
            Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !before.contains(thread))
                .filter(thread -> thread.getName().matches("election-.*|HttpClient-.*"))
                .toList();

        requests.close();

        assertThatThrownBy(unanswered::get).hasCauseInstanceOf(LeaseException.class);
        assertThatThrownBy(() -> requests.get("billing")).isInstanceOf(LeaseException.class);
        awaitClose(silent);
        idle.get();
        assertThat(own).anyMatch(thread -> thread.getName().endsWith("SelectorManager"));
        LocalHost.await(() -> own.stream().noneMatch(Thread::isAlive));
      }
    }
  }

  @Test
  void unusableNamespaceIsRefused() {
    Config access = new ConfigBuilder(server.access()).withNamespace("my shop").build();

    assertThatThrownBy(() -> new LeaseObjects(access, PATIENT))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("'my shop' is not a namespace");
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  }

  private static Void answerAndAwaitClose(ServerSocket port, String answer) throws IOException {
    try (Socket connection = port.accept()) {
      connection.setSoTimeout(60_000);
      if (connection.getInputStream().read() >= 0) {
        connection.getOutputStream().write(answer.getBytes(US_ASCII));
      }
      awaitClose(connection);
      return null;
    }
  }

  private static void awaitClose(Socket connection) throws IOException {
    connection.setSoTimeout(60_000);
    try {
      connection.getInputStream().transferTo(OutputStream.nullOutputStream());
    } catch (SocketException reset) {
      // A reset closes it, too.
    }
  }

  @Test
  void onlyLastingSlownessIsReportedAndOnlyOnce() throws LeaseException {
    try (LeaseRequests requests = open(Client.JDK);
        LogLines log = LogLines.open()) {
      for (int minutes : List.of(9, 1, 5, 5, 1, 2, 2, 2, 2, 2, 2, 2)) {
        server.onRequest = () -> clock.addAndGet(Duration.ofMinutes(minutes).toNanos());
        requests.get("billing");
      }
      assertThat(log.told()).noneMatch(line -> line.contains("too slow"));

      server.onRequest = () -> clock.addAndGet(PATIENT.toNanos() / 2);
      for (int request = 0; request < 10; request++) {
        requests.get("billing");
      }
      assertThat(log.told())
          .filteredOn(line -> line.contains("election.client.ttl=1200s"))
          .hasSize(1);
    }
  }
}
