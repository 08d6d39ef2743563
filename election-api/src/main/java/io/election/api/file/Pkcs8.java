package io.election.api.file;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.HexFormat;

/** Wraps OpenSSL's older forms of a private key in PKCS #8 (RFC 5208), which alone Java reads. */
final class Pkcs8 {

  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 0x04;
  private static final byte CURVE = (byte) 0xA0;

  private static final byte[] VERSION = HexFormat.of().parseHex("020100");
  private static final byte[] RSA = HexFormat.of().parseHex("06092a864886f70d0101010500");
  private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");

  private Pkcs8() {}

  /** Wraps a key in PKCS #1. */
  static byte[] ofRsa(byte[] key) {
    return element(SEQUENCE, VERSION, element(SEQUENCE, RSA), element(OCTET_STRING, key));
  }

  /** Wraps a key in SEC 1 (RFC 5915). Java refuses the result if the key names no curve. */
  static byte[] ofEc(byte[] key) {
    return element(
        SEQUENCE, VERSION, element(SEQUENCE, EC, curve(key)), element(OCTET_STRING, key));
  }

  /** The version and the secret come before the curve; each is shorter than 128 bytes. */
  private static byte[] curve(byte[] key) {
    int at = key.length > 1 && key[1] < 0 ? 2 + (key[1] & 0x7F) : 2;
    while (at + 1 < key.length && key[at + 1] >= 0) {
      int end = at + 2 + key[at + 1];
      if (key[at] == CURVE) {
        return Arrays.copyOfRange(key, at + 2, end);
      }
      at = end;
    }
    return new byte[0];
  }

  private static byte[] element(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    ByteArrayOutputStream element = new ByteArrayOutputStream();
    element.write(tag);
    if (length > 0xFF) {
      element.write(0x82);
      element.write(length >> 8);
    } else if (length > 0x7F) {
      element.write(0x81);
    }
    element.write(length);
    Arrays.stream(parts).forEach(element::writeBytes);
    return element.toByteArray();
  }
}
