package io.election.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The search never begins here, so the list of processes never comes. */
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
