package io.election.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.DictionaryEntries;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.election.api.file.TextFile;
import io.election.fuzzing.PlainText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A properties or {@code .env} file is read, or refused in one line that names it. A clean
 * properties file means the same as to {@link Properties}, except for blanks after a value.
 */
class PropertiesFileFuzzTest {

  private static final String NAME = "application.properties";

  /** Marks, other encodings, and comments that Java does not know. */
  private static final Pattern UNCLEAN = Pattern.compile("(?m)[^ -~\t\f\r\n]|^[ \t\f]*(;|//)");

  @FuzzTest(maxDuration = "30s")
  @DictionaryEntries({"election.", "quarkus.", "node.id", "export ", "%h2.", "${", "\\u00", "C:\\"})
  void anyFileIsRefusedOrReadAsJavaReadsIt(byte[] bytes) throws IOException {
    TextFile file = TextFile.read(NAME, new ByteArrayInputStream(bytes));
    read(file, PropertiesFile::environment);
    Map<String, String> plain = read(file, PropertiesFile::plain);
    Map<String, String> configuration = read(file, PropertiesFile::configuration);
    if (plain == null || UNCLEAN.matcher(file.asPlainUtf8()).find()) {
      return;
    }
    Properties expected = new Properties();
    expected.load(new StringReader(file.asPlainUtf8()));
    // Whether Java makes an empty key of a lone backslash depends on the line end after it.
    expected.remove("");
    plain.remove("");
    assertThat(plain).isEqualTo(expected);
    if (configuration != null) {
      configuration.remove("");
      assertThat(configuration.keySet()).isEqualTo(plain.keySet());
      plain.forEach(
          (key, value) -> assertThat(configuration.get(key)).isIn(value, value.stripTrailing()));
    }
  }

  /** Returns null if the file is refused. */
  private static Map<String, String> read(
      TextFile file, Function<TextFile, Map<String, String>> reader) {
    try {
      return reader.apply(file);
    } catch (IllegalArgumentException refused) {
      assertThat(refused).hasMessageStartingWith(NAME);
      PlainText.assertOneLine(new StartRefused("%s", refused.getMessage()).reason());
      return null;
    }
  }
}
