package org.acme;

import io.election.api.LeaderOnly;
import io.election.spring.ElectionAutoConfiguration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Starts a job with and without {@code SpringApplication}, and prints each failure. */
@EnableAutoConfiguration
@EnableScheduling
public class Billing {

  public static void main(String[] arguments) {
    Thread.currentThread().setContextClassLoader(Billing.class.getClassLoader());
    try {
      SpringApplication.run(Billing.class, "--spring.main.web-application-type=none").close();
    } catch (RuntimeException failure) {
      System.out.println("Boot says " + failure.getMessage());
    }
    try {
      new AnnotationConfigApplicationContext(ElectionAutoConfiguration.class).close();
    } catch (RuntimeException failure) {
      System.out.println("Spring says " + failure.getMessage());
    }
  }

  @Scheduled(fixedRate = 1000)
  @LeaderOnly
  public void send() {
    System.out.println("sends invoices");
  }
}
