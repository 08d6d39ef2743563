package io.election.transport.rest.client;

import io.election.api.Member;
import io.election.fixtures.nodes.HeardRequest;
import io.election.fixtures.nodes.SocketServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * A peer made of a bare socket: what it reads it hands to the test, and it writes only what the
 * test tells it to. Left alone it is a black hole that accepts connections and never answers.
 */
final class LoopbackServer implements AutoCloseable {

  private final SocketServer server;
  private final BlockingQueue<IOException> disconnects = new LinkedBlockingQueue<>();
  private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();

  /** One request that waits for an answer. */
  record Call(String head, String body, Socket connection) {

    /** Answers; the connection stays open for the next request. */
    void answer(int status, String contentType, String answerBody) {
      write(
          "HTTP/1.1 %d Whatever\r\nContent-Type: %s\r\nContent-Length: %d\r\n\r\n%s"
              .formatted(status, contentType, answerBody.length(), answerBody));
    }

    void write(String raw) {
      try {
        connection.getOutputStream().write(raw.getBytes(StandardCharsets.US_ASCII));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private LoopbackServer(int port) throws IOException {
    server = new SocketServer(port, this::read);
  }

  static LoopbackServer start() throws IOException {
    return startOn(0);
  }

  static LoopbackServer startOn(int port) throws IOException {
    return new LoopbackServer(port);
  }

  Member asMember(int id) {
    return new Member(id, "127.0.0.1", server.port());
  }

  int port() {
    return server.port();
  }

  int connectionsSoFar() {
    return server.connectionsSoFar();
  }

  /** The next request; waits for it. */
  Call nextCall() throws InterruptedException {
    return calls.take();
  }

  /** Answers the next request, if one has arrived. */
  void answerWaiting() {
    Call call = calls.poll();
    if (call != null) {
      call.answer(200, "application/json", "{}");
    }
  }

  /** Waits until the other side has closed a connection, and returns how the read failed. */
  IOException awaitDisconnect() throws InterruptedException {
    return disconnects.take();
  }

  private void read(Socket connection) {
    try (connection) {
      while (true) {
        HeardRequest request = HeardRequest.read(connection);
        calls.add(new Call(request.head(), request.body(), connection));
      }
    } catch (IOException e) {
      disconnects.add(e);
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
