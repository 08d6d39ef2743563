package io.election.api.file;

import io.election.api.log.QueuedLogger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads passwords, tokens and shared secrets. It refuses as {@link TextFile} does. */
public final class SecretFile {

  private static final Pattern COMMENT = Pattern.compile("^(#+|//|;)(\\s|$)|\\s#+\\s");

  private SecretFile() {}

  /** A password or a token: the only line that is not blank, without white space around it. */
  public static String line(TextFile file) {
    List<String> lines = file.lines();
    List<Integer> filled = filled(file, lines);
    if (filled.size() > 1) {
      throw file.refusal("has " + filled.size() + " lines; it must hold one line and no comment");
    }
    return secret(file, lines, filled.get(0));
  }

  /**
   * Shared secrets: each line that is not blank, taken literally as version 0.1.0 does. A line that
   * is only a comment is refused: it could be guessed, and that version signs with it.
   *
   * @param shortest the fewest characters of a secret
   */
  public static List<String> sharedSecrets(TextFile file, int shortest) {
    List<String> lines = file.lines();
    List<Integer> filled = filled(file, lines);
    List<String> secrets = new ArrayList<>();
    for (int index : filled) {
      String secret = lines.get(index).strip();
      Matcher comment = COMMENT.matcher(secret.replaceFirst("^[\\h\\p{Cf}]+", ""));
      boolean hasComment = comment.find();
      // A random secret may begin with #. Beside another one, it looks commented out.
      if ((hasComment && comment.start() < shortest)
          || (filled.size() > 1 && lines.get(index).startsWith("#"))) {
        throw file.refusal(index + 1, "a comment would become part of a secret; remove it");
      }
      if (secret.length() < shortest) {
        throw file.refusal(
            index + 1,
            "a secret has at least " + shortest + " characters; openssl rand -hex 32 makes one");
      }
      if (hasComment || TextFile.isQuoted(secret) || !TextFile.visible(secret).equals(secret)) {
        QueuedLogger.create()
            .log(
                Level.WARNING,
                file
                    + ":"
                    + (index + 1)
                    + ": quotes, comments and invisible characters are part of the secret, so all members need the same line");
      }
      secrets.add(secret);
    }
    return secrets;
  }

  private static List<Integer> filled(TextFile file, List<String> lines) {
    List<Integer> filled = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      if (!lines.get(i).isBlank()) {
        filled.add(i);
      }
    }
    if (filled.isEmpty()) {
      throw file.refusal("is empty");
    }
    return filled;
  }

  private static String secret(TextFile file, List<String> lines, int index) {
    String secret = lines.get(index).strip();
    for (int edge : new int[] {secret.codePointAt(0), secret.codePointBefore(secret.length())}) {
      if (TextFile.isInvisible(edge)) {
        throw file.refusal(
            index + 1,
            "the invisible character "
                + TextFile.visible(Character.toString(edge))
                + " would become part of the secret; remove it");
      }
    }
    return secret;
  }
}
