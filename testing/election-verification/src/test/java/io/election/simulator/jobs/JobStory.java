package io.election.simulator.jobs;

import java.lang.reflect.InvocationTargetException;
import java.util.concurrent.Callable;

/**
 * Runs one test of a {@link JobStage} in the world of a mutant, and returns its objection.
 *
 * @param name {@code class#method}
 */
public record JobStory(String name) implements Callable<String> {
  @Override
  public String call() throws ReflectiveOperationException {
    int hash = name.indexOf('#');
    Class<?> type = Class.forName(getClass().getPackageName() + "." + name.substring(0, hash));
    try {
      type.getDeclaredMethod(name.substring(hash + 1))
          .invoke(type.getDeclaredConstructor().newInstance());
      return "";
    } catch (InvocationTargetException failure) {
      if (failure.getCause() instanceof AssertionError objection) {
        return objection.getMessage();
      }
      throw failure;
    }
  }
}
