package io.election.http.connections;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AcceptThrottleTest {

  /** The limits of few open files, and of heaps of 32 and 256 MiB. */
  @ParameterizedTest
  @CsvSource({"100, 32", "1024, 128", "8192, 1024"})
  void acceptingPausesUntilAnEventLoopTakesAConnection(int limit, int batch) throws Exception {
    EmbeddedChannel acceptor = new EmbeddedChannel(new AcceptThrottle(limit));
    List<EmbeddedChannel> accepted = new ArrayList<>();
    for (int i = 0; i < batch; i++) {
      assertThat(acceptor.config().isAutoRead()).isTrue();
      accepted.add(new EmbeddedChannel(false, false));
      acceptor.writeInbound(accepted.get(i));
    }
    assertThat(acceptor.config().isAutoRead()).isFalse();

    accepted.get(0).register();
    acceptor.runPendingTasks();

    assertThat(acceptor.config().isAutoRead()).isTrue();
  }
}
