package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.engines.BootBuild.Kind;
import io.election.engines.BootBuild.Variant;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the start of a small web application with and without the starter. It counts the
 * processor time of all threads until the application is ready, which other work on the machine
 * changes little.
 */
@Tag("long")
@Timeout(1800)
class SpringBootStartTimeIT {

  private static final int PAIRS = Integer.getInteger("starts", 9);

  @ParameterizedTest
  @ValueSource(strings = {BootBuild.BOOT_3, BootBuild.BOOT_4})
  void starterAddsAtMostFivePercent(String boot, @TempDir Path directory) throws Exception {
    Variant without = new Variant(boot, Kind.BASELINE);
    Variant with = new Variant(boot, Kind.WEB);
    BootBuild build = new BootBuild(directory, List.of(without, with));
    double[] ratios = new double[PAIRS];
    try (Server.Database database = new Server.Database()) {
      List<String> keys =
          List.of(
              "server.port=0",
              "spring.sql.init.mode=always",
              "spring.datasource.url=" + database.primary().url("postgres"));
      // The first start makes the schema.
      try (BootReplica first = new BootReplica(build.jar(without), directory, keys)) {
        first.awaitReadyMillis();
      }
      for (int pair = 0; pair < PAIRS; pair++) {
        // Side by side, both meet the same load.
        try (BootReplica plain = new BootReplica(build.jar(without), directory, keys);
            BootReplica ours = new BootReplica(build.jar(with), directory, keys)) {
          long plainMillis = plain.awaitReadyMillis();
          long ourMillis = ours.awaitReadyMillis();
          System.out.printf("Boot %s: %d ms without, %d ms with%n", boot, plainMillis, ourMillis);
          ratios[pair] = (double) ourMillis / plainMillis;
        }
      }
    }
    Arrays.sort(ratios);
    assertThat(ratios[PAIRS / 2]).as("the median of %s", Arrays.toString(ratios)).isLessThan(1.05);
  }
}
