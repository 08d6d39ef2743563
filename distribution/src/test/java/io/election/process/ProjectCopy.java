package io.election.process;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;

/** Copies the sources of the project, for a test that edits or builds them. */
final class ProjectCopy {

  private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();

  private ProjectCopy() {}

  static void into(Path folder) throws IOException {
    Files.walkFileTree(
        PROJECT,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
              throws IOException {
            String name = directory.getFileName().toString();
            if (name.equals("target") || name.equals("data") || name.equals(".git")) {
              return FileVisitResult.SKIP_SUBTREE;
            }
            Files.createDirectories(folder.resolve(PROJECT.relativize(directory)));
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            if (!file.endsWith("node.jar")) {
              Files.copy(file, folder.resolve(PROJECT.relativize(file)));
            }
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
