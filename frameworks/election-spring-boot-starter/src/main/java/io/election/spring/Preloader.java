package io.election.spring;

import io.election.api.LeaderOnly;
import io.election.api.thread.DaemonThreads;
import io.election.framework.ElectionRuntime;
import io.election.member.keys.KeySource;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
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

  /** A client has threads and a log, so its classes are only loaded. */
  private static final List<String> CLIENT =
      List.of("io.election.jdbc.LeaseTable", "io.election.client.LeasedElections");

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
    } catch (ClassNotFoundException | LinkageError | RuntimeException absent) {
      // The start loads what it needs, and reports what is missing.
    }
  }

  /** Returns the classes that it has reached from those of the client. */
  static Set<Class<?>> preload() throws ClassNotFoundException {
    ClassLoader loader = Preloader.class.getClassLoader();
    new GuardedMethods(new StandardEnvironment()).of(Sample.class);
    new ProxyFactory(new Sample()).getProxy(loader);
    ElectionRuntime.builder(KeySource.of(Map.of()), "sample").hasDataSource(true).build();
    Set<Class<?>> seen = new HashSet<>();
    for (String root : CLIENT) {
      loadFrom(Class.forName(root, false, loader), seen);
    }
    return seen;
  }

  /** Follows the types of fields and methods. It runs no static initializer. */
  private static void loadFrom(Class<?> root, Set<Class<?>> seen) {
    Queue<Class<?>> next = new ArrayDeque<>(List.of(root));
    for (Class<?> type = next.poll(); type != null; type = next.poll()) {
      if (type.getName().startsWith("io.election.") && seen.add(type)) {
        for (Field field : type.getDeclaredFields()) {
          next.add(field.getType());
        }
        for (Method method : type.getDeclaredMethods()) {
          next.add(method.getReturnType());
          Collections.addAll(next, method.getParameterTypes());
        }
      }
    }
  }
}
