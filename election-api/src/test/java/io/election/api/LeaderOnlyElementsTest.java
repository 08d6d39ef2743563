package io.election.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

class LeaderOnlyElementsTest {

  /** The hashCode of a compiled AnnotationLiteral calls each element, and fails on a new one. */
  @Test
  void hasOnlyTheReleasedElements() {
    assertThat(LeaderOnly.class.getDeclaredMethods())
        .extracting(Method::getName)
        .containsExactlyInAnyOrder("value", "onFollower");
  }
}
