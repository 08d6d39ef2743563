package io.election.api.thread;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.ResourceBundle;
import org.junit.jupiter.api.Test;

class SurvivalTest {

  private final List<Throwable> logged = new ArrayList<>();
  private final Deque<Error> failures = new ArrayDeque<>();
  private boolean isLogFull;

  private final class Log implements System.Logger {
    @Override
    public String getName() {
      return "test";
    }

    @Override
    public boolean isLoggable(Level level) {
      return true;
    }

    @Override
    public void log(Level level, ResourceBundle bundle, String message, Throwable thrown) {
      if (isLogFull) {
        isLogFull = false;
        throw new OutOfMemoryError("in the log");
      }
      logged.add(thrown);
    }

    @Override
    public void log(Level level, ResourceBundle bundle, String format, Object... values) {}
  }

  private void work() {
    if (!failures.isEmpty()) {
      throw failures.remove();
    }
  }

  @Test
  void loopOutlivesAFailingLogAndReportsASeriesOnce() {
    Error second = new StackOverflowError();
    failures.addAll(List.of(new OutOfMemoryError(), second, new LinkageError()));
    isLogFull = true;

    Survival.ofLoop(new Log(), this::work).run();

    assertThat(failures).isEmpty();
    assertThat(logged).containsExactly(second);
  }

  @Test
  void stepIsRepeatedOnlyForLackOfMemory() {
    failures.addAll(List.of(new OutOfMemoryError(), new LinkageError()));

    assertThatThrownBy(Survival.ofStep(null, this::work)::run).isInstanceOf(LinkageError.class);
  }
}
