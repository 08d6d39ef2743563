package org.acme.stock;

import io.election.spring.ElectionAutoConfiguration;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/** A Spring Boot application. */
@Configuration
@EnableAsync
@ImportAutoConfiguration({AopAutoConfiguration.class, ElectionAutoConfiguration.class})
@Import(Stock.class)
public class Warehouse {

  @Bean
  DataSource dataSource(@Value("${warehouse.database}") String url) {
    return new DriverManagerDataSource(url);
  }

  @Bean
  ThreadPoolTaskExecutor taskExecutor(
      @Value("${warehouse.threads:8}") int threads, @Value("${warehouse.queue:100}") int queue) {
    ThreadPoolTaskExecutor executor = new ThreadPoolTaskExecutor();
    executor.setCorePoolSize(threads);
    executor.setMaxPoolSize(threads);
    executor.setQueueCapacity(queue);
    return executor;
  }
}
