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

  /** Copies the shop of a checkout into a directory, and returns the copy. */
  static Path copy(Path checkout, Path directory) throws IOException {
    Path example = checkout.resolve("examples/spring-boot");
    Path shop = Files.createDirectories(directory.resolve("shop"));
    Files.copy(example.resolve("pom.xml"), shop.resolve("pom.xml"));
    try (Stream<Path> files = Files.walk(example.resolve("src"))) {
      for (Path file : files.toList()) {
        Files.copy(file, shop.resolve(example.relativize(file)));
      }
    }
    return shop;
  }

  @Test
  void testsOfTheShopPass(@TempDir Path directory) throws IOException {
    Path shop = copy(OutsideBuild.ROOT, directory);

    new OutsideBuild(directory).run(shop, "test");

    assertThat(shop.resolve("target/surefire-reports"))
        .isDirectoryContaining("glob:**LateInvoiceTest.txt");
  }
}
