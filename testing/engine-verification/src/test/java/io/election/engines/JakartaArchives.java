package io.election.engines;

import io.election.fixtures.servers.LocalHost;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Compiles {@code src/test/war} once, and makes WARs and EARs of some of its classes. */
final class JakartaArchives {

  private final Path target;

  /** The property {@code released.checkout} names another Election than this one. */
  JakartaArchives(Path work) throws IOException {
    if (Files.exists(work)) {
      LocalHost.delete(work);
    }
    Path sources = Files.createDirectories(work.resolve("src/main/java/org/acme"));
    for (Path file : list(Path.of("src/test/war"))) {
      Files.copy(file, (file.endsWith("pom.xml") ? work : sources).resolve(file.getFileName()));
    }
    String checkout = System.getProperty("released.checkout");
    OutsideBuild build =
        checkout == null ? new OutsideBuild(work) : new OutsideBuild(work, Path.of(checkout));
    build.run(work, "-Delection.version=" + build.version(), "package");
    target = work.resolve("target");
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }

  /** Links the servers and drivers into a folder, in which a server then keeps its files. */
  Path withServers(Path folder) throws IOException {
    Files.createDirectories(folder);
    for (Path file : list(target)) {
      if (file.toString().matches(".*\\.(jar|zip)")) {
        Files.createLink(folder.resolve(file.getFileName()), file);
      }
    }
    return folder;
  }

  /** Returns our jars by their names in this folder of an archive. */
  Map<String, Object> jars(String folder) throws IOException {
    Map<String, Object> entries = new HashMap<>();
    for (Path jar : list(target.resolve("orders-1.0/WEB-INF/lib"))) {
      entries.put(folder + "/" + jar.getFileName(), jar);
    }
    return entries;
  }

  /** Returns the classes whose names match, as entries of a WAR. */
  Map<String, Object> classes(String names) throws IOException {
    Map<String, Object> entries = new HashMap<>();
    for (Path file : list(target.resolve("classes/org/acme"))) {
      if (file.getFileName().toString().matches("(" + names + ")\\.class")) {
        entries.put("WEB-INF/classes/org/acme/" + file.getFileName(), file);
      }
    }
    return entries;
  }

  /** Writes a WAR with our jars, these classes and further entries. */
  Path war(Path file, String names, Map<String, Object> more) throws IOException {
    return write(file, List.of(jars("WEB-INF/lib"), classes(names), more));
  }

  /** Writes an archive. Each entry is a file or a text. */
  static Path write(Path file, List<Map<String, Object>> parts) throws IOException {
    Files.deleteIfExists(file);
    try (FileSystem archive = FileSystems.newFileSystem(file, Map.of("create", "true"))) {
      for (Map<String, Object> part : parts) {
        for (Map.Entry<String, Object> entry : part.entrySet()) {
          Path inside = archive.getPath("/", entry.getKey());
          Files.createDirectories(inside.getParent());
          if (entry.getValue() instanceof Path source) {
            Files.copy(source, inside);
          } else {
            Files.writeString(inside, entry.getValue().toString());
          }
        }
      }
    }
    return file;
  }
}
