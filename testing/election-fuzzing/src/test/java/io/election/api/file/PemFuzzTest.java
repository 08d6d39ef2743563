package io.election.api.file;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.election.fuzzing.PlainText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A file is refused in one line that names it, or its certificates and key survive a round trip.
 * Each input is also tried as the content of a block, because few mutations leave Base64 intact.
 */
class PemFuzzTest {

  private static final String NAME = "node.pem";

  @FuzzTest(maxDuration = "30s")
  void anyFileIsRefusedOrUnderstood(byte[] bytes) throws IOException, CertificateEncodingException {
    check(TextFile.read(NAME, new ByteArrayInputStream(bytes)));
    for (String label :
        List.of("CERTIFICATE", "PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY")) {
      check(block(label, bytes));
    }
  }

  private static void check(TextFile file) throws CertificateEncodingException {
    for (X509Certificate first : read(file, Pem::certificates).orElse(List.of())) {
      assertThat(Pem.certificates(block("CERTIFICATE", first.getEncoded()))).containsExactly(first);
      read(file, both -> Pem.privateKeyOf(both, both))
          .ifPresent(key -> assertThat(key).isEqualTo(Pem.privateKey(file)));
    }
    read(file, Pem::privateKey)
        .ifPresent(
            key ->
                assertThat(Pem.privateKey(block("PRIVATE KEY", key.getEncoded()))).isEqualTo(key));
  }

  private static <T> Optional<T> read(TextFile file, Function<TextFile, T> reader) {
    try {
      return Optional.of(reader.apply(file));
    } catch (IllegalArgumentException refused) {
      assertThat(refused).hasMessageStartingWith(NAME);
      PlainText.assertOneLine(refused.getMessage());
      return Optional.empty();
    }
  }

  private static TextFile block(String label, byte[] content) {
    String body = Base64.getEncoder().encodeToString(content);
    return TextFile.of(
        NAME, "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n");
  }
}
