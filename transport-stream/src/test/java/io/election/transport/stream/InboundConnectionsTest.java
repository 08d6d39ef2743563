package io.election.transport.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The limits of upgraded connections, in virtual time and without sockets. */
class InboundConnectionsTest {

  private final TestMember node = new TestMember(1);
  private final AtomicLong clock = new AtomicLong();
  private final InboundConnections connections =
      new InboundConnections(node.settings(), node, clock::get, Instant::now, member -> {});

  private final class Caller implements Wire {
    private final FrameWriter writer = new FrameWriter(FrameMac.NONE);
    private final FrameReader reader = new FrameReader(FrameMac.NONE);
    private final List<Integer> responses = new ArrayList<>();
    private final Wire.Receiver receiver;
    private long unsentBytes;
    private boolean isClosed;

    Caller() {
      String hello = Hello.offer(2, 1, Optional.empty()).toHeader();
      receiver = connections.negotiate(hello, "127.0.0.1", Optional.empty()).attach(this);
    }

    Caller send(int type) {
      clock.incrementAndGet();
      receiver.received(writer.empty(type, 1));
      return this;
    }

    @Override
    public void write(ByteBuffer bytes) {
      try {
        responses.add(reader.next(bytes).type());
      } catch (ProtocolException unreadable) {
        throw new AssertionError(unreadable);
      }
    }

    @Override
    public long unsentBytes() {
      return unsentBytes;
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }

  @Test
  void aConnectionEndsWithoutAFirstFrameAndAfterALongSilence() {
    Caller mute = new Caller();
    Caller member = new Caller().send(Frame.PING);

    connections.sweep(InboundConnections.HANDSHAKE_NANOS + 1);
    assertThat(mute.isClosed).isTrue();
    assertThat(member.isClosed).isFalse();

    connections.sweep(InboundConnection.SILENCE_NANOS + 2);
    assertThat(member.isClosed).isTrue();
  }

  @Test
  void unauthenticatedConnectionsEvictOnlyEachOther() {
    Caller member = new Caller().send(Frame.PING);
    List<Caller> mute =
        Stream.generate(Caller::new).limit(InboundConnections.MOST_UNAUTHENTICATED + 1).toList();

    assertThat(mute).filteredOn(caller -> caller.isClosed).containsExactly(mute.get(0));
    assertThat(member.isClosed).isFalse();
  }

  @Test
  void aMemberWithTooManyConnectionsLosesTheLongestSilentOne() {
    List<Caller> callers =
        Stream.generate(() -> new Caller().send(Frame.PING))
            .limit(InboundConnections.MOST_OF_ONE_MEMBER)
            .toList();
    callers.get(0).send(Frame.PING);

    new Caller().send(Frame.PING);

    assertThat(callers).filteredOn(caller -> caller.isClosed).containsExactly(callers.get(1));
  }

  @Test
  void aCallerThatDoesNotReadIsDisconnected() {
    Caller caller = new Caller().send(Frame.PING);
    caller.unsentBytes = Frame.MOST_BYTES + 1;

    assertThat(caller.send(Frame.PING).isClosed).isTrue();
  }

  @Test
  void anUnknownOrUnreadableRequestFailsOnlyItsCall() {
    Caller caller = new Caller().send(99).send(Frame.PEER).send(Frame.NAMED).send(Frame.PING);

    assertThat(caller.responses).containsExactly(Frame.ERROR, Frame.ERROR, Frame.ERROR, Frame.PING);
    assertThat(caller.isClosed).isFalse();
  }
}
