package io.election.benchmarks;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import javax.net.SocketFactory;

/**
 * One connection that is kept: a new one for each question would cost the nodes more than what is
 * measured.
 */
final class KeptConnection implements AutoCloseable {

  private final Socket socket;
  private final InputStream answers;

  KeptConnection(SocketFactory sockets, int port) throws IOException {
    socket = sockets.createSocket("127.0.0.1", port);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(2_000);
    answers = new BufferedInputStream(socket.getInputStream());
  }

  /** The status code of the answer. A question whose answer has a body is the last. */
  int ask(String question) throws IOException {
    String request = question + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n";
    socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = answers.read();
      if (next < 0) {
        throw new EOFException();
      }
      head.append((char) next);
    }
    return Integer.parseInt(head.substring(9, 12));
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException alreadyClosed) {
      // As it should be.
    }
  }
}
