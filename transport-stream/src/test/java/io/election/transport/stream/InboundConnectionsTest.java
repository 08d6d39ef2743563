package io.election.transport.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.api.named.Operation;
import io.election.api.named.Wish;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The limits of upgraded connections, in virtual time and without sockets. */
class InboundConnectionsTest {

  private final TestMember node = new TestMember(1);
  private final AtomicLong clock = new AtomicLong();
  private final InboundConnections connections =
      new InboundConnections(
          node.settings(), node, clock::get, Instant::now, member -> {}, 64 << 20);

  private final class Caller implements Wire {
    private final FrameWriter writer = new FrameWriter(FrameMac.NONE);
    private final FrameReader reader = new FrameReader(FrameMac.NONE);
    private final List<Integer> responses = new ArrayList<>();
    private final Wire.Receiver receiver;
    private final List<NamedResponse> answers = new ArrayList<>();
    private long unsentBytes;
    private boolean reads = true;
    private boolean isClosed;

    Caller() {
      this(2);
    }

    Caller(int member) {
      String hello = Hello.offer(member, 1, Optional.empty()).toHeader();
      receiver = connections.negotiate(hello, "127.0.0.1", Optional.empty()).attach(this);
    }

    Caller send(int type) {
      clock.incrementAndGet();
      receiver.received(writer.empty(type, 1));
      return this;
    }

    Caller ask(String principal, NamedRequest request) {
      receiver.received(
          writer.frame(
              Frame.NAMED, 1, out -> NamedCodec.writeRequest(out.text(principal), request)));
      return this;
    }

    /** Sends the length of the largest frame, and the first bytes of a ping of that length. */
    Caller begin(int bytes) {
      receiver.received(
          ByteBuffer.allocate(Integer.BYTES + bytes)
              .putInt(0, Frame.MOST_BYTES)
              .put(Integer.BYTES, (byte) Frame.PING));
      return this;
    }

    @Override
    public void write(ByteBuffer bytes) {
      if (!reads) {
        unsentBytes += bytes.remaining();
        return;
      }
      try {
        Frame frame = reader.next(bytes);
        responses.add(frame.type());
        if (frame.type() == Frame.NAMED) {
          answers.add(NamedCodec.readResponse(frame.fields()));
        }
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

  private Stream<Caller> members(int count) {
    return Stream.iterate(3, id -> id + 1).limit(count).map(id -> new Caller(id).send(Frame.PING));
  }

  @Test
  void incompleteFramesShareAnEighthOfTheHeapAndHeartbeatsGoOn() {
    Caller member = new Caller().send(Frame.PING);
    member.receiver.received(member.writer.request(1, TestMember.heartbeat(2, 1)));

    List<Caller> slow = members(6).map(each -> each.begin(Frame.MOST_BYTES - 1)).toList();
    member.receiver.received(member.writer.request(2, TestMember.heartbeat(2, 2)));

    assertThat(slow).filteredOn(caller -> !caller.isClosed).hasSizeBetween(1, 2);
    assertThat(member.responses).containsExactly(Frame.PING, Frame.PEER, Frame.PEER);
    assertThat(member.isClosed).isFalse();
  }

  @Test
  void aClaimedLengthAndAFinishedFrameTakeNoMemory() {
    List<Caller> claiming = members(20).map(each -> each.begin(1)).toList();
    List<Caller> finished = members(4).map(each -> each.begin(Frame.MOST_BYTES)).toList();

    assertThat(claiming).noneMatch(caller -> caller.isClosed);
    assertThat(finished).allMatch(caller -> !caller.isClosed && caller.responses.size() == 2);
  }

  @Test
  void smallUnsentResponsesCountWithTheirBuffers() {
    Caller reading = new Caller().send(Frame.PING);
    Caller stalled = new Caller().send(Frame.PING);
    stalled.reads = false;

    for (int ping = 0; ping < 40_000; ping++) {
      reading.send(Frame.PING);
      stalled.send(Frame.PING);
    }

    assertThat(stalled.isClosed).isTrue();
    assertThat(reading.isClosed).isFalse();
  }

  @Test
  void requestsCountUntilTheyAreAnswered() {
    NamedRequest large = new NamedRequest.Resignation("a", "x".repeat(3 << 20), "");
    Caller caller = new Caller().send(Frame.PING);
    assertThat(caller.ask("", large).ask("", large).ask("", large).isClosed).isFalse();

    node.named = (principal, request) -> new CompletableFuture<>();

    assertThat(caller.ask("", large).ask("", large).ask("", large).isClosed).isTrue();
  }

  @Test
  void onlyAFewLongListsAreMadeAtOnce() {
    NamedResponse.Election free =
        new NamedResponse.Election("a", NamedResponse.Election.State.FREE, null, 0, 0, 0);
    NamedResponse few = new NamedResponse.Elections(List.of(free), 1, 0);
    NamedResponse many = new NamedResponse.Elections(Collections.nCopies(51, free), 51, 0);
    CompletableFuture<NamedResponse> longList = new CompletableFuture<>();
    node.named =
        (principal, request) ->
            request instanceof NamedRequest.Browse browse && browse.prefix().equals("few")
                ? CompletableFuture.completedStage(few)
                : ((NamedRequest.Browse) request).limit() > 51
                    ? longList
                    : CompletableFuture.completedStage(many);
    NamedRequest all = new NamedRequest.Browse("", "", 1_000);
    Caller caller = new Caller().send(Frame.PING).ask("", all).ask("", all).ask("", all);

    caller.ask("", new NamedRequest.Browse("few", "", 1_000));

    assertThat(caller.answers)
        .hasSize(2)
        .endsWith(few)
        .first()
        .isInstanceOf(NamedResponse.Refused.class);
    longList.complete(many);
    assertThat(caller.ask("", all).answers).endsWith(many, many, many);
  }

  @Test
  void aTimeOfMoreThanACenturyIsRefused() {
    UUID session = new UUID(1, 1);
    List<Operation> old = List.of(new Operation.Want(new Wish(1, "a", 0, Long.MAX_VALUE)));
    Caller caller =
        new Caller()
            .send(Frame.PING)
            .ask("", new NamedRequest.KeepAlive(session, 1, 1, List.of(), 0, Long.MAX_VALUE))
            .ask("", new NamedRequest.KeepAlive(session, 1, 1, old, 0, 0))
            .ask("", new NamedRequest.Candidacy("a", "id", "i", 1, Long.MAX_VALUE, "", null))
            .ask("", new NamedRequest.KeepAlive(session, 1, 1, List.of(), 0, 1_000));

    assertThat(caller.responses)
        .containsExactly(Frame.PING, Frame.ERROR, Frame.ERROR, Frame.ERROR, Frame.NAMED);
  }

  @Test
  void aMemberRevokesNothingAndActsForNoUser() {
    List<NamedRequest> handled = new ArrayList<>();
    node.named =
        (principal, request) -> {
          handled.add(request);
          return CompletableFuture.completedStage(new NamedResponse.Ended());
        };
    NamedRequest resignation = new NamedRequest.Resignation("a", "id", "i");

    Caller caller =
        new Caller()
            .ask("", new NamedRequest.Revoke("a"))
            .ask("alice", resignation)
            .ask("", resignation);

    assertThat(caller.responses).containsExactly(Frame.ERROR, Frame.ERROR, Frame.NAMED);
    assertThat(handled).containsExactly(resignation);
  }

  @Test
  void aMemberWithoutACertificateTakesPartButDoesNotReadIfReadsAreProtected() {
    node.monitor = Optional.empty();

    Caller caller =
        new Caller()
            .ask("", new NamedRequest.Show("a"))
            .ask("", new NamedRequest.Browse("", "", 1))
            .ask("", new NamedRequest.Resignation("a", "id", "i"));

    assertThat(caller.responses).containsExactly(Frame.ERROR, Frame.ERROR, Frame.NAMED);
  }
}
