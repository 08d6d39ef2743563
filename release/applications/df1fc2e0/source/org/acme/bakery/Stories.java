package org.acme.bakery;

import io.election.api.Elections;
import io.election.api.Fence;
import io.election.api.LeaderCall;
import io.election.api.NotLeaderException;
import io.election.jdbc.JdbcFences;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.stat.Statistics;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.support.TransactionTemplate;

/** Uses JPA under a lock. It takes a part and a database. */
public class Stories implements BinaryOperator<String> {

  public static void main(String[] arguments) {
    System.out.println(new Stories().apply(arguments[0], arguments[1]));
  }

  @Override
  public String apply(String part, String database) {
    try (ConfigurableApplicationContext ada = replica("ada", database)) {
      return switch (part) {
        case "sales" -> sales(ada, database);
        case "caller" -> caller(ada);
        case "version" -> version(ada);
        case "fence" -> fence(ada);
        default -> throw new IllegalArgumentException(part);
      };
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private static ConfigurableApplicationContext replica(String name, String database) {
    return SpringApplication.run(
        Bakery.class,
        "--spring.application.name=bakery",
        "--spring.main.banner-mode=off",
        "--spring.main.web-application-type=none",
        "--spring.jpa.hibernate.ddl-auto=none",
        "--spring.jpa.properties.hibernate.generate_statistics=true",
        "--spring.jpa.properties.hibernate.session.events.log=false",
        "--bakery.database=" + database,
        "--election.engine=jdbc",
        "--election.client.name=" + name,
        "--election.client.ttl=10s");
  }

  /** Two threads of each replica sell ten loaves each. */
  private static String sales(ConfigurableApplicationContext ada, String database) {
    try (ConfigurableApplicationContext bob = replica("bob", database)) {
      List<CompletableFuture<Void>> sellers =
          Stream.of(ada, ada, bob, bob)
              .map(replica -> onNewThread(() -> sellTen(replica.getBean(Till.class))))
              .toList();
      sellers.forEach(CompletableFuture::join);
      return row(ada, "sold from bread");
    }
  }

  private static void sellTen(Till till) {
    for (int sale = 0; sale < 10; sale++) {
      till.sellBread(1);
    }
  }

  /** The lock leaves the caller's entity and its change alone, and causes no statement of JPA. */
  private static String caller(ConfigurableApplicationContext ada) {
    Statistics statistics =
        ada.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class).getStatistics();
    String seen =
        ada.getBean(TransactionTemplate.class)
            .execute(
                open -> {
                  Bread own = entities(ada).find(Bread.class, 1L);
                  own.price = 4;
                  boolean isSame = own.equals(ada.getBean(Till.class).sellBread(1));
                  return "same=" + isSame + " statements=" + statistics.getPrepareStatementCount();
                });
    return seen + " " + row(ada, "sold, price from bread");
  }

  /** A rival sells a cake after the caller has loaded it. */
  private static String version(ConfigurableApplicationContext ada) {
    Till till = ada.getBean(Till.class);
    try {
      ada.getBean(TransactionTemplate.class)
          .executeWithoutResult(
              open -> {
                entities(ada).find(Cake.class, 1L);
                onNewThread(() -> till.sellCake(1)).join();
                till.sellCake(1);
              });
      return "committed";
    } catch (OptimisticLockingFailureException old) {
      till.sellCake(1);
      return "repeated " + row(ada, "sold from cake");
    }
  }

  /** The second sale finds the fence of a successor. */
  private static String fence(ConfigurableApplicationContext ada) throws SQLException {
    JdbcFences fences = ada.getBean(JdbcFences.class);
    return ada.getBean(Elections.class)
        .callExclusively(
            "bread-1",
            () -> {
              Fence fence = fences.raise(LeaderCall.current());
              sellBehind(fence, ada);
              fences.raise("bread-1", LeaderCall.current().token() + 1);
              try {
                sellBehind(fence, ada);
                return "committed";
              } catch (NotLeaderException refusal) {
                return refusal.reason() + " " + row(ada, "sold from bread");
              }
            });
  }

  private static void sellBehind(Fence fence, ConfigurableApplicationContext replica) {
    replica
        .getBean(TransactionTemplate.class)
        .executeWithoutResult(
            open -> {
              EntityManager entities = entities(replica);
              entities.find(Bread.class, 1L).sold++;
              entities.flush();
              entities.unwrap(Session.class).doWork(fence::check);
            });
  }

  private static EntityManager entities(ConfigurableApplicationContext replica) {
    return SharedEntityManagerCreator.createSharedEntityManager(
        replica.getBean(EntityManagerFactory.class));
  }

  private static String row(ConfigurableApplicationContext replica, String query) {
    return new JdbcTemplate(replica.getBean(DataSource.class))
        .queryForMap("select " + query)
        .toString();
  }

  private static CompletableFuture<Void> onNewThread(Runnable work) {
    return CompletableFuture.runAsync(work, task -> new Thread(task).start());
  }
}
