package io.election.transport.stream;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The decision on an upgrade request, for the HTTP server that has received it. */
public final class StreamUpgrade {

  /** Starts the header of a refusal, and is followed by the cause. */
  static final String REFUSED = "refused ";

  private final int status;
  private final String header;
  private final @Nullable Function<Wire, Wire.Receiver> connection;

  private StreamUpgrade(
      int status, String header, @Nullable Function<Wire, Wire.Receiver> connection) {
    this.status = status;
    this.header = header;
    this.connection = connection;
  }

  static StreamUpgrade accepted(Hello hello, Function<Wire, Wire.Receiver> connection) {
    return new StreamUpgrade(101, hello.toHeader(), connection);
  }

  static StreamUpgrade refused(int status, String cause) {
    // The cause may quote a certificate, and must fit into a header.
    String line = PeerText.printable(cause).replaceAll("[^ -~]", "?");
    return new StreamUpgrade(status, REFUSED + line, null);
  }

  /** Whether the server must switch protocols and call {@link #attach}. */
  public boolean isAccepted() {
    return connection != null;
  }

  /** The status of the response: 101, or an error. */
  public int status() {
    return status;
  }

  /** The value of {@value StreamTransport#HEADER} in the response, whatever its status is. */
  public String header() {
    return header;
  }

  /** The cause of a refusal in one line; empty if the upgrade is accepted. */
  public String refusal() {
    return isAccepted() ? "" : header.substring(REFUSED.length());
  }

  /**
   * Takes the connection over after the response was written. Call it once.
   *
   * @return takes the bytes that arrive from now on
   * @throws IllegalStateException if the upgrade is refused
   */
  public Wire.Receiver attach(Wire wire) {
    if (connection == null) {
      throw new IllegalStateException("the upgrade is refused");
    }
    return connection.apply(wire);
  }
}
