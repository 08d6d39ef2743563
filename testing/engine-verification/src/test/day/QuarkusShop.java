package org.acme;

import io.election.api.Election;
import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.WaitAtMost;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.io.File;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.ConfigProvider;

@Path("/orders")
public class QuarkusShop {

  @Inject DataSource database;

  void start(@Observes StartupEvent startup, Election election) {
    if (Edition.name().endsWith("of a leader")) {
      election.whenLeader().toCompletableFuture().join();
    }
    Edition.failIn("observer");
    if (ConfigProvider.getConfig()
        .getOptionalValue("fails-beside-a-call", Boolean.class)
        .orElse(false)) {
      election.whenLeader().toCompletableFuture().join();
      CompletableFuture<Void> begun = new CompletableFuture<>();
      new Thread(() -> workForEver(begun)).start();
      begun.join();
      throw new IllegalStateException("the start fails beside a call");
    }
  }

  @LeaderOnly(onFollower = OnFollower.SKIP)
  void workForEver(CompletableFuture<Void> begun) {
    begun.complete(null);
    new CompletableFuture<Void>().join();
  }

  @Scheduled(every = "1s")
  @LeaderOnly
  @Fenced
  @Transactional
  void sweep() throws SQLException {
    Edition.write(database, "job");
  }

  /** Runs for as long as a file with the name of the edition exists. */
  @Scheduled(every = "1s")
  @LeaderOnly
  void export() throws InterruptedException {
    while (new File(System.getProperty("exports"), Edition.name()).exists()) {
      System.out.println(Edition.name() + " exports");
      Thread.sleep(500);
    }
  }

  @GET
  public String edition() {
    return Edition.name();
  }

  /** Waits longer than the guide's method, since the node grants no lock just after a reload. */
  @POST
  @Exclusive("stock")
  @WaitAtMost("1m")
  @Fenced
  @Transactional
  public String order() throws SQLException {
    return Edition.write(database, "order");
  }
}
