package io.election.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The list of processes comes only if a test begins the search. */
@Timeout(60)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no signals")
class WorkTreeTest {

  private Process program;

  private WorkTree tree;

  @AfterEach
  void killTheProgram() {
    program.destroyForcibly();
  }

  @BeforeEach
  void askAProgramToEnd() throws IOException {
    program = new ProcessBuilder("sleep", "1000").start();
    tree = new WorkTree(program, "unused", () -> {});
    tree.askToEnd();
  }

  @Test
  void unknownChildGetsSigtermAndTheCleanUpDoesNot() throws Exception {
    program.destroyForcibly();
    String script =
        "trap 'sleep 0.3 && wait && exit 7; exit 1' TERM; sh -c 'echo; exec sleep 100' & wait";
    program = new ProcessBuilder("sh", "-c", script).start();
    assertThat(program.inputReader().readLine()).isEmpty();
    tree = new WorkTree(program, "unused", () -> {});

    tree.askToEnd();
    tree.search();

    assertThat(program.waitFor()).isEqualTo(7);
  }

  @Test
  void sigtermCanGoWithoutTheList() throws InterruptedException {
    tree.askWithoutList();

    assertThat(program.waitFor()).isEqualTo(128 + 15);
  }

  @Test
  void sigkillDoesNotWaitForTheList() throws InterruptedException {
    tree.kill();

    assertThat(program.waitFor()).isEqualTo(128 + 9);
  }
}
