package io.election.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.SqlServer;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Our built classes link against the oldest and the newest supported Spring Boot and Hibernate, and
 * refuse older ones.
 */
class SpringVersionsTest {

  private static final String STARTER = "frameworks/election-spring-boot-starter";
  private static final String FRAMEWORK = "frameworks/election-framework";
  private static final String ENTITIES = "io/election/framework/entities/";

  @TempDir Path directory;

  /** These versions bring Hibernate 7.1 and 7.4. */
  @ParameterizedTest
  @ValueSource(strings = {"4.0.0", "4.2.1"})
  void springBoot(String version) throws IOException {
    List<String> modules = List.of("election-node", STARTER);

    try (URLClassLoader loader = new Hosts(directory).load("spring-boot", version, modules)) {
      assertThat(Hosts.problems(loader, modules)).isEmpty();
      assertThat(problemsWithHibernate(loader)).isEmpty();
    }
  }

  @Test
  void oldestSpringBootReadsOurConfigurationsWithoutActuator() throws IOException {
    String jars = new Hosts(directory).resolve("spring-boot", "4.0.0");
    List<String> classPath = new ArrayList<>(List.of(jars.split(File.pathSeparator)));
    assertThat(classPath.removeIf(jar -> jar.contains("spring-boot-actuator"))).isTrue();
    Hosts.SHARED.forEach(module -> classPath.add(Hosts.classesOf(module).toString()));
    classPath.add(Hosts.classesOf(STARTER).toString());

    assertThat(run("Configurations", classPath.stream())).contains("$Actuator");
  }

  /** WildFly has this line. The program {@code Oracle} is that of {@code EntitiesPropertyTest}. */
  @Test
  void oldestHibernate() throws IOException {
    try (URLClassLoader loader = new Hosts(directory).load("hibernate", "6.6.0.Final", List.of());
        SqlServer server = SqlServer.start(SqlServer.Kind.POSTGRESQL)) {
      Stream<String> classPath =
          Stream.concat(
                  Stream.of(loader.getURLs()).map(url -> Path.of(URI.create(url.toString()))),
                  Stream.of(Hosts.classesOf(FRAMEWORK).resolveSibling("test-classes")))
              .map(Path::toString);
      String seeds = System.getProperty("entities.seeds", "20");

      assertThat(problemsWithHibernate(loader)).isEmpty();
      assertThat(java(classPath, "io.election.framework.entities.Oracle", server.url(), seeds))
          .contains("Hibernate 6.6.0.Final: {");
    }
  }

  /** This version cannot parse our class files, and brings Hibernate 6.4. */
  @Test
  void bootThreeAndItsHibernateAreRefused() throws IOException {
    List<String> classPath =
        new ArrayList<>(List.of(new Hosts(directory).resolve("spring-boot", "3.2.12")));
    Hosts.SHARED.forEach(module -> classPath.add(Hosts.classesOf(module).toString()));
    classPath.add(Hosts.classesOf(STARTER).toString());
    String refusal =
        " says election: cannot start: this version of Election needs Spring Boot 4, but the application has 3.2.12";

    assertThat(run("Billing", classPath.stream()))
        .contains("Boot" + refusal, "Spring" + refusal)
        .doesNotContain("sends invoices", "\tat ");
    assertThatThrownBy(() -> run("LazyCollection", classPath.stream()))
        .hasMessageContaining(
            "Election needs Hibernate ORM 6.6 or later, but the application has 6.4.");
  }

  /** No host here has EclipseLink. */
  private static Map<String, Set<String>> problemsWithHibernate(ClassLoader loader)
      throws IOException {
    Map<String, Set<String>> problems = Hosts.problems(loader, List.of(FRAMEWORK));
    problems
        .keySet()
        .removeIf(name -> !name.startsWith(ENTITIES) || name.startsWith(ENTITIES + "EclipseLink"));
    return problems;
  }

  private static String run(String program, Stream<String> classPath) {
    return java(classPath, "src/test/hosts/org/acme/" + program + ".java");
  }

  private static String java(Stream<String> classPath, String... arguments) {
    Stream<String> java =
        Stream.of(
            LocalHost.jdk("java"),
            "-XX:TieredStopAtLevel=1",
            "-Dnet.bytebuddy.experimental=true",
            "--class-path=" + classPath.collect(Collectors.joining(File.pathSeparator)));
    return LoggedProcess.run(Stream.concat(java, Stream.of(arguments)).toArray(String[]::new));
  }
}
