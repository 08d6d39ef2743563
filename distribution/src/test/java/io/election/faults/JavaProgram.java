package io.election.faults;

import io.election.process.NodeJar;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A class of these tests as a program of its own: it needs nothing but Java and its neighbours. */
final class JavaProgram {

  private JavaProgram() {}

  static List<String> of(Class<?> mainClass, List<String> arguments) {
    List<String> command = new ArrayList<>(NodeJar.SMALL_JVM);
    command.addAll(List.of("-cp", classes(mainClass).toString(), mainClass.getName()));
    command.addAll(arguments);
    return command;
  }

  static Path classes(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
