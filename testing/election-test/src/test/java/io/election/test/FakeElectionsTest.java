package io.election.test;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FakeElectionsTest {

  @Test
  void eachNameIsWonOnItsOwn() {
    FakeElections elections = new FakeElections();

    elections.election("billing").grant();

    assertThat(elections.election("billing").isLeader()).isTrue();
    assertThat(elections.election("reports").isLeader()).isFalse();
  }
}
