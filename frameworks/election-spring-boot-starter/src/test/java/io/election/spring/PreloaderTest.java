package io.election.spring;

import static org.assertj.core.api.Assertions.assertThatNoException;

import org.junit.jupiter.api.Test;

/** The preloader hides its failures, so only this test shows that one of its steps is broken. */
class PreloaderTest {

  @Test
  void everyStepSucceeds() {
    assertThatNoException().isThrownBy(Preloader::preload);
  }
}
