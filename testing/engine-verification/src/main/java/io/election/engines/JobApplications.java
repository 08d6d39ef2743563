package io.election.engines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Packages modules of {@code src/test/jobs} as Boot jars, outside the reactor. */
public final class JobApplications {

  static final Path SOURCES =
      OutsideBuild.ROOT.resolve("testing/engine-verification/src/test/jobs");

  private final Path project;

  /** Builds them in this directory, with the Election of this checkout. */
  public JobApplications(Path directory, List<String> modules) throws IOException {
    this(directory, OutsideBuild.ROOT, modules);
  }

  /** The same with the Election of another compiled checkout. */
  JobApplications(Path directory, Path checkout, List<String> modules) throws IOException {
    this(directory, checkout, modules, Map.of());
  }

  /** The same with further or other files, by their paths in the project. */
  JobApplications(Path directory, Path checkout, List<String> modules, Map<String, String> written)
      throws IOException {
    OutsideBuild build = new OutsideBuild(directory, checkout);
    project = directory.resolve("project");
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.toList()) {
        Files.copy(file, project.resolve(SOURCES.relativize(file)));
      }
    }
    for (Map.Entry<String, String> file : written.entrySet()) {
      Path target = project.resolve(file.getKey());
      Files.createDirectories(target.getParent());
      Files.writeString(target, file.getValue());
    }
    build.run(
        project,
        "-Delection.version=" + build.version(),
        "--projects=common," + String.join(",", modules),
        "package");
  }

  public Path jar(String module) {
    return project.resolve(Path.of(module, "target", module + "-1.jar"));
  }
}
