package io.election.member.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.Allocations;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class KeySpellingTest {

  /** A node's file may have thousands of keys of other programs. */
  @Test
  void aForeignKeyIsDismissedCheaply() {
    String foreign = "shop.tenants.12345.address";
    assertThat(KeySpelling.nearest(foreign)).isEmpty();

    assertThat(Allocations.bytesOf(() -> KeySpelling.nearest(foreign).ifPresent(_ -> {})))
        .isLessThan(KeyTable.DEFAULTS.size() * 500L);
  }

  @Test
  void twoMistakesAreNearAndThreeAreNot() {
    for (String key : KeyTable.DEFAULTS.keySet()) {
      assertThat(KeySpelling.nearest(key.toUpperCase(Locale.ROOT))).contains(key);
      assertThat(KeySpelling.nearest("qq" + key)).contains(key);
      assertThat(KeySpelling.nearest(key.substring(2))).contains(key);
      assertThat(KeySpelling.nearest("qq" + key.substring(2))).contains(key);
      assertThat(KeySpelling.nearest("qqq" + key.substring(3))).isEmpty();
    }
  }
}
