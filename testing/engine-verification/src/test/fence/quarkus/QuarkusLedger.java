package org.acme;

import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import java.util.function.Function;
import javax.sql.DataSource;

@ApplicationScoped
public class QuarkusLedger {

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

  void start(
      @Observes Startup event, Guards guards, Inner inner, DataSource database, EntityManager jpa) {
    Function<String, Runnable> write =
        lane -> () -> Lanes.write(lane, Lanes.through(database), jpa);
    Lanes.start(Thread::new, "plain", lane -> guards.unfenced(write.apply(lane)));
    Lanes.start(Thread::new, "fenced", lane -> guards.fenced(write.apply(lane)));
    Lanes.start(
        Thread::new, "fenced-new", lane -> guards.fenced(() -> inner.run(write.apply(lane))));
  }
}
