package io.election.transport.stream;

import java.nio.ByteBuffer;

/**
 * An ordered stream of bytes to another process. An HTTP server that hands a connection over
 * implements it; applications do not need it. No method blocks or calls the {@link Receiver}, and
 * any thread may call them.
 */
public interface Wire {

  /** Sends bytes after those of earlier calls, or drops them if the wire is closed. */
  void write(ByteBuffer bytes);

  /** The number of written bytes that the operating system has not taken yet. */
  long unsentBytes();

  /** Closes the wire without waiting for unsent bytes. */
  void close();

  /** Takes what arrives on a wire. Calls come in order and never overlap. */
  interface Receiver {

    /** Consumes all of these bytes. The buffer may be reused afterwards. */
    void received(ByteBuffer bytes);

    /** The last call. */
    void closed();
  }
}
