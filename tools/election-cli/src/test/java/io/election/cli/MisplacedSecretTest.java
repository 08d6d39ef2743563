package io.election.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A usage error names a misplaced setting, but shows no value that may be a secret. */
class MisplacedSecretTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "status -Delection.store.pg.url",
        "status --election.transport.pigeon.key",
        "doctor -Delection.client.password",
        "election.store.pg.url"
      })
  void theValueIsLeftOut(String words) throws Exception {
    Ran ran = Ran.election((words + "=hunter2").split(" ", -1));

    assertThat(ran.exitCode()).isEqualTo(2);
    assertThat(ran.err())
        .contains(words.replaceFirst(".* ", "") + "=...")
        .doesNotContain("hunter2");
  }
}
