package io.election.tasks.internal;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/**
 * The threads of the common pool have the system class loader, which lacks a Boot jar's classes.
 */
class JobThreadsTest {

  private static final ClassLoader SYSTEM = ClassLoader.getSystemClassLoader();

  private final ClassLoader application = new ClassLoader() {};

  @Test
  void loopThatTheCommonPoolWakesHasTheLoaderOfTheApplication() throws Exception {
    assertThat(loaderOfLoop(application, SYSTEM)).isSameAs(application);
  }

  @Test
  void loopKeepsAnyOtherLoaderOfTheThreadThatWakesIt() throws Exception {
    ClassLoader module = new ClassLoader(application) {};

    assertThat(loaderOfLoop(application, module)).isSameAs(module);
    assertThat(loaderOfLoop(SYSTEM, application)).isSameAs(application);
  }

  @Test
  void callFromTheCommonPoolHasTheLoaderOfTheApplication() throws Exception {
    JobThreads threads = with(application, () -> new JobThreads(System::nanoTime));

    Future<ClassLoader> seen = with(SYSTEM, () -> threads.call(JobThreadsTest::loader, () -> {}));

    assertThat(seen.get(1, MINUTES)).isSameAs(application);
  }

  private static ClassLoader loaderOfLoop(ClassLoader ofCreator, ClassLoader ofWaker)
      throws Exception {
    CompletableFuture<ClassLoader> seen = new CompletableFuture<>();
    JobThreads threads = with(ofCreator, () -> new JobThreads(System::nanoTime));
    Runnable wake =
        threads.loop(
            "loop",
            () -> {
              seen.complete(loader());
              return JobPlatform.UNTIL_WOKEN;
            });
    with(ofWaker, Executors.callable(wake));
    return seen.get(1, MINUTES);
  }

  private static <T> T with(ClassLoader loader, Callable<T> work) throws Exception {
    FutureTask<T> task = new FutureTask<>(work);
    Thread thread = new Thread(task);
    thread.setContextClassLoader(loader);
    thread.start();
    return task.get(1, MINUTES);
  }

  private static ClassLoader loader() {
    return Thread.currentThread().getContextClassLoader();
  }
}
