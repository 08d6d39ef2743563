package io.election.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/** Lists the resources that a native image needs. It finds the services by itself. */
final class ElectionHints implements RuntimeHintsRegistrar {

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
    hints
        .resources()
        .registerPattern("io/election/api/version.properties")
        .registerPattern("io/election/jdbc/schema/*.sql");
  }
}
