package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderOnly;
import io.election.api.ReceivesBroadcast;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jms.annotation.JmsListener;

/** Followers stay subscribed only if each replica gets its own copy of a message. */
class BroadcastListenersTest extends ListenerTestBase {

  static class Broadcast {
    @Autowired Seen seen;

    @JmsListener(destination = "${queue}")
    @LeaderOnly
    @ReceivesBroadcast
    void receive(String text) {
      seen.handled.add(text);
    }
  }

  @Test
  void followerSkipsBroadcasts() {
    var context = start(Broadcast.class);
    send(0, 3);

    await("all are received", () -> seen(context).received.contains("2"));
    assertThat(seen(context).handled).isEmpty();
    assertThat(container(start(Annotated.class, "topic=true")).isRunning()).isTrue();
  }
}
