package io.election.transport.stream;

import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Objects;

/** Passes messages through the frames of a connection that exists only in memory. Thread-safe. */
final class CodecRehearsal {

  private final FrameWriter writer;
  private final FrameReader reader;

  CodecRehearsal(boolean withMac) {
    byte[] key = new byte[32];
    writer = new FrameWriter(withMac ? FrameMac.withKey(key) : FrameMac.NONE);
    reader = new FrameReader(withMac ? FrameMac.withKey(key) : FrameMac.NONE);
    read(writer.empty(Frame.PING, 1));
  }

  synchronized PeerRequest pass(PeerRequest request) {
    return PeerCodec.readRequest(read(writer.request(1, request)), reader.sender());
  }

  synchronized PeerResponse pass(PeerResponse response) {
    return PeerCodec.readResponse(read(writer.response(1, response)), reader.sender());
  }

  private FieldReader read(ByteBuffer frames) {
    try {
      return Objects.requireNonNull(reader.next(frames)).fields();
    } catch (ProtocolException unreadable) {
      throw new IllegalArgumentException(unreadable.getMessage(), unreadable);
    }
  }
}
