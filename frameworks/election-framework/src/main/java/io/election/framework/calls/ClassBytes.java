package io.election.framework.calls;

import io.election.api.log.QueuedLogger;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Reads the class files of an application, and warns once in a native image, which has none. */
public final class ClassBytes {

  private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

  private ClassBytes() {}

  /**
   * Returns null if there is no such file, as for a generated class.
   *
   * @param neighbour a class of the same loader
   * @param internalName such as {@code org/acme/Billing$1}
   */
  public static byte @Nullable [] read(Class<?> neighbour, String internalName) throws IOException {
    try (InputStream file = neighbour.getResourceAsStream("/" + internalName + ".class")) {
      if (file != null) {
        return file.readAllBytes();
      }
    }
    boolean isNativeImage =
        "runtime".equals(System.getProperty("org.graalvm.nativeimage.imagecode"));
    if (isNativeImage && !HAS_WARNED.getAndSet(true)) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              "native images are unsupported: without class files, Election cannot find a bean that calls its own @LeaderOnly method, or a listener that picks its events with instanceof; run the application on a JVM");
    }
    return null;
  }
}
