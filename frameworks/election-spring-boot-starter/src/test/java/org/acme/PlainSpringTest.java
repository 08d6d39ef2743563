package org.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.spring.ElectionAutoConfiguration;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.MapPropertySource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** The starter works without {@code SpringApplication}, with the jars that the manual lists. */
class PlainSpringTest {

  /** Spring with its own dependencies, the database, and two jars of Boot. */
  private static final Pattern NEEDED =
      Pattern.compile(
          "(spring-(context|aop|beans|core|expression)|commons-logging"
              + "|micrometer-(observation|commons)|h2"
              + "|spring-boot|spring-boot-autoconfigure)-\\d.*");

  /** With the libraries that our jars contain once they are shaded. */
  private static final Pattern OURS =
      Pattern.compile("(election|engine|storage|transport|asm|jackson-core)-.*");

  @Configuration
  @EnableScheduling
  @Import(ElectionAutoConfiguration.class)
  static class Orders {
    @Bean
    DataSource database() {
      JdbcDataSource database = new JdbcDataSource();
      database.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
      return database;
    }

    @Bean
    CompletableFuture<String> firstRun() {
      return new CompletableFuture<>();
    }
  }

  static class Billing {
    @Autowired CompletableFuture<String> firstRun;

    @Scheduled(fixedRate = 60_000)
    @LeaderOnly
    void send() {
      firstRun.complete(LeaderCall.current().job().orElse("no record"));
    }
  }

  /** Returns the id of the job that has run. */
  public static class Application implements Callable<Object> {
    @Override
    public Object call() throws Exception {
      // This throws if an imported class needs a missing library, of which Spring would warn.
      Objects.requireNonNull(ElectionAutoConfiguration.class.getAnnotation(Import.class).value());
      try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
        Map<String, Object> keys =
            Map.of("spring.application.name", "orders", "election.engine", "jdbc");
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("keys", keys));
        context.register(Orders.class, Billing.class);
        context.refresh();
        return context.getBean(CompletableFuture.class).get(1, TimeUnit.MINUTES);
      }
    }
  }

  @Test
  void importedConfigurationRunsAJob() throws Exception {
    List<URL> jars = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      String name = new File(entry).getName();
      if (!name.endsWith(".jar")
          || NEEDED.matcher(name).matches()
          || OURS.matcher(name).matches()) {
        jars.add(Path.of(entry).toUri().toURL());
      }
    }
    ClassLoader usual = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader loader =
        new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Thread.currentThread().setContextClassLoader(loader);
      Object application =
          loader.loadClass(Application.class.getName()).getConstructor().newInstance();

      assertThat(((Callable<?>) application).call())
          .isEqualTo("orders/" + Billing.class.getName() + "#send");
    } finally {
      Thread.currentThread().setContextClassLoader(usual);
    }
  }
}
