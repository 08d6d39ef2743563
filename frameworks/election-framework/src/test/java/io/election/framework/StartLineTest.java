package io.election.framework;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartLineTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0|0|0|    |   |
          0|0|0|shop|   |, and campaigns for shop once your code uses that election
          0|1|0|shop|   |, and guards 1 lock
          1|0|2|    |   |, and guards 1 job and 2 message listeners
          3|2|1|    |/e/|, and guards 3 jobs, 2 locks and 1 message listener; the dashboard is at /e/
          """)
  void namesOnlyWhatTheApplicationHas(
      int jobs, int locks, int listeners, String idle, String dashboard, String end) {
    StartLine line =
        new StartLine(
            jobs, locks, listeners, Optional.ofNullable(idle), Optional.ofNullable(dashboard));

    assertThat(line.text()).isEqualTo("Election has started" + Optional.ofNullable(end).orElse(""));
  }
}
