package io.election.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ForwardedSignalsTest {

  @Test
  void theProcessGroupIsReadBehindANameWithBracketsAndBlanks() {
    assertThat(ForwardedSignals.group("9 (a) S 1 2) S 1 9551 77 34816 78 4194304 1"))
        .isEqualTo("9551");
  }
}
