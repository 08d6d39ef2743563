package io.election.transport.rest.lastwords;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Member;
import io.election.api.transport.Bequest;
import io.election.api.transport.LastWords;
import io.election.api.transport.TransferToken;
import io.election.fixtures.nodes.ScriptedNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** With the real process, beside this one. */
class BequestKeeperTest {

  private static final Duration PROMISE = Duration.ofMinutes(1);

  private final ScriptedNode heir = new ScriptedNode().answers("/heir", 200, "");
  private final BequestKeeper keeper = new BequestKeeper(1, member -> heir.url() + "/heir");
  private final Bequest bequest =
      new Bequest(
          new TransferToken(1, 7, "a7", true),
          List.of(new Member(2, "127.0.0.1", heir.port())),
          PROMISE);

  @BeforeEach
  void open() {
    keeper.open(LastWords.ON);
  }

  /** The next test would take a process that is still there for its own. */
  @AfterEach
  void close() throws Exception {
    keeper.close();
    heir.close();
    for (ProcessHandle executor : executors().toList()) {
      executor.onExit().get(1, TimeUnit.MINUTES);
    }
  }

  private static ProcessHandle executor() {
    return executors().findFirst().orElseThrow();
  }

  private static Stream<ProcessHandle> executors() {
    return ProcessHandle.current()
        .children()
        .filter(
            child ->
                String.join(" ", child.info().arguments().orElse(new String[0]))
                    .contains("last-words"));
  }

  private static void await(CompletionStage<Void> revoked) throws Exception {
    revoked.toCompletableFuture().get(1, TimeUnit.MINUTES);
  }

  @Test
  void endsWithoutAWordWhenTheNodeStops() throws Exception {
    ProcessHandle executor = executor();
    await(keeper.keep(bequest));

    keeper.close();

    executor.onExit().get(1, TimeUnit.MINUTES);
    assertThat(heir.heard()).isEmpty();
    await(keeper.keep(null));
  }

  @Test
  @Timeout(value = 1, unit = TimeUnit.MINUTES)
  void beginsWithTheFirstLeadershipUnlessThereMustBeOne() throws Exception {
    ProcessHandle first = executor();
    keeper.close();
    first.onExit().get();
    Optional<ProcessHandle> second = Optional.empty();
    try (BequestKeeper ofFollower = new BequestKeeper(2, member -> heir.url() + "/heir")) {
      ofFollower.open(LastWords.AUTO);
      ofFollower.keep(null);
      assertThat(executors()).isEmpty();

      ofFollower.keep(bequest);
      while (second.isEmpty()) {
        second = executors().findAny();
      }
    }
    second.orElseThrow().onExit().get();
  }

  @Test
  void theNodeGoesOnWithoutIt() throws Exception {
    await(keeper.keep(bequest));
    ProcessHandle executor = executor();
    executor.destroyForcibly();
    executor.onExit().get(1, TimeUnit.MINUTES);

    await(keeper.keep(null));
    await(keeper.keep(bequest));

    assertThat(heir.heard()).isEmpty();
  }

  /** A frozen process reads nothing, and its pipe takes only so much. */
  @Test
  void killsAProcessThatCannotBeToldThatThereIsNothingToTell() throws Exception {
    ProcessHandle executor = executor();
    signal("-STOP", executor);
    for (int line = 0; line < 2_000 && executor.isAlive(); line++) {
      keeper.keep(bequest);
    }

    await(keeper.keep(null));

    executor.onExit().get(1, TimeUnit.MINUTES);
    assertThat(heir.heard()).isEmpty();
  }

  private static void signal(String signal, ProcessHandle process)
      throws IOException, InterruptedException {
    new ProcessBuilder("kill", signal, String.valueOf(process.pid())).start().waitFor();
  }
}
