package org.acme;

import io.election.api.Member;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerRequestHandler;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerTransport;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The least that a transport does: a connection for each call, and no security. */
final class SocketTransport implements PeerTransport {

  private final ExecutorService callers = threads(64);

  /** A peer that has fewer threads than its callers would reset some of their connections. */
  private final ExecutorService servers = threads(512);

  private final Map<Socket, CompletableFuture<?>> calls = new ConcurrentHashMap<>();
  private final Duration timeout;

  SocketTransport(Duration timeout) {
    this.timeout = timeout;
  }

  private static ExecutorService threads(int most) {
    return new ThreadPoolExecutor(0, most, 1, TimeUnit.MINUTES, new SynchronousQueue<>());
  }

  @Override
  public CompletionStage<PeerResponse> send(Member peer, PeerRequest request) {
    CompletableFuture<PeerResponse> call = new CompletableFuture<>();
    Socket socket = new Socket();
    calls.put(socket, call);
    try {
      callers.execute(() -> exchange(socket, peer, request, call));
    } catch (RejectedExecutionException busy) {
      call.completeExceptionally(busy);
    }
    return call.orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
        .whenComplete(
            (response, failure) -> {
              calls.remove(socket);
              release(socket);
            });
  }

  private static void exchange(
      Socket socket, Member peer, PeerRequest request, CompletableFuture<PeerResponse> call) {
    try {
      socket.connect(new InetSocketAddress(peer.host(), peer.port()));
      write(socket, PeerRequest.class, request);
      PeerResponse response = read(socket, PeerResponse.class);
      if (response.sender().nodeId() != peer.id()) {
        throw new ProtocolException("another member has answered");
      }
      call.complete(response);
    } catch (IOException | ReflectiveOperationException failure) {
      call.completeExceptionally(failure);
    }
  }

  /** Answers requests until the server is closed. */
  void serve(ServerSocket server, PeerRequestHandler handler) {
    servers.execute(
        () -> {
          try {
            while (true) {
              Socket socket = server.accept();
              try {
                servers.execute(() -> answer(socket, handler));
              } catch (RejectedExecutionException busy) {
                release(socket);
              }
            }
          } catch (IOException closed) {
            // The node has stopped.
          }
        });
  }

  private void answer(Socket socket, PeerRequestHandler handler) {
    try (socket) {
      socket.setSoTimeout((int) timeout.toMillis());
      PeerResponse response =
          handler.handle(read(socket, PeerRequest.class)).toCompletableFuture().get();
      write(socket, PeerResponse.class, response);
    } catch (Exception lost) {
      // The caller's next round is the retry.
    }
  }

  private static <T> void write(Socket socket, Class<T> type, T message)
      throws IOException, ReflectiveOperationException {
    DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    RecordCodec.write(out, type, message);
    out.flush();
  }

  private static <T> T read(Socket socket, Class<T> type)
      throws IOException, ReflectiveOperationException {
    return type.cast(
        RecordCodec.read(
            new DataInputStream(new BufferedInputStream(socket.getInputStream())), type));
  }

  private static void release(Socket socket) {
    try {
      socket.close();
    } catch (IOException ignored) {
      // The call has its outcome already.
    }
  }

  @Override
  public void close() {
    calls.values().forEach(call -> call.cancel(false));
    callers.shutdownNow();
    servers.shutdownNow();
  }
}
