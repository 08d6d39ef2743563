package io.election.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationFormatTest {

  @ParameterizedTest
  @CsvSource({
    "0ms, PT0S",
    "250us, PT0.00025S",
    "0.5ms, PT0.0005S",
    "100ms, PT0.1S",
    "1.5s, PT1.5S",
    "2m, PT2M",
    "600 ms, PT0.6S",
    "600MS, PT0.6S",
    "2S, PT2S",
    "+2s, PT2S",
    ".5s, PT0.5S",
    "1d, PT24H",
    "1m30s, PT90S",
    "1h 30m, PT90M",
    "24h, PT24H",
    "PT0.5S, PT0.5S",
    "P1D, PT24H"
  })
  void reads(String written, Duration duration) {
    assertThat(DurationFormat.parse(written)).isEqualTo(duration);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-1s", "PT-1S", "1m30", "1,5s", "1 000ms", "soon", "٥s", "\u0001"})
  void refusesWhatIsNone(String written) {
    assertThatThrownBy(() -> DurationFormat.parse(written))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("write it like 500ms, 1s or PT0.5S");
  }

  @ParameterizedTest
  @ValueSource(strings = {"5", "500", "0.5"})
  void saysThatABareNumberLacksItsUnit(String written) {
    assertThatThrownBy(() -> DurationFormat.parse(written))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("the unit is missing; write it like 500ms, 1s or PT0.5S");
  }

  @ParameterizedTest
  @ValueSource(strings = {"25h", "1d1s", "999999999999999999h", "PT86400.000000001S", "P106000D"})
  void refusesWhatIsLongerThanADay(String written) {
    assertThatThrownBy(() -> DurationFormat.parse(written))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("write at most one day");
  }

  @Test
  void refusesWhatNoDurationCanHold() {
    assertThatThrownBy(() -> DurationFormat.parse("P999999999999999999D"))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
