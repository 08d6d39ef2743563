package org.acme.bakery;

import io.election.jdbc.JdbcFences;
import io.election.spring.ElectionAutoConfiguration;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.domain.EntityScan;
import org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A Spring Boot application with JPA. */
@Configuration
@EntityScan
@Import(Till.class)
@ImportAutoConfiguration({
  AopAutoConfiguration.class,
  HibernateJpaAutoConfiguration.class,
  TransactionAutoConfiguration.class,
  ElectionAutoConfiguration.class
})
public class Bakery {

  @Bean
  DataSource dataSource(@Value("${bakery.database}") String url) {
    DataSource database = new DriverManagerDataSource(url);
    new JdbcTemplate(database)
        .execute(
            """
            create table if not exists bread (id bigint primary key, sold int, price int)
              as select 1, 0, 3;
            create table if not exists cake (id bigint primary key, sold int, version int)
              as select 1, 0, 0
            """);
    return database;
  }

  @Bean
  JdbcFences fences(DataSource database) {
    return JdbcFences.on(database);
  }
}
