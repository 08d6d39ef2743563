package io.election.http.connections;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

/** Requests and unsent answers of all connections together stay within a limit. */
class BufferBudgetTest {

  private final BufferBudget budget = new BufferBudget(100_000);

  private EmbeddedChannel receiving(int bytes) {
    EmbeddedChannel connection = new EmbeddedChannel(new BufferMeter(budget));
    connection.writeInbound(Unpooled.wrappedBuffer(new byte[BufferMeter.FREE_BYTES + bytes]));
    return connection;
  }

  @Test
  void theConnectionThatHasKeptBytesLongestIsClosedAndASmallOneNever() {
    EmbeddedChannel heartbeat = receiving(0);
    EmbeddedChannel oldest = receiving(40_000);
    EmbeddedChannel newer = receiving(40_000);
    EmbeddedChannel slowReader = receiving(0);
    assertThat(oldest.isOpen()).isTrue();

    assertThat(slowReader.write(Unpooled.wrappedBuffer(new byte[40_000])).isDone()).isFalse();

    assertThat(oldest.isOpen()).isFalse();
    assertThat(new EmbeddedChannel[] {heartbeat, newer, slowReader})
        .allMatch(EmbeddedChannel::isOpen);
  }

  @Test
  void roomComesBackWithTheAnswerAndADiscardedBodyTakesNone() {
    EmbeddedChannel connection = receiving(40_000);
    BufferMeter meter = connection.pipeline().get(BufferMeter.class);
    meter.requestBegins(true);
    assertThat(budget.hasRoomForBody(20_000)).isFalse();

    meter.answerEnds();
    connection.writeInbound(Unpooled.wrappedBuffer(new byte[90_000]));
    connection.writeOutbound(Unpooled.wrappedBuffer(new byte[90_000]));

    assertThat(budget.hasRoomForBody(50_000)).isTrue();
  }
}
