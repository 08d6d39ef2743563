package io.election.api.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretFileTest {

  private static final String SECRET = "0123456789abcdef";

  private static List<String> secrets(String text) {
    return SecretFile.sharedSecrets(TextFile.of("secret", text), 16);
  }

  @ParameterizedTest
  @ValueSource(strings = {"S", "S\n", "S\r\n", "S\r", "\uFEFFS", "\n \tS \t\n\n"})
  void whiteSpaceAndMarksAreNoPartOfASecret(String form) {
    String text = form.replace("S", SECRET);

    assertThat(secrets(text)).containsExactly(SECRET);
    assertThat(SecretFile.line(TextFile.of("password", text))).isEqualTo(SECRET);
  }

  @ParameterizedTest
  @ValueSource(strings = {"#k3J9;//a#bcdefghij", "correct horse battery", "\"quoted at the start"})
  void anUnusualSecretMeansWhatItMeant(String secret) {
    assertThat(secrets(secret + "\n")).containsExactly(secret);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"S\"", "“S”", "S # the new one", "S\u00A0", "\u200BS"})
  void aDecoratedSecretIsTakenLiterallyAsByTheFirstVersion(String form) {
    String line = form.replace("S", SECRET);

    assertThat(secrets(line + " \r\n")).containsExactly(line);
  }

  @Test
  void aBlankMarksASecondSecretThatBeginsLikeAComment() {
    assertThat(secrets(SECRET + "\n #" + SECRET)).containsExactly(SECRET, "#" + SECRET);
  }

  static Stream<Arguments> misread() {
    return Stream.of(
        Arguments.of("# the secret of our cluster", ":1: a comment"),
        Arguments.of("S\n  // replaced last week", ":2: a comment"),
        Arguments.of("#S\nS", ":1: a comment"),
        Arguments.of("S\n\u00A0 // replaced last week", ":2: a comment"),
        Arguments.of("\u200B# the secret of our cluster", ":1: a comment"),
        Arguments.of("0123 # the new secret", ":1: a comment"),
        Arguments.of("S\n\n0123", ":3: a secret has at least 16 characters"),
        Arguments.of(" \n", " is empty"));
  }

  @ParameterizedTest
  @MethodSource("misread")
  void refusesWhatWouldBeAnotherSecretAndNeverRepeatsIt(String form, String cause) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> secrets(form.replace("S", SECRET)))
        .withMessageStartingWith("secret" + cause)
        .withMessageNotContaining("0123");
  }

  @Test
  void aPasswordIsOneLineOfAnyText() {
    assertThat(SecretFile.line(TextFile.of("password", "# \"a\"\n"))).isEqualTo("# \"a\"");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SecretFile.line(TextFile.of("password", "# of ada\npw")))
        .withMessage("password has 2 lines; it must hold one line and no comment");
  }
}
