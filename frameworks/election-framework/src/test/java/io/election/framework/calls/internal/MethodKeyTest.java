package io.election.framework.calls.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.election.api.LockEach;
import io.election.api.internal.keys.KeySets;
import io.election.framework.internal.KeyMark;
import java.util.AbstractList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class MethodKeyTest {
  static final class Accounts {
    void close(@LockEach List<Integer> ids) {}
  }

  private final MethodKey key = MethodKey.of(KeyMark.allOf(Accounts.class));

  @Test
  void theFirstKeyTooManyEndsTheCall() {
    AtomicInteger reads = new AtomicInteger();
    List<Integer> ids =
        new AbstractList<>() {
          @Override
          public Integer get(int index) {
            reads.incrementAndGet();
            return index;
          }

          @Override
          public int size() {
            return 100_000;
          }
        };

    assertThatIllegalArgumentException()
        .isThrownBy(() -> key.nameOf("account", new Object[] {ids}))
        .withMessageContaining("more than 1,000 keys");
    assertThat(reads).hasValue(KeySets.MOST + 1);
  }

  @Test
  void aRepeatedKeyCountsOnce() {
    String set = key.nameOf("account", new Object[] {Collections.nCopies(5_000, 7)});

    assertThat(KeySets.namesIn(set)).hasSize(1);
  }
}
