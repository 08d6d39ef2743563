package io.election.transport.stream;

import io.election.api.transport.Sender;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Cuts one direction of a connection into frames, and checks the MAC of each before any field is
 * read. Its buffer grows only with the bytes that have arrived, whatever length a frame claims.
 */
final class FrameReader {

  /** No older version was ever released. */
  private static final int OLDEST_PROTOCOL_VERSION = 3;

  private static final int HEAD_BYTES = 1 + Integer.BYTES;
  private static final int USUAL_BYTES = 1024;

  private final FrameMac mac;
  private final ByteBuffer length = ByteBuffer.allocate(Integer.BYTES);
  private ByteBuffer body = ByteBuffer.allocate(USUAL_BYTES);
  private int mostBytes = Frame.MOST_BYTES_OF_FIRST;
  private int protocolVersion = Sender.CURRENT_PROTOCOL_VERSION;
  private @Nullable Sender sender;
  private int senderBytes;

  /** The MAC of a frame is wrong. */
  static final class WrongMacException extends ProtocolException {
    private static final long serialVersionUID = 1L;

    WrongMacException() {
      super("a frame is not signed with the secret of this cluster, or was changed or replayed");
    }
  }

  FrameReader(FrameMac mac) {
    this.mac = mac;
  }

  /**
   * Consumes bytes up to the end of the next frame.
   *
   * @return null if all bytes are consumed and the frame is incomplete
   * @throws ProtocolException if the stream is corrupt; the connection must be closed
   */
  @Nullable Frame next(ByteBuffer bytes) throws ProtocolException {
    while (collect(bytes)) {
      Frame frame = authenticate();
      if (frame.type() != Frame.SENDER) {
        return frame;
      }
      readSender(frame.fields());
    }
    return null;
  }

  /** Why the peer's messages cannot be read; empty if its protocol version is known. */
  Optional<String> unknownProtocol() {
    return isKnownProtocol()
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.ROOT,
                "protocol version %d is not spoken here, only %d",
                protocolVersion,
                Sender.CURRENT_PROTOCOL_VERSION));
  }

  /**
   * The sender of the latest peer message.
   *
   * @throws IllegalArgumentException if no readable one was announced
   */
  Sender sender() {
    if (sender == null) {
      throw new IllegalArgumentException(unknownProtocol().orElse("the message has no sender"));
    }
    return sender;
  }

  /** The memory for the incomplete frame and for the sender. */
  int bufferedBytes() {
    return body.capacity() + senderBytes;
  }

  private boolean isKnownProtocol() {
    return protocolVersion >= OLDEST_PROTOCOL_VERSION
        && protocolVersion <= Sender.CURRENT_PROTOCOL_VERSION;
  }

  private void readSender(FieldReader fields) throws ProtocolException {
    senderBytes = fields.remainingBytes();
    try {
      protocolVersion = fields.int32();
      sender = isKnownProtocol() ? PeerCodec.readSender(fields, protocolVersion) : null;
    } catch (IllegalArgumentException malformed) {
      throw new ProtocolException(
          "the sender is unreadable: " + PeerText.printable(malformed.getMessage()));
    }
  }

  private boolean collect(ByteBuffer bytes) throws ProtocolException {
    while (length.hasRemaining() && bytes.hasRemaining()) {
      length.put(bytes.get());
    }
    if (length.hasRemaining()) {
      return false;
    }
    int size = length.getInt(0);
    if (size < HEAD_BYTES + mac.tagBytes() || size > mostBytes) {
      throw new ProtocolException(
          "a frame has the length " + size + ", and the limit is " + mostBytes + " bytes");
    }
    int count = Math.min(size - body.position(), bytes.remaining());
    if (count > body.remaining()) {
      int capacity = Math.min(size, 2 * (body.position() + count));
      body = ByteBuffer.allocate(capacity).put(body.flip());
    }
    bytes.get(body.array(), body.position(), count);
    return body.position(body.position() + count).position() == size;
  }

  private Frame authenticate() throws ProtocolException {
    byte[] frame = body.array();
    int size = body.position();
    int content = size - mac.tagBytes();
    length.clear();
    body = frame.length > USUAL_BYTES ? ByteBuffer.allocate(USUAL_BYTES) : body.clear();
    byte[] expected = mac.next(ByteBuffer.wrap(frame, 0, content));
    if (!MessageDigest.isEqual(expected, Arrays.copyOfRange(frame, content, size))) {
      throw new WrongMacException();
    }
    mostBytes = Frame.MOST_BYTES;
    FieldReader fields = new FieldReader(ByteBuffer.wrap(frame, 0, content));
    return new Frame(fields.int8(), fields.int32(), fields);
  }
}
