package io.election.transport.stream;

import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.Sender;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the frames of one direction of a connection. The caller must send them in the order in
 * which it encoded them, and must send all of them.
 */
final class FrameWriter {

  private final FrameMac mac;
  private @Nullable Sender announced;

  FrameWriter(FrameMac mac) {
    this.mac = mac;
  }

  ByteBuffer request(int call, PeerRequest request) {
    FieldWriter out = announce(request.sender());
    int start = begin(out, Frame.PEER, call);
    PeerCodec.writeRequest(out, request);
    return end(out, start);
  }

  ByteBuffer response(int call, PeerResponse response) {
    FieldWriter out = announce(response.sender());
    int start = begin(out, Frame.PEER, call);
    PeerCodec.writeResponse(out, response);
    return end(out, start);
  }

  ByteBuffer frame(int type, int call, Consumer<FieldWriter> fields) {
    FieldWriter out = new FieldWriter();
    int start = begin(out, type, call);
    fields.accept(out);
    return end(out, start);
  }

  ByteBuffer empty(int type, int call) {
    FieldWriter out = new FieldWriter();
    return end(out, begin(out, type, call));
  }

  private FieldWriter announce(Sender sender) {
    FieldWriter out = new FieldWriter();
    if (!sender.equals(announced)) {
      int start = begin(out, Frame.SENDER, 0);
      PeerCodec.writeSender(out, sender);
      end(out, start);
      announced = sender;
    }
    return out;
  }

  private static int begin(FieldWriter out, int type, int call) {
    int start = out.beginGroup();
    out.int8(type).int32(call);
    return start;
  }

  private ByteBuffer end(FieldWriter out, int start) {
    out.endGroup(start, mac.tagBytes());
    byte[] tag = mac.next(out.written().position(start));
    return out.raw(tag, tag.length).written();
  }
}
