package io.election.layers.calls;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;

/** Plays a framework's cases in a JVM of their own, on the classes of a mutant. */
public final class Replay {

  private Replay() {}

  /** Takes the class of a {@link CombinationContract}, and the file for the violations. */
  public static void main(String[] arguments)
      throws ReflectiveOperationException, IOException, SQLException {
    Constructor<?> test = Class.forName(arguments[0]).getDeclaredConstructor();
    test.setAccessible(true);
    Files.write(Path.of(arguments[1]), ((CombinationContract) test.newInstance()).violations());
    // A mutant can leave a thread that keeps the JVM alive.
    System.exit(0);
  }
}
