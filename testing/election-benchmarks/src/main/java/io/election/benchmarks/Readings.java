package io.election.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;

/** Reads from {@code /proc} what processes take. A tick is a hundredth of a second. */
final class Readings {

  private Readings() {}

  static String machine() {
    return Markdown.format(
        "%d cores, %s %s, Java %s",
        Runtime.getRuntime().availableProcessors(),
        System.getProperty("os.name"),
        System.getProperty("os.arch"),
        System.getProperty("java.version"));
  }

  static long ticks(long pid) throws IOException {
    return sumOfStat(pid, 11, 12);
  }

  /** This includes what a launcher ran before it became the JVM. */
  static long ticksWithEndedChildren(long pid) throws IOException {
    return sumOfStat(pid, 11, 12, 13, 14);
  }

  private static long sumOfStat(long pid, int... indexes) throws IOException {
    String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return IntStream.of(indexes).mapToLong(index -> Long.parseLong(fields[index])).sum();
  }

  /** The busy time of all processors since the machine was started. */
  static long busyTicks() throws IOException {
    String[] fields = Files.readAllLines(Path.of("/proc/stat")).get(0).split(" +", -1);
    return IntStream.of(1, 2, 3, 6, 7).mapToLong(field -> Long.parseLong(fields[field])).sum();
  }

  static double residentMebibytes(long pid) throws IOException {
    return mebibytes(pid, "VmRSS:");
  }

  /** The resident memory without mapped files. */
  static double anonymousMebibytes(long pid) throws IOException {
    return mebibytes(pid, "RssAnon:");
  }

  private static double mebibytes(long pid, String kind) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
            .filter(line -> line.startsWith(kind))
            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
            .findFirst()
            .orElseThrow()
        / 1024.0;
  }
}
