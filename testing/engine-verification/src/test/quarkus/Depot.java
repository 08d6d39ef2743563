package org.acme;

import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.WaitAtMost;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import io.smallrye.mutiny.Context;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.microprofile.context.ManagedExecutor;

/** The application of QuarkusHostsIT. It names no class that only some versions of Quarkus have. */
@Path("/")
public class Depot {

  private static final AtomicBoolean BREAKS_NEXT_START = new AtomicBoolean();

  @Inject Sales sales;
  @Inject ManagedExecutor executor;

  @Entity
  @Table(name = "stock")
  public static class Stock {
    @Id public int id;
    public int sold;
  }

  @ApplicationScoped
  public static class Jobs {

    @Scheduled(every = "24h", identity = "flaky")
    @LeaderOnly
    @JobOptions(id = "flaky", retries = 2, retryDelay = "100ms")
    void flaky() {
      int attempt = LeaderCall.current().attempt();
      System.out.println("flaky runs attempt " + attempt);
      if (attempt == 1) {
        throw new IllegalStateException("not yet");
      } else if (attempt == 2) {
        throw new NoSuchMethodError("of a library");
      }
    }

    @Scheduled(cron = "0 0 0 1 1 ?", timeZone = "UTC", identity = "yearly")
    @LeaderOnly
    @JobOptions(id = "yearly", catchUp = "always")
    Uni<Void> yearly(ScheduledExecution execution) {
      System.out.println("yearly runs for " + execution.getScheduledFireTime());
      return Uni.createFrom().voidItem();
    }

    @Scheduled(cron = "* * * * * ?", identity = "second")
    @LeaderOnly
    @JobOptions(id = "second")
    void second() {
      System.out.println("second runs");
    }

    void hear(@Observes Object event) throws ReflectiveOperationException {
      String kind = event.getClass().getSimpleName();
      if (kind.endsWith("Execution")) {
        var execution = (ScheduledExecution) event.getClass().getMethod("getExecution").invoke(event);
        String job = execution.getTrigger().getId();
        System.out.println(kind + " of " + job);
        if (kind.equals("StartedExecution") && BREAKS_NEXT_START.getAndSet(false)) {
          throw new NoSuchMethodError("of an observer");
        }
      }
    }
  }

  @ApplicationScoped
  public static class Sales {
    @Inject EntityManager entities;

    @Exclusive("stock")
    @WaitAtMost("1m")
    @Fenced
    @Transactional
    public int sell(Runnable beforeCommit) {
      Stock stock = entities.find(Stock.class, 1);
      stock.sold++;
      entities.flush();
      beforeCommit.run();
      return stock.sold;
    }

    @Exclusive("prices")
    @WaitAtMost("1m")
    public Uni<String> price() {
      return Uni.createFrom()
          .context(
              context -> Uni.createFrom().item(context.<String>get("item") + " costs 3"));
    }
  }

  @POST
  @Path("sales")
  public int sell() {
    return sales.sell(() -> {});
  }

  /** A second thread is in the transaction when the test has raised the fence, and it ends. */
  @POST
  @Path("held-sales")
  public String sellBesideSecondThread() {
    CompletableFuture<Void> end = new CompletableFuture<>();
    try {
      sales.sell(
          () -> {
            CompletableFuture<Void> joined = new CompletableFuture<>();
            executor.execute(
                () -> {
                  joined.complete(null);
                  end.join();
                });
            joined.join();
            System.out.println("the sale waits");
            IO.readln();
          });
      return "sold";
    } catch (Exception refused) {
      refused.printStackTrace(System.out);
      return "refused";
    } finally {
      end.complete(null);
    }
  }

  @POST
  @Path("prices")
  @SuppressWarnings({"rawtypes", "unchecked"}) // Mutiny takes keys of any class only since 3.2.
  public String price(@QueryParam("any-key") boolean hasAnyKey) {
    Map entries = Map.of("item", "tea", hasAnyKey ? Depot.class : "depot", "north");
    return sales.price().awaitUsing(Context.from(entries)).indefinitely();
  }

  @POST
  @Path("broken-observer")
  public void breakNextStart() {
    BREAKS_NEXT_START.set(true);
  }
}
