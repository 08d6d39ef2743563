package io.election.api.internal;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import javax.crypto.Mac;

/**
 * Signs an operator's request with the members' secret. The member accepts each challenge once, so
 * an eavesdropper can neither repeat nor change a request.
 */
public final class OperatorSignature {

  public static final String CHALLENGE_PATH = "/election/challenge";
  public static final String HEADER = "X-Election-Operator";

  private OperatorSignature() {}

  /** Returns the value of {@link #HEADER}: the challenge, a blank, and the signature. */
  public static String of(
      byte[] secret, String challenge, String method, String path, byte[] body) {
    Mac mac = Digests.hmac(secret);
    String request = String.join(" ", "election-operator/1", challenge, method, path) + "\n";
    mac.update(request.getBytes(StandardCharsets.UTF_8));
    return challenge + " " + HexFormat.of().formatHex(mac.doFinal(body));
  }
}
