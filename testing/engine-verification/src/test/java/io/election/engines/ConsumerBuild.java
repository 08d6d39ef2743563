package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.postgresql.util.DriverInfo;

/**
 * Builds the projects of {@code src/test/consumers} with Maven, outside the reactor. Our POMs and
 * jars are put into a local repository of its own, as if they had been downloaded.
 */
final class ConsumerBuild {

  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  private final Path projects;
  private final Path repository;
  private final String version;

  /** Builds all projects in this directory. */
  ConsumerBuild(Path directory) throws IOException, InterruptedException {
    this.projects = directory.resolve("projects");
    this.repository = directory.resolve("repository");
    String parent = Files.readString(ROOT.resolve("pom.xml"));
    this.version = values(parent, "version").get(0);
    publish(ROOT);
    for (String module : values(parent, "module")) {
      publish(ROOT.resolve(module));
    }
    Path sources = Path.of("src", "test", "consumers");
    try (Stream<Path> files = Files.walk(sources)) {
      for (Path file : files.toList()) {
        Files.copy(file, projects.resolve(sources.relativize(file)));
      }
    }
    compile(directory.resolve("maven.txt"));
  }

  private static List<String> values(String pom, String element) {
    Matcher found = Pattern.compile("<" + element + ">([^<]*)<").matcher(pom);
    return found.results().map(match -> match.group(1)).toList();
  }

  /** Only the modules that this one depends on are sure to be built, and get a jar. */
  private void publish(Path module) throws IOException {
    String pom = Files.readString(module.resolve("pom.xml"));
    String artifact = values(pom.replaceFirst("(?s)<parent>.*</parent>", ""), "artifactId").get(0);
    Path folder = repository.resolve(Path.of("io", "election", artifact, version));
    Files.createDirectories(folder);
    Files.writeString(folder.resolve(artifact + "-" + version + ".pom"), pom);
    Path target = module.resolve("target");
    if (System.getProperty("java.class.path").contains(target + File.separator)) {
      String jar = folder.resolve(artifact + "-" + version + ".jar").toString();
      String classes = target.resolve("classes").toString();
      ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
      if (Files.isDirectory(Path.of(classes))) {
        assertThat(tool.run(System.out, System.err, "c0f", jar, "-C", classes, ".")).isZero();
      }
    }
  }

  private void compile(Path log) throws IOException, InterruptedException {
    String home = System.getProperty("maven.home", "");
    Path downloaded =
        Path.of(
            System.getProperty(
                "localRepository", System.getProperty("user.home") + "/.m2/repository"));
    Process maven =
        LocalHost.start(
            List.of(
                "env",
                "MAVEN_OPTS=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC "
                    + System.getenv().getOrDefault("MAVEN_OPTS", ""),
                home.isEmpty() ? "mvn" : Path.of(home, "bin", "mvn").toString(),
                "--batch-mode",
                "--quiet",
                "--file=" + projects.resolve("pom.xml"),
                "-Dmaven.repo.local=" + repository,
                "-Ddownloaded.url=" + downloaded.toUri(),
                "-Delection.version=" + version,
                "-Ddriver.version=" + DriverInfo.DRIVER_VERSION,
                "test"),
            log);
    try {
      int status = maven.waitFor();
      assertThat(status).as("Maven says:%n%s", Files.readString(log)).isZero();
    } finally {
      maven.destroyForcibly();
    }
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
