package io.election.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.observation.ObservationRegistry;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunObservationsTest {

  /** Loads each class anew, since this JVM may have initialized Micrometer already. */
  private static final class FreshClasses extends URLClassLoader {
    FreshClasses(List<URL> path) {
      super(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    boolean hasLoaded(String name) {
      return findLoadedClass(name) != null;
    }
  }

  /** Two first runs that began together could deadlock in the initializers of these classes. */
  @Test
  void micrometersRegistriesAreInitializedBeforeAnyRun()
      throws IOException, ReflectiveOperationException {
    List<URL> path = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      path.add(Path.of(entry).toUri().toURL());
    }
    try (FreshClasses classes = new FreshClasses(path)) {
      Constructor<?> host =
          classes.loadClass(SpringSchedulerHost.class.getName()).getDeclaredConstructors()[0];
      host.setAccessible(true);

      host.newInstance(new Object[] {null});

      assertThat(classes.hasLoaded(ObservationRegistry.NOOP.getClass().getName())).isTrue();
    }
  }
}
