package org.acme.tickets;

import io.election.spring.ElectionAutoConfiguration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;

/** A Spring Boot application. */
@Configuration
@EnableScheduling
@ImportAutoConfiguration({AopAutoConfiguration.class, ElectionAutoConfiguration.class})
public class BoxOffice {

  @Bean
  DataSource dataSource(@Value("${tickets.database}") String url) {
    return new DriverManagerDataSource(url);
  }

  /** Each run of a job adds its {@code LeaderCall}. */
  @Bean
  List<Object> runs() {
    return new CopyOnWriteArrayList<>();
  }
}
