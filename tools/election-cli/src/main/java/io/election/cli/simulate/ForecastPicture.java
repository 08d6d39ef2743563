package io.election.cli.simulate;

import io.election.engine.Timings;
import io.election.simulator.study.Failover;
import io.election.simulator.study.FailoverStudy;
import io.election.simulator.study.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** How long fail-overs take, with the timings asked about and with those recommended. */
final class ForecastPicture {

  private ForecastPicture() {}

  static String of(Forecast forecast) {
    List<SvgChart.Curve> curves = new ArrayList<>();
    curves.add(curve("as asked", SvgChart.colour(0), forecast.timings(), forecast.failover()));
    if (forecast.stability() != null) {
      forecast
          .stability()
          .advice()
          .ifPresent(
              advice ->
                  curves.add(
                      curve(
                          "recommended", SvgChart.colour(1), advice.timings(), advice.failover())));
    }
    return SvgChart.of(
        "Fail-over: from the crash of the leader to the next lease",
        ForecastText.of(forecast).get(0),
        List.of(new SvgChart.Panel("share of crashes after which another node leads", curves)));
  }

  private static SvgChart.Curve curve(
      String name, String colour, Timings timings, FailoverStudy.Result result) {
    Sample total = Sample.of(result.failovers(), Failover::totalNanos);
    String range = timings.timeoutMin().toMillis() + "-" + timings.timeoutMax().toMillis() + " ms";
    return new SvgChart.Curve(range + ", " + name, colour, false, points(total));
  }

  /** The whole of a sample as a curve of moderate length. */
  static List<SvgChart.Point> points(Sample sample) {
    return IntStream.rangeClosed(0, 200)
        .mapToObj(i -> i / 200.0)
        .map(share -> new SvgChart.Point(sample.quantileMillis(share), share))
        .toList();
  }
}
