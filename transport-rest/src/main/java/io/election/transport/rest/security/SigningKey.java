package io.election.transport.rest.security;

import io.election.api.internal.Digests;
import io.election.api.transport.SharedSecret;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;

/** Signs with the cluster's secret (HMAC with SHA-256, RFC 2104). Safe for use by any thread. */
public final class SigningKey {

  private static final HexFormat HEX = HexFormat.of();

  private final byte[] key;

  /** The key that members sign with. */
  public SigningKey(SharedSecret secret) {
    this(secret.bytes().get(0));
  }

  private SigningKey(byte[] secret) {
    key = secret.clone();
  }

  /** All keys that members may have signed with. */
  public static List<SigningKey> believed(SharedSecret secret) {
    return secret.bytes().stream().map(SigningKey::new).toList();
  }

  /** The signature of these lines, none of which holds a line feed, as 64 hexadecimal digits. */
  String sign(String... lines) {
    Mac mac = Digests.hmac(key);
    return HEX.formatHex(mac.doFinal(String.join("\n", lines).getBytes(StandardCharsets.UTF_8)));
  }

  /** Whether this is the signature of these lines. How long it takes does not tell how wrong. */
  boolean hasSigned(String signature, String... lines) {
    return MessageDigest.isEqual(
        sign(lines).getBytes(StandardCharsets.US_ASCII),
        signature.getBytes(StandardCharsets.US_ASCII));
  }

  /** What stands for a body among the lines: its SHA-256. */
  static String digest(byte[] body) {
    return HEX.formatHex(Digests.sha256().digest(body));
  }
}
