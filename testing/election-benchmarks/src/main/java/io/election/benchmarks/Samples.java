package io.election.benchmarks;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** The results of repeated trials. */
final class Samples {

  private final List<Double> sorted = new ArrayList<>();

  void add(double value) {
    sorted.add(value);
    Collections.sort(sorted);
  }

  int count() {
    return sorted.size();
  }

  double quantile(double share) {
    return sorted.get((int) Math.round(share * (sorted.size() - 1)));
  }

  double median() {
    return quantile(0.5);
  }

  /** The cells of a table with these quantiles, in milliseconds. */
  String cells(double... shares) {
    return Arrays.stream(shares)
        .mapToObj(share -> Markdown.format("%.0f ms", quantile(share)))
        .collect(Collectors.joining(" | "));
  }

  static double millisSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e6;
  }
}
