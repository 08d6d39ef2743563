package io.election.spring.internal.jobs;

import io.election.layers.CronContract;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.scheduling.support.CronExpression;

class SpringCronTest extends CronContract {

  @Override
  protected Function<Instant, Optional<Instant>> times(
      String minutes, String hours, String weekday, ZoneId zone) {
    String cron = String.join(" ", "0", minutes, hours, "* *", weekday.isEmpty() ? "*" : weekday);
    return TaskInspection.cron(CronExpression.parse(cron), zone, Instant.MAX).next();
  }
}
