package org.acme;

import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.task.CompletionHandler;
import com.github.kagkarlsson.scheduler.task.Task;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.github.kagkarlsson.scheduler.task.schedule.Schedule;
import com.github.kagkarlsson.scheduler.task.schedule.Schedules;
import java.time.Instant;
import org.acme.journal.Tenants;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;

@Configuration
@Profile("tenants")
class TenantsOnDbScheduler {

  private final Schedule cron = Schedules.cron(Tenants.CRON);

  @Bean
  Task<Void> tenant() {
    return Tasks.custom("tenant", Void.class)
        .execute(
            (instance, context) -> {
              Tenants.run(instance.getId());
              return new CompletionHandler.OnCompleteReschedule<>(cron);
            });
  }

  @Bean
  ApplicationRunner schedule(SchedulerClient client, Task<Void> tenant) {
    return arguments -> {
      Instant first = cron.getInitialExecutionTime(Instant.now());
      Tenants.ids().forEach(id -> client.scheduleIfNotExists(tenant.instance(id), first));
    };
  }
}
