package org.acme.bank;

import io.election.jdbc.JdbcFences;
import io.election.spring.ElectionAutoConfiguration;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;

/** A Spring Boot application with JPA. It names its parts, since the test has more libraries. */
@Configuration
@EnableScheduling
@EntityScan
@Import({Accounts.class, Books.class, Transfers.class})
@ImportAutoConfiguration({
  AopAutoConfiguration.class,
  HibernateJpaAutoConfiguration.class,
  TransactionAutoConfiguration.class,
  ElectionAutoConfiguration.class
})
public class Bank {

  @Bean
  DataSource dataSource(@Value("${bank.database}") String url) {
    DataSource database = new DriverManagerDataSource(url);
    JdbcTemplate jdbc = new JdbcTemplate(database);
    jdbc.execute(
        "create table if not exists account (id bigint primary key, balance bigint, token bigint)");
    jdbc.execute("create table if not exists entry (work varchar(80), attempt int, token bigint)");
    return database;
  }

  @Bean
  JdbcFences fences(DataSource database) {
    return JdbcFences.on(database);
  }
}
