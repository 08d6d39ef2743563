package io.election.framework.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The choices of version 0.8.0. A star stands for every value, and a dash for a missing key. */
class FenceRowChoiceTest {

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # kind,        key,   replaces engine, fake, own database, choice
          ORDINARY,      *,     *,     *,     *,     SHARED
          LONE_DEV_MODE, true,  *,     *,     *,     DEV
          LONE_DEV_MODE, false, *,     *,     *,     SHARED
          LONE_DEV_MODE, -,     false, *,     *,     SHARED
          LONE_DEV_MODE, -,     true,  true,  *,     SHARED
          LONE_DEV_MODE, -,     true,  false, *,     DEV
          LONE_TEST,     true,  *,     *,     *,     TEST
          LONE_TEST,     false, *,     *,     *,     SHARED
          LONE_TEST,     -,     false, *,     *,     SHARED
          LONE_TEST,     -,     true,  true,  *,     SHARED
          LONE_TEST,     -,     true,  false, true,  SHARED
          LONE_TEST,     -,     true,  false, false, SHARED_AT_RISK
          """)
  void chooses(
      RunFacts.Kind kind,
      String keys,
      String replacesEngine,
      String hasFake,
      String hasOwnDatabase,
      FenceRowChoice choice) {
    for (String key : keys.equals("*") ? List.of("true", "false", "-") : List.of(keys)) {
      Optional<Boolean> value =
          key.equals("-") ? Optional.empty() : Optional.of(Boolean.parseBoolean(key));
      for (boolean replaces : values(replacesEngine)) {
        for (boolean fake : values(hasFake)) {
          for (boolean own : values(hasOwnDatabase)) {
            RunFacts run = new RunFacts(kind, () -> replaces, () -> own);

            assertThat(FenceRowChoice.of(run, () -> value, () -> fake))
                .as("key %s, replaces %s, fake %s, own database %s", key, replaces, fake, own)
                .isEqualTo(choice);
          }
        }
      }
    }
  }

  private static List<Boolean> values(String cell) {
    return cell.equals("*") ? List.of(true, false) : List.of(Boolean.parseBoolean(cell));
  }
}
