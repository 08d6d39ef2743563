package io.election.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A {@code synchronized} beside a {@code BargingMonitor} compiles, but excludes nobody (S7). */
class MonitorsTest {
  private static final Pattern ENTERS = Pattern.compile("try \\(var _ = \\S+\\.enter\\(\\)\\)");
  private static final Pattern SYNCHRONIZED = Pattern.compile("\\bsynchronized ");

  @Test
  void noClassHasBothKinds() throws IOException {
    List<Path> entering = new ArrayList<>();
    List<Path> mixed = new ArrayList<>();
    for (Path file : MainSources.all()) {
      String source = Files.readString(file);
      if (ENTERS.matcher(source).find()) {
        (SYNCHRONIZED.matcher(source).find() ? mixed : entering).add(file);
      }
    }

    assertThat(mixed).isEmpty();
    assertThat(entering).anyMatch(file -> file.endsWith("LeaseKeeper.java"));
  }
}
