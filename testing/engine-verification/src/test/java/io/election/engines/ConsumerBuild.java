package io.election.engines;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.postgresql.util.DriverInfo;

/** Builds the projects of {@code src/test/consumers} with Maven, outside the reactor. */
final class ConsumerBuild {

  private final Path projects;
  private final Path repository;

  /** Builds all projects in this directory. */
  ConsumerBuild(Path directory) throws IOException, InterruptedException {
    this.projects = directory.resolve("projects");
    OutsideBuild build = new OutsideBuild(directory);
    this.repository = build.repository();
    Path sources = Path.of("src", "test", "consumers");
    try (Stream<Path> files = Files.walk(sources)) {
      for (Path file : files.toList()) {
        Files.copy(file, projects.resolve(sources.relativize(file)));
      }
    }
    build.run(
        projects,
        "-Delection.version=" + build.version(),
        "-Ddriver.version=" + DriverInfo.DRIVER_VERSION,
        "test");
  }

  /** The class path that Maven has resolved for the project of this engine. */
  String classPath(String engine) throws IOException {
    return Files.readString(projects.resolve(Path.of(engine, "target", "class-path.txt")));
  }

  /** Surefire's summary of a test class in the project {@code backend}. */
  String report(String test) throws IOException {
    return Files.readString(
        projects.resolve("backend/target/surefire-reports/org.acme." + test + ".txt"));
  }

  /** The jars of others on that class path, each as {@code group/artifact/version}. */
  List<String> thirdParties(String engine) throws IOException {
    return Pattern.compile(File.pathSeparator)
        .splitAsStream(classPath(engine))
        .filter(entry -> entry.endsWith(".jar"))
        .map(jar -> repository.relativize(Path.of(jar).getParent()).toString())
        .filter(jar -> !jar.startsWith("io/election/"))
        .toList();
  }
}
