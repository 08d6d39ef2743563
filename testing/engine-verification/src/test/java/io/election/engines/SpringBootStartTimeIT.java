package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.engines.BootBuild.Kind;
import io.election.engines.BootBuild.Variant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the start time of a small web application with and without the starter. A machine's
 * speed varies from second to second by more than the difference. So both start at once and run in
 * alternate time slices, in which each has the whole machine.
 */
@Tag("long")
@Timeout(1800)
class SpringBootStartTimeIT {

  private static final int PAIRS = Integer.getInteger("starts", 21);
  private static final long SLICE_NANOS = 100_000_000;
  private static final String FLAGS =
      System.getProperty("start.flags", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx160m");

  /** A process that runs only in its slices. */
  private static final class SlicedStart implements AutoCloseable {

    private final BootReplica replica;
    private long nanos;

    SlicedStart(Path jar, Path directory, List<String> keys)
        throws IOException, InterruptedException {
      replica = new BootReplica(java(), jar, directory, keys);
      long beganNanos = System.nanoTime();
      replica.freeze();
      nanos = System.nanoTime() - beganNanos;
    }

    /** Returns whether it is ready. */
    boolean runSlice() throws IOException, InterruptedException {
      if (replica.isReady()) {
        return true;
      }
      replica.thaw();
      long beganNanos = System.nanoTime();
      while (System.nanoTime() - beganNanos < SLICE_NANOS && !replica.isReady()) {
        Thread.sleep(10);
      }
      replica.freeze();
      nanos += System.nanoTime() - beganNanos;
      return false;
    }

    @Override
    public void close() {
      replica.close();
    }
  }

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
        first.awaitReady();
      }
      for (int pair = 0; pair < PAIRS; pair++) {
        try (SlicedStart plain = new SlicedStart(build.jar(without), directory, keys);
            SlicedStart ours = new SlicedStart(build.jar(with), directory, keys)) {
          runInTurns(plain, ours);
          System.out.printf(
              "Boot %s: %d ms without, %d ms with%n",
              boot, plain.nanos / 1_000_000, ours.nanos / 1_000_000);
          ratios[pair] = (double) ours.nanos / plain.nanos;
        }
      }
    }
    double median = Arrays.stream(ratios).sorted().toArray()[PAIRS / 2];
    System.out.printf("Boot %s: the starter multiplies the start time by %.3f%n", boot, median);
    assertThat(median).as("the median of %s", Arrays.toString(ratios)).isLessThan(1.05);
  }

  private static void runInTurns(SlicedStart one, SlicedStart other)
      throws IOException, InterruptedException {
    boolean areReady = false;
    while (!areReady) {
      boolean isOneReady = one.runSlice();
      areReady = other.runSlice() && isOneReady;
    }
  }

  private static List<String> java() {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    Arrays.stream(FLAGS.split(" ", -1)).filter(flag -> !flag.isEmpty()).forEach(command::add);
    return command;
  }
}
