package org.acme.refunds;

import io.election.spring.ElectionAutoConfiguration;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;

/** A Spring Boot application that campaigns on demand. */
@Configuration
@EnableScheduling
@ImportAutoConfiguration({AopAutoConfiguration.class, ElectionAutoConfiguration.class})
@Import({Refunds.class, Reports.class})
public class Shop {

  @Bean
  DataSource dataSource(@Value("${shop.database:jdbc:h2:mem:}") String url) {
    return new DriverManagerDataSource(url);
  }
}
