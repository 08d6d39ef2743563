package io.election.api.internal;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Released replicas write and compare these texts. */
class StoredTextsTest {

  private static final Map<String, String> RELEASED =
      Map.ofEntries(
          entry("MARKED_INSTANCE", "jobs-"),
          entry("RESERVED_FOR_MARKED", "(keeps job records)"),
          entry("RELEASED", "(released)"),
          entry("SHARED_RUN", "shared-"),
          entry("EARLIER_RUNS", "-earlier"),
          entry("NOT_REPEATED", "the run was abandoned, and its firing is not repeated"),
          entry("RETRY_OWED", "; a retry is owed"),
          entry("NO_RETRY_OWED", "; no retry is owed"),
          entry("REPLACED", "replaced: "),
          entry("FORGOTTEN", "forgotten: "),
          entry("CLAIMED_FOR", " for the election "));

  @Test
  void eachTextIsAsReleased() throws IllegalAccessException {
    Map<String, Object> present = new HashMap<>();
    for (Field field : StoredTexts.class.getFields()) {
      present.put(field.getName(), field.get(null));
    }
    assertThat(present).isEqualTo(RELEASED);
  }

  @Test
  void manualListsEachText() {
    assertThat(Path.of("../docs/internals/persistence-order.md"))
        .content(StandardCharsets.UTF_8)
        .contains(RELEASED.values());
  }
}
