package io.election.api.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class DaemonThreadsTest {

  @Test
  void threadWithoutInheritedValuesKeepsTheContextClassLoader() throws Exception {
    ClassLoader application = new ClassLoader() {};
    FutureTask<Thread> made =
        new FutureTask<>(() -> DaemonThreads.withoutInheritedValues("made", () -> {}));
    Thread maker = new Thread(made);
    maker.setContextClassLoader(application);

    maker.start();

    assertThat(made.get().getContextClassLoader()).isSameAs(application);
  }
}
