package io.election.tasks.internal.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.LockNames;
import io.election.api.lease.JobRecord;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class FailureTextTest {

  private static final String OWNER = "org.acme.jobs.Tenants";
  private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";

  private static StackTraceElement frame(String type, String method, int line) {
    String file = type.substring(type.lastIndexOf('.') + 1) + ".java";
    return new StackTraceElement(type, method, file, line);
  }

  private static Throwable thrownIn(Throwable thrown, StackTraceElement... frames) {
    thrown.setStackTrace(frames);
    return thrown;
  }

  @Test
  void bareExceptionGetsThreeFramesOfTheApplicationAndTheTrace() {
    Throwable thrown =
        thrownIn(
            new NullPointerException(),
            frame("java.util.Objects", "requireNonNull", 209),
            frame("org.acmelib.Client", "call", 1),
            frame("org.acme.billing.Rates", "of", 12),
            frame("org.acme.billing.Rates$$SpringCGLIB$$0", "of", 1),
            frame("org.acme.billing.Rates_ClientProxy", "of", 1),
            frame("org.acme.billing.Generated", "of", -1),
            frame("org.acme.billing.Billing", "bill", 40),
            frame(OWNER, "lambda$sync$0", 7),
            frame(OWNER, "fourth", 8));

    assertThat(FailureText.located(new CompletionException(thrown), OWNER, TRACE))
        .isEqualTo(
            "java.lang.NullPointerException; at Rates.of(Rates.java:12), Billing.bill(Billing.java:40),"
                + " Tenants.lambda$sync$0(Tenants.java:7); trace "
                + TRACE);
    assertThat(FailureText.of(thrown)).isEqualTo("java.lang.NullPointerException");
  }

  @Test
  void textShowsNoKey() {
    String key = LockNames.of("account", 4711007, "ada@example.org");
    Throwable thrown = new Exception("pay", new IOException("replica web-1 holds " + key + " now"));

    assertThat(FailureText.of(thrown)).endsWith("replica web-1 holds a key of account now");
  }

  @Test
  void framesAreThoseOfTheDeepestCauseThatHasAny() {
    Throwable root = thrownIn(new IOException("reset"), frame("io.netty.Channel", "read", 3));
    Throwable middle = thrownIn(new Exception("mail", root), frame("org.acme.Mail", "send", 5));
    Throwable outer = thrownIn(new Exception("bill", middle), frame(OWNER, "run", 9));

    assertThat(FailureText.located(outer, OWNER, ""))
        .isEqualTo(
            "java.lang.Exception: bill; root cause: java.io.IOException: reset; at Mail.send(Mail.java:5)");
    assertThat(FailureText.located(root, OWNER, "")).isEqualTo("java.io.IOException: reset");
  }

  @Test
  void longMessagesMakeRoomForOneFrameAndTheTrace() {
    Throwable root =
        thrownIn(
            new IOException("y".repeat(1000)),
            frame("org.acme.Mail", "z".repeat(1000), 5),
            frame(OWNER, "run", 9));

    assertThat(FailureText.located(new Exception("x".repeat(1000), root), OWNER, TRACE))
        .hasSize(JobRecord.LONGEST_TEXT)
        .startsWith("java.lang.Exception: x")
        .contains("...; root cause: java.io.IOException: y", "y...; at ...z")
        .endsWith("z(Mail.java:5); trace " + TRACE);
  }

  @Test
  void applicationMayHaveNoPackageOrOneWord() {
    Throwable thrown =
        thrownIn(
            new Exception(),
            frame("java.util.List", "of", 1),
            frame("shop.mail.Mail", "send", 2),
            frame("Main", "run", 3));

    assertThat(FailureText.located(thrown, "Main", "")).endsWith("; at Main.run(Main.java:3)");
    assertThat(FailureText.located(thrown, "shop.Jobs", ""))
        .endsWith("; at Mail.send(Mail.java:2)");
  }
}
