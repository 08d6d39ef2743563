package org.acme;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.election.api.LeaderChanged;
import io.election.api.LeadershipAcquired;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.EventListener;

/** A client of a cluster looks its leader up only if a listener wants to hear of it (rule K18). */
class LeaderListenerTest {
  @RegisterExtension final Contexts contexts = new Contexts();

  private final List<String> paths = new CopyOnWriteArrayList<>();
  private HttpServer node;

  static class ByMethod {
    @EventListener
    void changed(LeaderChanged change) {}
  }

  static class ByInterface implements ApplicationListener<PayloadApplicationEvent<LeaderChanged>> {
    @Override
    public void onApplicationEvent(PayloadApplicationEvent<LeaderChanged> change) {}
  }

  static class OnlyOwn {
    @EventListener
    void acquired(LeadershipAcquired acquired) {}
  }

  @BeforeEach
  void startFailingNode() throws IOException {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/",
        exchange -> {
          paths.add(exchange.getRequestURI().getPath());
          exchange.sendResponseHeaders(500, -1);
          exchange.close();
        });
    node.start();
  }

  @AfterEach
  void stopNode() {
    node.stop(0);
  }

  private void start(Class<?> listener) {
    contexts.start(
        List.of(Contexts.Real.class, listener),
        "election.client.ttl=1s",
        "election.client.urls=http://127.0.0.1:" + node.getAddress().getPort());
  }

  @ParameterizedTest
  @ValueSource(classes = {ByMethod.class, ByInterface.class})
  void listenerOfTheLeaderCausesLookUps(Class<?> listener) {
    start(listener);

    Contexts.await("a look-up", () -> paths.contains("/elections"));
  }

  @Test
  void listenerOfOwnLeadershipsCausesNone() {
    start(OnlyOwn.class);

    Contexts.await(
        "several requests of the session",
        () -> paths.stream().filter(path -> path.startsWith("/named")).count() >= 4);
    assertThat(paths).doesNotContain("/elections");
  }
}
