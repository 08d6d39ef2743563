package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.engines.BootBuild.Kind;
import io.election.engines.BootBuild.Variant;
import io.election.engines.BootReplica.Start;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the start time of a small web application with and without the starter. The two take
 * turns, so this needs a quiet machine. It also prints the processor time of all threads.
 */
@Tag("long")
@Timeout(1800)
class SpringBootStartTimeIT {

  /** Single pairs scatter so widely that the median of a few is uncertain by several percent. */
  private static final int PAIRS = Integer.getInteger("starts", 31);

  @ParameterizedTest
  @ValueSource(strings = {BootBuild.BOOT_3, BootBuild.BOOT_4})
  void starterAddsAtMostFivePercent(String boot, @TempDir Path directory) throws Exception {
    Variant without = new Variant(boot, Kind.BASELINE);
    Variant with = new Variant(boot, Kind.WEB);
    BootBuild build = new BootBuild(directory, List.of(without, with));
    double[] ratios = new double[PAIRS];
    double[] processorRatios = new double[PAIRS];
    try (Server.Database database = new Server.Database()) {
      List<String> keys =
          List.of(
              "server.port=0",
              "spring.sql.init.mode=always",
              "spring.datasource.url=" + database.primary().url("postgres"));
      // The first start makes the schema.
      start(build.jar(without), directory, keys);
      for (int pair = 0; pair < PAIRS; pair++) {
        Start plain = start(build.jar(without), directory, keys);
        Start ours = start(build.jar(with), directory, keys);
        System.out.printf("Boot %s: %s without, %s with%n", boot, plain, ours);
        ratios[pair] = (double) ours.millis() / plain.millis();
        processorRatios[pair] = (double) ours.processorMillis() / plain.processorMillis();
      }
    }
    System.out.printf(
        "Boot %s: the starter multiplies the start time by %.3f, and its processor time by %.3f%n",
        boot, median(ratios), median(processorRatios));
    assertThat(median(ratios)).as("the median of %s", Arrays.toString(ratios)).isLessThan(1.05);
  }

  private static Start start(Path jar, Path directory, List<String> keys) throws IOException {
    try (BootReplica replica = new BootReplica(jar, directory, keys)) {
      return replica.awaitReady();
    }
  }

  private static double median(double[] values) {
    return Arrays.stream(values).sorted().toArray()[values.length / 2];
  }
}
