package io.election.spring;

import io.election.api.LeaderOnly;
import io.election.api.thread.DaemonThreads;
import io.election.framework.ElectionRuntime;
import io.election.member.keys.KeySource;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aot.AotDetector;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.StandardEnvironment;

/**
 * Loads the code that the starter will need on another processor, while the web server starts. It
 * works on throw-away objects, opens nothing, and runs once in a JVM. Like Boot's own work in the
 * background, it is switched off by {@code spring.backgroundpreinitializer.ignore}.
 */
final class Preloader {

  private static final AtomicBoolean HAS_STARTED = new AtomicBoolean();

  /** Stands for a bean of the application. */
  static class Sample {
    @LeaderOnly
    void work() {}
  }

  private Preloader() {}

  /** Call it when the beans are defined. Before that, Boot's own work takes the other processor. */
  static void start() {
    if (Runtime.getRuntime().availableProcessors() > 1
        && !AotDetector.useGeneratedArtifacts()
        && !SpringProperties.getFlag("spring.aot.processing")
        && !SpringProperties.getFlag("spring.backgroundpreinitializer.ignore")
        && HAS_STARTED.compareAndSet(false, true)) {
      DaemonThreads.named("election-preload", Preloader::preloadQuietly).start();
    }
  }

  private static void preloadQuietly() {
    try {
      preload();
    } catch (LinkageError | RuntimeException absent) {
      // The start loads what it needs, and reports what is missing.
    }
  }

  static void preload() {
    new GuardedMethods(new StandardEnvironment()).of(Sample.class);
    new ProxyFactory(new Sample()).getProxy(Preloader.class.getClassLoader());
    ElectionRuntime.builder(KeySource.of(Map.of()), "sample").hasDataSource(true).build();
  }
}
