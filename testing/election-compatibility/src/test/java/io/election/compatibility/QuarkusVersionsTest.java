package io.election.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Our built classes link against the oldest and the newest supported Quarkus. */
class QuarkusVersionsTest {

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"3.33.2", "3.40.2.1"})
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
      assertReflectedMembers(loader);
    }
  }

  /** The linker cannot see what we reach by reflection, or recognise by its name. */
  private static void assertReflectedMembers(ClassLoader loader)
      throws ReflectiveOperationException {
    // MemberTls
    Class<?> trust =
        loader
            .loadClass("io.quarkus.tls.runtime.CertificateRecorder")
            .getMethod(
                "getTrustStore",
                loader.loadClass("io.quarkus.tls.runtime.config.TlsBucketConfig"),
                loader.loadClass("io.vertx.core.Vertx"),
                String.class)
            .getReturnType();
    assertThat(trust.getFields()).extracting(Field::getName).contains("trustStore", "options");

    // OtherThreads
    var _ =
        loader
            .loadClass("com.arjuna.ats.arjuna.coordinator.BasicAction")
            .getDeclaredMethod(
                "setCheckedAction",
                loader.loadClass("com.arjuna.ats.arjuna.coordinator.CheckedAction"));

    // AgroalIsolation
    var _ =
        loader
            .loadClass("io.agroal.api.AgroalDataSource")
            .getMethod("getConfiguration")
            .getReturnType()
            .getMethod("connectionPoolConfiguration")
            .getReturnType()
            .getMethod("transactionIntegration")
            .getReturnType()
            .getMethod("getTransactionAware");

    // RequestSessions
    assertThat(
            loader.getResource("io/quarkus/hibernate/orm/runtime/RequestScopedSessionHolder.class"))
        .isNotNull();

    // ContextEntries finds its methods when it is initialized.
    Class.forName("io.election.quarkus.ContextEntries", true, loader);
  }
}
