package io.election.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nobody who reads the name of a class has to ask which one is meant. */
class ClassNamesTest {

  @Test
  void noTwoClassesShareAName() throws IOException {
    List<String> names =
        MainSources.all().stream()
            .filter(ClassNamesTest::isOfProduct)
            .map(file -> file.getFileName().toString())
            .filter(name -> Character.isUpperCase(name.charAt(0)))
            .toList();

    assertThat(names).contains("Election.java").doesNotHaveDuplicates();
  }

  /** Examples and sample applications show the same job in each framework. */
  private static boolean isOfProduct(Path file) {
    return MainSources.withSlashes(file).contains("/src/main/java/io/election/");
  }
}
