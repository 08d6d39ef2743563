package org.acme;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.acme.journal.Tenants;
import org.quartz.CronScheduleBuilder;
import org.quartz.DisallowConcurrentExecution;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.JobExecutionContext;
import org.quartz.Scheduler;
import org.quartz.Trigger;
import org.quartz.TriggerBuilder;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;

@Configuration
@Profile("tenants")
class TenantsOnQuartz {

  @DisallowConcurrentExecution
  public static class Tenant implements Job {
    @Override
    public void execute(JobExecutionContext context) {
      Tenants.run(context.getJobDetail().getKey().getName());
    }
  }

  /** The first replica stores the jobs. */
  @Bean
  ApplicationRunner tenants(Scheduler scheduler) {
    return arguments -> {
      if (scheduler.getJobGroupNames().isEmpty()) {
        Map<JobDetail, Set<? extends Trigger>> jobs = new HashMap<>();
        for (String id : Tenants.ids()) {
          jobs.put(
              JobBuilder.newJob(Tenant.class).withIdentity(id).build(),
              Set.of(
                  TriggerBuilder.newTrigger()
                      .withIdentity(id)
                      .withSchedule(CronScheduleBuilder.cronSchedule(Tenants.CRON))
                      .build()));
        }
        scheduler.scheduleJobs(jobs, false);
      }
    };
  }
}
