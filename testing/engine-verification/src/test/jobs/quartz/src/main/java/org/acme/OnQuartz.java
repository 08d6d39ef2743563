package org.acme;

import org.acme.journal.Work;
import org.quartz.CronScheduleBuilder;
import org.quartz.DisallowConcurrentExecution;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.JobExecutionContext;
import org.quartz.Trigger;
import org.quartz.TriggerBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;

@Configuration
@Profile("!tenants")
class OnQuartz {

  @DisallowConcurrentExecution
  public static class Report implements Job {
    @Override
    @SuppressWarnings("JavaUtilDate") // Quartz returns a Date.
    public void execute(JobExecutionContext context) {
      // A recovery has the time of the firing that it repeats.
      long due = context.getScheduledFireTime().getTime();
      Work.run(due, due, due);
    }
  }

  @Bean
  JobDetail report() {
    return JobBuilder.newJob(Report.class)
        .withIdentity("report")
        .storeDurably()
        .requestRecovery()
        .build();
  }

  @Bean
  Trigger schedule(JobDetail report) {
    return TriggerBuilder.newTrigger()
        .forJob(report)
        .withIdentity("report")
        .withSchedule(CronScheduleBuilder.cronSchedule(Work.CRON))
        .build();
  }
}
