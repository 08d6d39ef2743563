package io.election.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** We compile against Jakarta EE 11, but WildFly 39 has only 10. */
class JakartaVersionsTest {

  @Test
  void ourClassesUseOnlyWhatJakartaEe10Has(@TempDir Path directory) throws IOException {
    List<String> modules = List.of("frameworks/election-cdi", "frameworks/election-framework");

    try (URLClassLoader loader = new Hosts(directory).load("jakarta-ee", "10", modules)) {
      // The loader lacks the optional libraries, such as Hibernate and Micrometer. Calendars reads
      // a Schedule only if GuardedUse has found runAt.
      assertThat(Hosts.problems(loader, modules).values().stream().flatMap(Set::stream))
          .filteredOn(missing -> missing.matches("(jakarta/|an implementation of ).*"))
          .isNotEmpty()
          .allMatch(missing -> missing.contains("jakarta/enterprise/concurrent/Schedule"));
    }
  }
}
