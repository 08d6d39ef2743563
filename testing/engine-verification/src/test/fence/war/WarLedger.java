package org.acme;

import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import jakarta.annotation.Resource;
import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** The leases are in the server's database, and the fence is in this one. */
@Singleton
public class WarLedger {

  @Resource ManagedThreadFactory threads;
  @PersistenceContext EntityManager jpa;
  @Inject Guards guards;
  @Inject Inner inner;
  @Inject LedgerBean bean;
  private boolean hasStarted;

  @ApplicationScoped
  public static class Guards {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Fenced
    @Transactional
    public void fenced(Runnable work) {
      work.run();
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Transactional
    public void unfenced(Runnable work) {
      work.run();
    }
  }

  @ApplicationScoped
  public static class Inner {
    @Transactional(Transactional.TxType.REQUIRES_NEW)
    public void run(Runnable work) {
      work.run();
    }
  }

  /** Payara has a global resource for the same database. */
  @SuppressWarnings("BanJNDI") // The test chooses the name.
  private static DataSource database() {
    try {
      return InitialContext.doLookup(
          System.getProperty("jboss.home.dir") == null ? "jdbc/ledger" : "java:jboss/ledger");
    } catch (NamingException unbound) {
      throw new IllegalStateException(unbound);
    }
  }

  @Schedule(hour = "*", minute = "*", second = "*/2", persistent = false)
  public void start() {
    System.out.println(hasStarted ? "timer fired" : "application started");
    if (hasStarted) {
      return;
    }
    hasStarted = true;
    DataSource database = database();
    // Outside an EJB, Payara enlists only the connections of JPA on these threads.
    Consumer<String> nativeQuery = sql -> jpa.createNativeQuery(sql).executeUpdate();
    Function<String, Runnable> write =
        lane ->
            () ->
                Lanes.write(
                    lane, lane.endsWith("ejb") ? Lanes.through(database) : nativeQuery, jpa);
    Lanes.start(threads, "plain", lane -> guards.unfenced(write.apply(lane)));
    Lanes.start(threads, "fenced", lane -> guards.fenced(write.apply(lane)));
    Lanes.start(threads, "fenced-new", lane -> guards.fenced(() -> inner.run(write.apply(lane))));
    Lanes.start(threads, "fenced-ejb", lane -> bean.fenced(write.apply(lane)));
    Lanes.start(
        threads, "fenced-new-ejb", lane -> guards.fenced(() -> bean.run(write.apply(lane))));
  }
}
