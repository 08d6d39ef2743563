package io.election.cli.simulate;

import io.election.api.DurationFormat;
import io.election.cli.output.TimeText;
import io.election.simulator.study.Failover;
import io.election.simulator.study.Figure16.Comparison;
import io.election.simulator.study.Figure16.Panel;
import io.election.simulator.study.Figure16Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Figure 16 as a table and as a picture, with the model that it comes from. */
final class Figure16Report {

  private static final String ROW = "%-12s %10s %10s %6s %10s %6s %10s %6s %10s";

  private Figure16Report() {}

  static List<String> table(List<Comparison> comparisons, int trials, int seed) {
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            "%d servers, round trip %s and disk write %s (each +-50 %%); the leader crashes within",
            Figure16Trial.SERVERS,
            DurationFormat.milliseconds(Figure16Trial.ROUND_TRIP),
            DurationFormat.milliseconds(Figure16Trial.WRITE)));
    lines.add(
        String.format(
            Locale.ROOT,
            "half the shortest timeout after a last round of heartbeats; %d of the 4 survivors cannot",
            Figure16Trial.NOT_ELIGIBLE));
    lines.add(
        String.format(Locale.ROOT, "be elected. %d crashes a setting, seed %d.", trials, seed));
    lines.add("");
    lines.add("Medians, and each in published ones:");
    lines.add(
        String.format(
            Locale.ROOT,
            ROW,
            "TIMEOUTS",
            "PUBLISHED",
            "PLAIN",
            "",
            "ENGINE",
            "",
            "TO LEASE",
            "",
            "2ND ROUND"));
    comparisons.forEach(comparison -> lines.add(row(comparison)));
    lines.add("");
    lines.add(
        "Plain: a model of Raft without pre-vote, leader stickiness and lease (never: not in");
    lines.add("ten minutes).");
    lines.add("Engine: this engine, from the crash until a majority has elected, without the");
    lines.add("pre-vote; the sense of the figure. To lease: the whole gap that clients see.");
    lines.add("2nd round: how often nobody was elected at the first attempt.");
    return lines;
  }

  private static String row(Comparison comparison) {
    double published = comparison.published().medianMillis();
    String label = comparison.published().setting().label();
    if (comparison.failovers().isEmpty()) {
      return String.format(
          Locale.ROOT, ROW, label, time(published), "", "", "no leader", "", "", "", "");
    }
    double model = comparison.model().medianMillis();
    long second = comparison.failovers().stream().filter(Failover::neededSecondRound).count();
    return String.format(
        Locale.ROOT,
        ROW,
        label,
        time(published),
        comparison.modelElects() ? time(model) : "never",
        comparison.modelElects() ? ratio(model / published) : "",
        time(comparison.plain().medianMillis()),
        ratio(comparison.ratio()),
        time(comparison.total().medianMillis()),
        ratio(comparison.totalRatio()),
        String.format(Locale.ROOT, "%.1f %%", 100.0 * second / comparison.failovers().size()));
  }

  private static String time(double millis) {
    return millis < 10_000
        ? TimeText.measured(millis)
        : String.format(Locale.ROOT, "%.1f s", millis / 1000);
  }

  private static String ratio(double ratio) {
    return String.format(Locale.ROOT, ratio < 0.1 ? "%.3f" : "%.2f", ratio);
  }

  /** Two curves for each setting: the published one and ours. */
  static String picture(List<Comparison> comparisons) {
    return SvgChart.of(
        "Time to detect and replace a crashed leader",
        "solid: this engine, without pre-vote and lease; dashed: published, Raft paper, Figure 16",
        List.of(
            panel("the more randomness the fewer split votes", Panel.RANDOMNESS, comparisons),
            panel("the shorter the timeouts the shorter the gap", Panel.SCALE, comparisons)));
  }

  private static SvgChart.Panel panel(String title, Panel panel, List<Comparison> comparisons) {
    List<SvgChart.Curve> curves = new ArrayList<>();
    for (Comparison comparison : comparisons) {
      if (comparison.published().setting().panel() == panel) {
        String colour = SvgChart.colour(curves.size() / 2);
        curves.add(
            new SvgChart.Curve(
                comparison.published().setting().label(),
                colour,
                false,
                ForecastPicture.points(comparison.plain())));
        curves.add(new SvgChart.Curve("", colour, true, published(comparison)));
      }
    }
    return new SvgChart.Panel(title, curves);
  }

  private static List<SvgChart.Point> published(Comparison comparison) {
    return comparison.published().points().stream()
        .map(point -> new SvgChart.Point(point.millis(), point.share()))
        .toList();
  }
}
