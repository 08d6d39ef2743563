package io.election.layers.calls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A case may break an invariant of the data only if users are told so. */
class LimitTest {
  @Test
  void manualListsEachLimit() throws IOException {
    String page = Files.readString(Path.of("../../docs/reference/locks.md"));
    int start = page.indexOf("## Limits");
    String section = page.substring(start, page.indexOf("\n## ", start));

    assertThat(Limit.values()).allSatisfy(limit -> assertThat(section).contains(limit.listedAs));
  }
}
