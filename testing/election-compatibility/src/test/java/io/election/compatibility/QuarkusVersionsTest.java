package io.election.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Our built classes link against the oldest and the newest supported Quarkus. */
class QuarkusVersionsTest {

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"3.30.1", "3.33.2"})
  void quarkus(String version) throws IOException, ReflectiveOperationException {
    List<String> modules =
        List.of(
            "election-client",
            "election-node",
            "election-http",
            "transport-rest",
            "frameworks/election-framework",
            "frameworks/election-quarkus",
            "frameworks/quarkus-election/runtime",
            "frameworks/quarkus-election/deployment",
            "backends/engine-etcd",
            "backends/engine-kubernetes");

    try (URLClassLoader loader = new Hosts(directory).load("quarkus", version, modules)) {
      assertThat(Hosts.problems(loader, modules)).isEmpty();
      assertThat(challengeHeader(loader)).isEqualTo(Optional.of("basic"));
    }
  }

  /** The linker cannot see this use of reflection. */
  private static Object challengeHeader(ClassLoader loader) throws ReflectiveOperationException {
    Class<?> type = loader.loadClass("io.quarkus.vertx.http.runtime.security.ChallengeData");
    Object challenge =
        type.getConstructor(int.class, CharSequence.class, String.class)
            .newInstance(401, "www-authenticate", "basic");
    Method header =
        loader
            .loadClass("io.election.http.access.Challenges")
            .getDeclaredMethod("header", type, String.class);
    header.setAccessible(true);
    return header.invoke(null, challenge, "WWW-Authenticate");
  }
}
