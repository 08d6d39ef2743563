package io.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.client.lease.LeaseSession;
import org.junit.jupiter.api.Test;

/** The preloader hides its failures, so only this test shows that one of its steps is broken. */
class PreloaderTest {

  @Test
  void everyStepSucceedsAndReachesTheSession() throws Exception {
    assertThat(Preloader.preload()).contains(LeaseSession.class);
  }
}
