package io.election.quarkus.deployment;

import io.election.layers.JobBackend;
import io.election.layers.OnDemandContract;
import io.quarkus.test.QuarkusUnitTest;
import java.io.File;
import org.jboss.shrinkwrap.api.Filters;
import org.jboss.shrinkwrap.api.importer.ZipImporter;

/**
 * The programs with locks that were compiled against d2e7d531. They report in system properties;
 * {@code release/applications} has the sources.
 */
final class ReleasedPrograms {
  private ReleasedPrograms() {}

  /** Returns an application with the beans of one package. */
  static QuarkusUnitTest of(String program) {
    File jar = new File("../../../release/applications/d2e7d531-quarkus-locks/application.jar");
    QuarkusUnitTest application =
        new QuarkusUnitTest()
            .withApplicationRoot(
                root ->
                    root.addClasses(ReleasedPrograms.class, JobBackend.class)
                        .as(ZipImporter.class)
                        .importFrom(jar, Filters.include(".*org/acme/" + program + "/.*")))
            .overrideConfigKey("quarkus.http.test-port", "0");
    OnDemandContract.KEYS.forEach(
        (key, value) -> application.overrideConfigKey("%test." + key, value));
    return application;
  }
}
