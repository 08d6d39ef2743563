package org.acme;

import java.util.concurrent.atomic.AtomicLong;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.acme.journal.Work;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * The lock of a crashed replica lasts as long as Election's default ttl. With a shorter {@code
 * lockAtLeastFor}, a slow replica repeats firings.
 */
@Configuration
@EnableSchedulerLock(defaultLockAtMostFor = "5s", defaultLockAtLeastFor = "1500ms")
class OnShedLock {

  /** Taken before the lock, so that a run that waited for a connection counts as a catch-up. */
  private static final AtomicLong DUE = new AtomicLong();

  @Bean
  LockProvider locks(JdbcTemplate database) {
    LockProvider locks =
        new JdbcTemplateLockProvider(
            JdbcTemplateLockProvider.Configuration.builder()
                .withJdbcTemplate(database)
                .usingDbTime()
                .build());
    return lock -> {
      DUE.set(Work.firingOfNow());
      return locks.lock(lock);
    };
  }

  @Component
  public static class Report {
    @Scheduled(cron = Work.CRON)
    @SchedulerLock(name = "report")
    public void send() {
      Work.run(DUE.get(), DUE.get(), System.currentTimeMillis());
    }
  }
}
