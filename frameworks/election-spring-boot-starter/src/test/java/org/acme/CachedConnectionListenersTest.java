package org.acme;

import static org.acme.Contexts.await;
import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.test.FakeElection;
import jakarta.jms.MessageListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.connection.TransactionAwareConnectionFactoryProxy;
import org.springframework.jms.listener.DefaultMessageListenerContainer;

/** A cached JMS consumer stays subscribed after its container has stopped. */
@ExtendWith(OutputCaptureExtension.class)
class CachedConnectionListenersTest extends ListenerTestBase {

  static class Cached extends Implementing {
    @Bean
    static CachingConnectionFactory cache(@Value("${consumers}") boolean cachesConsumers) {
      var cache = new CachingConnectionFactory(CONNECTIONS);
      cache.setCacheConsumers(cachesConsumers);
      return cache;
    }

    @Bean
    static DefaultMessageListenerContainer own(
        MessageListener listener, CachingConnectionFactory cache, @Value("${queue}") String queue) {
      var container = containerOf(listener, queue);
      container.setConnectionFactory(new TransactionAwareConnectionFactoryProxy(cache));
      return container;
    }
  }

  @Test
  void cachedConsumersGetWarning(CapturedOutput output) {
    start(Cached.class, "consumers=true");

    assertThat(logged(output, "cannot hand over"))
        .singleElement()
        .asString()
        .contains("turn off cacheConsumers");
  }

  @Test
  void cachedSessionsHandOverAllMessages(CapturedOutput output) {
    var old = start(Cached.class, "consumers=false");
    old.getBean(FakeElection.class).grant();
    send(0, 1);
    awaitHandled(old, 0, 1);
    old.getBean(FakeElection.class).revoke();
    await("the consumer has left", () -> subscribers() == 0);

    var next = start(Cached.class, "consumers=false");
    next.getBean(FakeElection.class).grant();
    send(1, 21);

    awaitHandled(next, 1, 21);
    assertThat(logged(output, "cannot hand over")).isEmpty();
  }
}
