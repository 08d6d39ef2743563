package io.election.transport.stream;

import io.election.api.internal.Digests;
import java.nio.ByteBuffer;
import java.util.Arrays;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates the frames of one direction of one connection. The tag covers the frame's position
 * in the stream, so a frame that is replayed, reordered or follows a gap fails the check.
 */
final class FrameMac {

  /** For members without a shared secret. */
  static final FrameMac NONE = new FrameMac(null);

  private static final int TAG_BYTES = 16;

  private final @Nullable Mac mac;
  private final ByteBuffer position = ByteBuffer.allocate(Long.BYTES);
  private long frames;

  private FrameMac(@Nullable Mac mac) {
    this.mac = mac;
  }

  static FrameMac withKey(byte[] key) {
    return new FrameMac(Digests.hmac(key));
  }

  int tagBytes() {
    return mac == null ? 0 : TAG_BYTES;
  }

  /** The tag of the next frame. */
  byte[] next(ByteBuffer content) {
    if (mac == null) {
      return new byte[0];
    }
    mac.update(position.putLong(0, frames++).array());
    mac.update(content);
    return Arrays.copyOf(mac.doFinal(), TAG_BYTES);
  }
}
