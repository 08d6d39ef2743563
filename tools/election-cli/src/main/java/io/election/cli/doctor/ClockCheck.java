package io.election.cli.doctor;

import io.election.cli.doctor.ExaminedNode.Reading;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Optional;

/**
 * Whether the nodes' clocks run at rates that differ by less than the lease allows for (rule L5).
 */
final class ClockCheck {

  /** Real clocks differ by a hundredth of a percent; much more is a clock that is not well. */
  private static final double SUSPICIOUS = 0.005;

  private ClockCheck() {}

  static Finding of(List<ExaminedNode> nodes, double maxClockDrift) {
    Map<String, Rate> rates = new LinkedHashMap<>();
    List<String> silent = new ArrayList<>();
    for (ExaminedNode node : nodes) {
      Rate.of(node.samples())
          .ifPresentOrElse(rate -> rates.put(node.name(), rate), () -> silent.add(node.name()));
    }
    if (!silent.isEmpty()) {
      return Finding.skipped(
          "clocks", "not measured: no reading of its clock came from " + String.join(", ", silent));
    }
    Comparator<Entry<String, Rate>> byRate =
        Comparator.comparingDouble(each -> each.getValue().rate());
    Entry<String, Rate> slowest = Collections.min(rates.entrySet(), byRate);
    Entry<String, Rate> fastest = Collections.max(rates.entrySet(), byRate);
    double difference = fastest.getValue().rate() / slowest.getValue().rate() - 1;
    double error = fastest.getValue().error() + slowest.getValue().error();
    String measured =
        String.format(
            Locale.ROOT,
            "rates differ by %s (to within %s), %s are allowed",
            percent(difference),
            percent(error),
            percent(maxClockDrift));
    String suspects = slowest.getKey() + " runs slow or " + fastest.getKey() + " fast";
    if (error > maxClockDrift) {
      return Finding.skipped("clocks", measured + "; too imprecise, raise --samples");
    }
    if (difference > maxClockDrift) {
      return Finding.fail(
          "clocks",
          String.format(
              Locale.ROOT,
              "%s: %s, and two leaders are possible; fix the clock or raise election.max-clock-drift",
              measured,
              suspects));
    }
    if (difference - error > SUSPICIOUS) {
      return Finding.warn(
          "clocks",
          String.format(
              Locale.ROOT, "%s, but %s, which is unusual for a healthy clock", measured, suspects));
    }
    return Finding.ok("clocks", measured);
  }

  private static String percent(double share) {
    return String.format(Locale.ROOT, "%.2f %%", share * 100);
  }

  /**
   * How fast a node's election clock runs, measured against this machine's.
   *
   * @param rate 1 where both run alike
   * @param error how far the rate may be off, because it is not known when on its way a question
   *     was answered
   */
  record Rate(double rate, double error) {

    /**
     * Compares the quickest answer of the first third with that of the last.
     *
     * @return empty if the node does not say what its clock shows, or was asked too seldom
     */
    static Optional<Rate> of(List<Reading> samples) {
      List<Reading> readings = samples.stream().filter(each -> each.uptimeNanos() != null).toList();
      int third = readings.size() / 3;
      if (third == 0) {
        return Optional.empty();
      }
      Reading first = quickest(readings.subList(0, third));
      Reading last = quickest(readings.subList(readings.size() - third, readings.size()));
      double here = middle(last) - middle(first);
      double there = uptime(last) - uptime(first);
      double unknown = (first.roundTripNanos() + last.roundTripNanos()) / 2.0;
      return Optional.of(new Rate(there / here, unknown / here));
    }

    private static Reading quickest(List<Reading> samples) {
      return samples.stream().min(Comparator.comparingLong(Reading::roundTripNanos)).orElseThrow();
    }

    private static double middle(Reading sample) {
      return sample.askedNanos() + sample.roundTripNanos() / 2.0;
    }

    private static double uptime(Reading sample) {
      Long nanos = sample.uptimeNanos();
      return nanos == null ? Double.NaN : nanos;
    }
  }
}
