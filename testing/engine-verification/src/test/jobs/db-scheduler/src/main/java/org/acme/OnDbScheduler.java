package org.acme;

import com.github.kagkarlsson.scheduler.task.Task;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.github.kagkarlsson.scheduler.task.schedule.Schedules;
import org.acme.journal.Work;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;

@Configuration
@Profile("!tenants")
class OnDbScheduler {

  @Bean
  Task<Void> report() {
    return Tasks.recurring("report", Schedules.cron(Work.CRON))
        .execute(
            (instance, context) -> {
              long planned = context.getExecution().executionTime.toEpochMilli();
              // A dead execution is planned again for the time at which it was found.
              long due = planned % Work.PERIOD_MILLIS == 0 ? planned : Work.AS_BEFORE;
              Work.run(due, due, System.currentTimeMillis());
            });
  }
}
