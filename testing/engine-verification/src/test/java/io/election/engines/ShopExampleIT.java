package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds {@code examples/spring-boot} against our jars, and runs its tests in random order. */
class ShopExampleIT {

  private static final Path EXAMPLE = OutsideBuild.ROOT.resolve("examples/spring-boot");

  @Test
  void testsOfTheShopPass(@TempDir Path directory) throws IOException {
    Path shop = Files.createDirectory(directory.resolve("shop"));
    Files.copy(EXAMPLE.resolve("pom.xml"), shop.resolve("pom.xml"));
    try (Stream<Path> files = Files.walk(EXAMPLE.resolve("src"))) {
      for (Path file : files.toList()) {
        Files.copy(file, shop.resolve(EXAMPLE.relativize(file)));
      }
    }

    new OutsideBuild(directory).run(shop, "test");

    assertThat(shop.resolve("target/surefire-reports"))
        .isDirectoryContaining("glob:**LateInvoiceTest.txt");
  }
}
