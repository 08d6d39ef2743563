package io.election.http.connections;

import static io.election.http.connections.HandshakeQueue.LONG_WAIT;
import static io.election.http.connections.HandshakeQueue.TURNS_FOR_THE_OLDEST;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SelectStrategy;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HandshakeQueueTest {

  private final List<Runnable> tasks = new ArrayList<>();
  private final List<String> started = new ArrayList<>();
  private final BufferBudget budget = new BufferBudget(10_000);
  private final OpenConnections connections = new OpenConnections(1_000);
  private long nowNanos;
  private final HandshakeQueue queue = new HandshakeQueue(tasks::add, () -> nowNanos);

  @Test
  void eachTurnStartsOneHandshakeInTheOrderOfArrival() {
    Stream.of("a", "b", "c").forEach(this::connect);
    turns(1);
    nowNanos += LONG_WAIT.toNanos() - 1;
    assertThat(started).as("before the loop has read again").isEmpty();

    turns(1);
    assertThat(started).containsExactly("a");
    turns(2);
    assertThat(started).containsExactly("a", "b", "c");
    assertThat(tasks).as("an empty queue costs nothing").isEmpty();
  }

  @Test
  void afterALongWaitTheNewestGoFirstExceptInEachFourthTurn() {
    Stream.of("a", "b", "c", "d", "e", "f", "g", "h", "i").forEach(this::connect);
    nowNanos += LONG_WAIT.toNanos();

    turns(10);

    assertThat(started).containsExactly("i", "h", "g", "a", "f", "e", "d", "b", "c");
  }

  @Test
  void aPatientClientGetsThroughACrowdThatNeverEnds() {
    Stream.of("first", "second", "patient").forEach(this::connect);
    nowNanos += LONG_WAIT.toNanos();
    turns(1);

    for (int turn = 0; turn < 3 * TURNS_FOR_THE_OLDEST; turn++) {
      Stream.of("new", "new").forEach(this::connect);
      turns(1);
    }

    assertThat(started).contains("first", "second", "patient");
  }

  @Test
  void aClosedConnectionGetsNoHandshakeAndTakesNoTurn() {
    connect("closed at once").close().syncUninterruptibly();
    EmbeddedChannel later = connect("closed later");
    connect("open");
    turns(1);
    later.close().syncUninterruptibly();

    turns(1);

    assertThat(started).containsExactly("open");
    assertThat(tasks).isEmpty();
  }

  @Test
  void heldBytesArriveInOrderAndLaterOnesDoNotWait() {
    EmbeddedChannel connection = connect("hel");
    send(connection, "lo");
    turns(2);

    send(connection, "finished");

    assertThat(started).containsExactly("hello", "finished");
  }

  @Test
  void aConnectionThatSendsTooMuchIsPassedOnOnce() {
    String most = "x".repeat(HandshakeHold.MOST_BYTES);
    EmbeddedChannel connection = connect(most);
    turns(1);
    assertThat(started).isEmpty();

    send(connection, "y");
    assertThat(started).containsExactly(most + "y");
    turns(2);
    assertThat(started).hasSize(1);
  }

  @Test
  void heldBytesCountAgainstTheBudget() {
    String large = "x".repeat(BufferMeter.FREE_BYTES + 6_000);
    EmbeddedChannel first = connect(large);
    EmbeddedChannel second = connect(large);

    assertThat(first.isOpen()).isFalse();
    assertThat(second.isOpen()).isTrue();
  }

  @Test
  void theDeadlineOfTheFirstRequestRunsWhileItWaits() {
    EmbeddedChannel connection = connect("late");
    turns(1);

    connection.advanceTimeBy(RequestDeadline.FIRST_REQUEST.toNanos(), TimeUnit.NANOSECONDS);
    connection.runPendingTasks();
    turns(1);

    assertThat(connection.isOpen()).isFalse();
    assertThat(started).isEmpty();
  }

  @Test
  void aRealEventLoopReadsBetweenTwoHandshakes() throws Exception {
    List<String> events = new ArrayList<>();
    NioEventLoopGroup loops =
        new NioEventLoopGroup(
            1,
            (Executor) null,
            SelectorProvider.provider(),
            () ->
                (selectNow, hasTasks) -> {
                  events.add("read ");
                  return hasTasks ? selectNow.get() : SelectStrategy.SELECT;
                });
    try {
      EventLoop loop = loops.next();
      HandshakeQueue real = HandshakeQueue.of(loop);
      CountDownLatch done = new CountDownLatch(3);
      Runnable handshake =
          () -> {
            events.add("handshake ");
            done.countDown();
          };
      loop.execute(() -> Stream.of(handshake, handshake, handshake).forEach(real::add));
      assertThat(done.await(1, TimeUnit.MINUTES)).isTrue();
    } finally {
      loops.shutdownGracefully(0, 1, TimeUnit.MINUTES).sync();
    }

    assertThat(String.join("", events)).matches("((read )+handshake ){3}(read )*");
  }

  private EmbeddedChannel connect(String hello) {
    EmbeddedChannel connection =
        new EmbeddedChannel(
            new BufferMeter(budget, new BufferBudget(10_000)),
            new RequestDeadline(connections),
            new HandshakeHold(loop -> queue),
            new SimpleChannelInboundHandler<ByteBuf>() {
              @Override
              protected void channelRead0(ChannelHandlerContext tls, ByteBuf bytes) {
                started.add(bytes.toString(US_ASCII));
              }
            });
    send(connection, hello);
    return connection;
  }

  private static void send(EmbeddedChannel connection, String text) {
    connection.writeInbound(Unpooled.copiedBuffer(text, US_ASCII));
  }

  private void turns(int count) {
    for (int turn = 0; turn < count; turn++) {
      List<Runnable> due = List.copyOf(tasks);
      tasks.clear();
      due.forEach(Runnable::run);
    }
  }
}
