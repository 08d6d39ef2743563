package org.acme;

import io.election.api.Member;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerRequestHandler;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerTransport;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Sends each message as one datagram. It has no security, and members need IP addresses. */
final class UdpTransport implements PeerTransport {

  static final int LONGEST_DATAGRAM = 65_507;

  private final Map<Long, CompletableFuture<PeerResponse>> calls = new ConcurrentHashMap<>();
  private final DatagramSocket socket;
  private final Duration timeout;
  private final Supplier<PeerRequestHandler> handler;

  UdpTransport(DatagramSocket socket, Duration timeout, Supplier<PeerRequestHandler> handler) {
    this.socket = socket;
    this.timeout = timeout;
    this.handler = handler;
  }

  @Override
  public void prepare() {
    new Thread(this::receive, "udp-transport").start();
  }

  @Override
  public CompletionStage<PeerResponse> send(Member peer, PeerRequest request) {
    long number = ThreadLocalRandom.current().nextLong();
    CompletableFuture<PeerResponse> call = new CompletableFuture<>();
    calls.put(number, call);
    write(new InetSocketAddress(peer.host(), peer.port()), number, PeerRequest.class, request);
    return call.orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
        .whenComplete((response, failure) -> calls.remove(number))
        .thenCompose(
            response ->
                response.sender().nodeId() == peer.id()
                    ? call
                    : CompletableFuture.failedStage(
                        new ProtocolException("another member has answered")));
  }

  private <T> void write(SocketAddress to, long number, Class<T> type, T message) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeLong(number);
      out.writeBoolean(message instanceof PeerRequest);
      RecordCodec.write(out, type, message);
      socket.send(new DatagramPacket(bytes.toByteArray(), bytes.size(), to));
    } catch (IOException | ReflectiveOperationException lost) {
      // The call times out, and the next round is the retry.
    }
  }

  private void receive() {
    byte[] buffer = new byte[LONGEST_DATAGRAM];
    while (!socket.isClosed()) {
      try {
        DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
        socket.receive(packet);
        read(
            packet.getSocketAddress(),
            new DataInputStream(new ByteArrayInputStream(buffer, 0, packet.getLength())));
      } catch (IOException | ReflectiveOperationException | RuntimeException lost) {
        // The datagram is unreadable, or the transport is closed.
      }
    }
  }

  private void read(SocketAddress from, DataInputStream in)
      throws IOException, ReflectiveOperationException {
    long number = in.readLong();
    CompletableFuture<PeerResponse> call = calls.get(number);
    if (in.readBoolean()) {
      handler
          .get()
          .handle((PeerRequest) RecordCodec.read(in, PeerRequest.class))
          .thenAccept(response -> write(from, number, PeerResponse.class, response));
    } else if (call != null) {
      call.complete((PeerResponse) RecordCodec.read(in, PeerResponse.class));
    }
  }

  @Override
  public void close() {
    socket.close();
    calls.values().forEach(call -> call.cancel(false));
  }
}
