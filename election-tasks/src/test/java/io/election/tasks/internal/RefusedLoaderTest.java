package io.election.tasks.internal;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.security.Permission;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("security-manager")
@SuppressWarnings("removal")
class RefusedLoaderTest {

  @Test
  void callRunsIfASecurityManagerRefusesToSetItsLoader() throws Exception {
    FutureTask<JobThreads> creation = new FutureTask<>(() -> new JobThreads(System::nanoTime));
    Thread creator = new Thread(creation);
    creator.setContextClassLoader(new ClassLoader() {});
    creator.start();
    JobThreads threads = creation.get(1, MINUTES);

    System.setSecurityManager(new FixedLoaders());
    try {
      Future<ClassLoader> seen =
          threads.call(() -> Thread.currentThread().getContextClassLoader(), () -> {});
      assertThat(seen.get(1, MINUTES)).isSameAs(ClassLoader.getSystemClassLoader());
    } finally {
      System.setSecurityManager(null);
    }
  }

  @Test
  void callRunsIfItsCreatorMayNotReadItsOwnLoader() throws Exception {
    FutureTask<JobThreads> creation = new FutureTask<>(() -> new JobThreads(System::nanoTime));
    // A security manager would not check here, since the system loader has loaded JobThreads.
    new Thread(creation) {
      @Override
      public ClassLoader getContextClassLoader() {
        throw new SecurityException("getClassLoader");
      }
    }.start();
    JobThreads threads = creation.get(1, MINUTES);

    assertThat(threads.call(() -> "ran", () -> {}).get(1, MINUTES)).isEqualTo("ran");
  }

  private static final class FixedLoaders extends SecurityManager {
    @Override
    public void checkPermission(Permission permission) {
      if (permission.getName().equals("setContextClassLoader")) {
        throw new SecurityException(permission.toString());
      }
    }
  }
}
