package org.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Exclusive;
import io.election.api.Exclusive.OnBusy;
import io.election.api.LockKey;
import jakarta.ejb.Schedule;
import jakarta.ejb.ScheduleExpression;
import jakarta.ejb.Timeout;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Singleton;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** EJB timers that are no jobs call locked methods, on two replicas (rule J27). */
class CronTimersTest {

  private static final Queue<String> SENT = new ConcurrentLinkedQueue<>();

  @RegisterExtension final Deployments deployments = new Deployments();

  @Singleton
  static class Mail {
    @Exclusive(value = "mail", onBusy = OnBusy.SKIP)
    void send(String text) {
      SENT.add(text);
    }

    @Exclusive(value = "account", onBusy = OnBusy.SKIP)
    void settle(@LockKey long account) {
      SENT.add("account " + account);
    }

    @Exclusive("mail")
    void flush() {
      SENT.add("buffer");
    }
  }

  @Singleton
  @jakarta.ejb.Singleton
  static class Timers {
    @Schedule(month = "1", dayOfMonth = "1", persistent = false)
    void automatic() {}

    @Schedule(month = "1", dayOfMonth = "1", persistent = false)
    @Schedule(month = "7", dayOfMonth = "1", persistent = false)
    void several() {}

    @Timeout
    void created() {}
  }

  private SeContainer replica() {
    return deployments.start(
        List.of(ReplicasTest.Database.class, Mail.class, Timers.class), "election.engine=jdbc");
  }

  private static void fire(String method, Consumer<Mail> body, SeContainer... replicas)
      throws Exception {
    fire(method, 1, body, replicas);
  }

  private static void fire(String method, int month, Consumer<Mail> body, SeContainer... replicas)
      throws Exception {
    for (SeContainer replica : replicas) {
      EjbServer.timeOutUnguarded(
          replica.getBeanManager(),
          replica.select(Timers.class).get(),
          Timers.class.getDeclaredMethod(method),
          EjbServer.timer(new ScheduleExpression().month(month).dayOfMonth(1)),
          () -> body.accept(replica.select(Mail.class).get()));
    }
  }

  @BeforeEach
  void reset() {
    SENT.clear();
  }

  @Test
  void firingThatAnotherScheduleOvertakesRunsOnce() throws Exception {
    boolean isJulyLater = LocalDate.now(ZoneId.systemDefault()).getMonthValue() >= 7;
    SeContainer early = replica();
    SeContainer late = replica();

    fire("several", isJulyLater ? 7 : 1, mail -> mail.send("first"), early, late);
    fire("several", isJulyLater ? 1 : 7, mail -> mail.send("second"), early, late);

    assertThat(SENT).containsExactly("first", "second");
  }

  @Test
  void onlyTheSkippableCallOfAnAutomaticTimerRunsOnOneReplica() throws Exception {
    SeContainer early = replica();
    SeContainer late = replica();

    fire("automatic", mail -> mail.send("invoice"), early, late);
    assertThat(SENT).containsExactly("invoice");

    fire("automatic", mail -> mail.send("the server's retry"), late, early);
    assertThat(SENT).containsExactly("invoice", "the server's retry");

    SENT.clear();
    fire("automatic", mail -> mail.settle(42), early, late);
    fire("automatic", Mail::flush, early, late);
    fire("created", mail -> mail.send("reminder"), early, late);
    assertThat(SENT)
        .containsExactly("account 42", "account 42", "buffer", "buffer", "reminder", "reminder");
  }
}
