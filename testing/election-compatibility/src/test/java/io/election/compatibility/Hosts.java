package io.election.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import io.etcd.jetcd.api.TxnRequest;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Resolves a version of a framework, and links our built classes against it. */
final class Hosts {

  private static final Path ROOT = Path.of("../..");
  static final List<String> SHARED =
      List.of(
          "election-api",
          "election-client",
          "election-engine",
          "election-node",
          "election-tasks",
          "frameworks/election-framework",
          "backends/engine-jdbc",
          "storage-file",
          "transport-stream",
          "testing/election-test");

  private final Path directory;

  /** Each directory serves one resolution. */
  Hosts(Path directory) {
    this.directory = directory;
  }

  /** Returns a loader of our shared modules, these modules and this version of the host. */
  URLClassLoader load(String host, String version, List<String> modules) throws IOException {
    assertThat(ROOT.resolve("docs/reference/versions.md"))
        .content(StandardCharsets.UTF_8)
        .contains(version);
    List<URL> classPath = new ArrayList<>();
    for (String module : Stream.concat(SHARED.stream(), modules.stream()).toList()) {
      classPath.add(classesOf(module).toUri().toURL());
    }
    for (String jar : resolve(host, version).split(File.pathSeparator, -1)) {
      classPath.add(Path.of(jar).toUri().toURL());
    }
    // No framework chooses the version of etcd's messages.
    classPath.add(TxnRequest.class.getProtectionDomain().getCodeSource().getLocation());
    return new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  /** Returns the unresolved references of each class of these modules that has any. */
  static Map<String, Set<String>> problems(ClassLoader loader, List<String> modules)
      throws IOException {
    Map<String, Set<String>> problems = new TreeMap<>();
    Linker linker = new Linker(loader);
    for (String module : modules) {
      classNames(classesOf(module)).forEach(name -> problems.put(name, linker.problems(name)));
    }
    problems.values().removeIf(Set::isEmpty);
    return problems;
  }

  static Path classesOf(String module) {
    return ROOT.resolve(module).resolve("target/classes");
  }

  private static List<String> classNames(Path classes) throws IOException {
    try (Stream<Path> files = Files.walk(classes.resolve("io"))) {
      return files
          .map(file -> classes.relativize(file).toString())
          .filter(file -> file.endsWith(".class"))
          .map(file -> file.substring(0, file.lastIndexOf('.')))
          .toList();
    }
  }

  /** Returns the class path that the POM of this host in {@code src/test/hosts} resolves to. */
  String resolve(String host, String version) throws IOException {
    Path classPath = directory.resolve("class-path.txt");
    LoggedProcess.run(
        "env",
        "MAVEN_OPTS=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC "
            + System.getenv().getOrDefault("MAVEN_OPTS", ""),
        Path.of(System.getProperty("maven.home"), "bin", "mvn").toString(),
        "--batch-mode",
        "--quiet",
        "--file="
            + Files.copy(Path.of("src/test/hosts", host + ".xml"), directory.resolve("pom.xml")),
        "-Dmaven.repo.local=" + System.getProperty("localRepository"),
        "-Dhost.version=" + version,
        "-Dmdep.outputFile=" + classPath,
        "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath");
    return Files.readString(classPath);
  }
}
