package org.acme;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Elections;
import io.election.api.Exclusive;
import io.election.api.Exclusive.OnBusy;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.NotLeaderException;
import io.election.test.FakeElections;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.io.ClassPathResource;

/**
 * Calls each kind of name by each entrance in each state of an application. {@code lock-table.txt}
 * has the results, reasons and warnings, and the test writes the present ones to {@code target}.
 */
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
class LockTableTest {

  private static final String TABLE = "lock-table.txt";
  private static final List<String> NAMES = List.of("exclusive", "named", "entered", "in-code");
  private static final List<String> LOCKS = List.of("exclusive", "in-code");

  /** Spring makes the probes, so they find the running test here. */
  private static volatile Consumer<String> probe = state -> {};

  private static volatile @Nullable Entrances entrances;

  @RegisterExtension final Contexts contexts = new Contexts();

  private final List<String> table = new ArrayList<>();
  private int seenWarnings;

  interface Methods {
    void throwing(Runnable work);

    void skipping(Runnable work);

    CompletableFuture<Void> future(Runnable work);
  }

  static class OfExclusive implements Methods {
    @Override
    @Exclusive("exclusive")
    public void throwing(Runnable work) {
      work.run();
    }

    @Override
    @Exclusive(value = "exclusive", onBusy = OnBusy.SKIP)
    public void skipping(Runnable work) {
      work.run();
    }

    @Override
    @Exclusive("exclusive")
    public CompletableFuture<Void> future(Runnable work) {
      return CompletableFuture.runAsync(work, Runnable::run);
    }
  }

  static class OfNamed implements Methods {
    @Override
    @LeaderOnly(value = "named", onFollower = OnFollower.THROW)
    public void throwing(Runnable work) {
      work.run();
    }

    @Override
    @LeaderOnly(value = "named", onFollower = OnFollower.SKIP)
    public void skipping(Runnable work) {
      work.run();
    }

    @Override
    @LeaderOnly(value = "named", onFollower = OnFollower.THROW)
    public CompletableFuture<Void> future(Runnable work) {
      return CompletableFuture.runAsync(work, Runnable::run);
    }
  }

  /** The application also calls {@link Elections#election} with this name. */
  static class OfEntered implements Methods {
    @Override
    @LeaderOnly(value = "entered", onFollower = OnFollower.THROW)
    public void throwing(Runnable work) {
      work.run();
    }

    @Override
    @LeaderOnly(value = "entered", onFollower = OnFollower.SKIP)
    public void skipping(Runnable work) {
      work.run();
    }

    @Override
    @LeaderOnly(value = "entered", onFollower = OnFollower.THROW)
    public CompletableFuture<Void> future(Runnable work) {
      return CompletableFuture.runAsync(work, Runnable::run);
    }
  }

  record Entrances(Elections elections, OfExclusive exclusive, OfNamed named, OfEntered entered) {
    Stream<Methods> of(String name) {
      return switch (name) {
        case "exclusive" -> Stream.of(exclusive);
        case "named" -> Stream.of(named);
        case "entered" -> Stream.of(entered);
        default -> Stream.empty();
      };
    }
  }

  /** Starts before the application has locks, and stops after they have ended. */
  static class OuterProbe implements SmartLifecycle {
    private final Entrances all;
    private boolean isRunning;

    OuterProbe(Entrances all) {
      this.all = all;
    }

    @Override
    public int getPhase() {
      return 0;
    }

    @Override
    public void start() {
      entrances = all;
      all.elections().election("entered");
      isRunning = true;
      probe.accept(getPhase() == 0 ? "before the start" : "starting");
    }

    @Override
    public void stop() {
      isRunning = false;
      probe.accept(getPhase() == 0 ? "stopped" : "stopping");
    }

    @Override
    public boolean isRunning() {
      return isRunning;
    }
  }

  /** Starts and stops with a web server, while there are locks but no campaigns. */
  static class InnerProbe extends OuterProbe {
    InnerProbe(Entrances all) {
      super(all);
    }

    @Override
    public int getPhase() {
      return DEFAULT_PHASE - 2048;
    }
  }

  @Test
  void eachCallHasItsResult(CapturedOutput output) throws IOException {
    for (String campaign : List.of("auto", "never")) {
      onDatabase(campaign, output);
    }
    onFakes("auto", output);

    Files.write(Path.of("target", TABLE), table);
    assertThat(table)
        .containsExactlyElementsOf(
            new ClassPathResource(TABLE).getContentAsString(UTF_8).lines().toList());
  }

  private void onDatabase(String campaign, CapturedOutput output) {
    probe =
        state -> {
          if (state.equals("stopping")) {
            awaitLeadership(false);
          }
          callAll(campaign + ", " + state, output);
        };
    ConfigurableApplicationContext context =
        start(
            List.of(Contexts.Real.class, LifecycleTest.Database.class),
            campaign,
            "election.engine=jdbc",
            "url=jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    awaitLeadership(!campaign.equals("never"));
    probe.accept("running");
    if (!campaign.equals("never")) {
      table.add("# " + campaign + ", beside a task of the same name");
      for (String name : LOCKS) {
        all().elections().runExclusively(name, () -> onOtherThread(() -> call(name, output)));
      }
      table.add("# " + campaign + ", inside a task of the same name");
      LOCKS.forEach(name -> all().elections().runExclusively(name, () -> call(name, output)));
    }
    context.close();
  }

  private void onFakes(String campaign, CapturedOutput output) {
    probe = state -> {};
    ConfigurableApplicationContext context = start(List.of(Contexts.Fake.class), campaign);
    FakeElections fakes = context.getBean(FakeElections.class);
    callAll(campaign + ", a fresh fake", output);
    NAMES.forEach(name -> fakes.election(name).grant());
    callAll(campaign + ", a fake that leads", output);
    NAMES.forEach(name -> fakes.election(name).leaderIs(2));
    callAll(campaign + ", a fake that follows", output);
    NAMES.forEach(fakes::freeLock);
    callAll(campaign + ", a free fake", output);
    NAMES.forEach(fakes::occupyLock);
    callAll(campaign + ", an occupied fake", output);
    context.close();
  }

  private ConfigurableApplicationContext start(
      List<Class<?>> engine, String campaign, String... more) {
    List<Class<?>> beans = new ArrayList<>(engine);
    beans.addAll(List.of(OfExclusive.class, OfNamed.class, OfEntered.class, Entrances.class));
    beans.addAll(List.of(OuterProbe.class, InnerProbe.class));
    List<String> keys = new ArrayList<>(List.of(more));
    keys.addAll(List.of("election.campaign=" + campaign, "election.call-wait=0s"));
    keys.addAll(List.of("election.client.ttl=1m", "spring.aop.proxy-target-class=true"));
    return contexts.start(beans, keys.toArray(String[]::new));
  }

  private static Entrances all() {
    return Objects.requireNonNull(entrances);
  }

  /** A watch shows a leadership, and changes no name's kind. */
  private static void awaitLeadership(boolean leads) {
    Contexts.await("entered", () -> all().elections().watch("entered").isLeader() == leads);
    Contexts.await(
        "named",
        () ->
            leads
                ? result(all().named()::throwing).equals("runs")
                : !all().elections().watch("named").isLeader());
  }

  private static void onOtherThread(Runnable work) {
    CompletableFuture.runAsync(work, task -> new Thread(task).start()).join();
  }

  private void callAll(String state, CapturedOutput output) {
    table.add("# " + state);
    NAMES.forEach(name -> call(name, output));
  }

  private void call(String name, CapturedOutput output) {
    Elections elections = all().elections();
    List<String> cells = new ArrayList<>(List.of(name));
    cells.add("run: " + result(work -> elections.runExclusively(name, work)));
    cells.add("call: " + result(work -> elections.callExclusively(name, () -> ran(work))));
    for (Methods methods : all().of(name).toList()) {
      cells.add("throwing: " + result(methods::throwing));
      cells.add("skipping: " + result(methods::skipping));
      cells.add("future: " + result(work -> methods.future(work).join()));
    }
    table.add(String.join(" | ", cells));
    List<String> warnings =
        Contexts.logged(output, "WARN").stream()
            .filter(line -> line.matches(".*(LockTableTest|runExclusively).*"))
            .toList();
    for (String line : warnings.subList(seenWarnings, warnings.size())) {
      table.add(
          "  warning: "
              + line.replaceFirst("^.*?(WARNING|io\\.election *): ", "").replace("org.acme.", ""));
    }
    seenWarnings = warnings.size();
  }

  private static boolean ran(Runnable work) {
    work.run();
    return true;
  }

  private static String result(Consumer<Runnable> entrance) {
    AtomicBoolean hasRun = new AtomicBoolean();
    try {
      entrance.accept(() -> hasRun.set(true));
      return hasRun.get() ? "runs" : "skips";
    } catch (RuntimeException thrown) {
      Throwable failure = thrown instanceof CompletionException ? thrown.getCause() : thrown;
      return failure instanceof NotLeaderException refusal
          ? refusal.reason().name()
          : failure.getClass().getSimpleName();
    }
  }
}
