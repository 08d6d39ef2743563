package io.election.framework.calls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/**
 * {@link ThisCallReader} agrees with ASM on the classes of large libraries: by default on those of
 * the class path, such as Quarkus, Netty, Vert.x and Jackson. {@code -Dlibraries} lists other jars.
 */
@Tag("long")
class LibraryClassesTest {

  private final List<String> differences = new ArrayList<>();
  private int classes;
  private int calls;

  @Test
  void theJdkIsReadAsAsmReadsIt() throws Exception {
    compare(FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base"));

    assertAgreement();
  }

  @Test
  void librariesAreReadAsAsmReadsThem() throws Exception {
    String jars = System.getProperty("libraries", System.getProperty("java.class.path"));
    for (String jar : jars.split(File.pathSeparator, -1)) {
      if (jar.endsWith(".jar")) {
        try (FileSystem files = FileSystems.newFileSystem(Path.of(jar))) {
          compare(files.getPath("/"));
        }
      }
    }

    assertAgreement();
  }

  private void compare(Path root) throws IOException, AnalyzerException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
        classes++;
        try {
          calls += AsmCalls.assertSameCalls(Files.readAllBytes(file));
        } catch (AssertionError different) {
          differences.add(different.toString());
        }
      }
    }
  }

  private void assertAgreement() {
    System.out.printf("%d classes, %d calls, %d differences%n", classes, calls, differences.size());
    assertThat(differences).isEmpty();
    assertThat(calls).isGreaterThan(1_000);
  }
}
