package io.election.faults;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** What the machine must offer: root, namespaces and a few programs. */
public final class Machine {

  private static final List<String> PROGRAMS =
      List.of("unshare", "nsenter", "setpriv", "bash", "chrt", "ip", "nft", "strace", "dd");

  private static final Optional<String> MISSING = missing();

  static {
    MISSING.ifPresent(missing -> System.out.println("Fault tests cannot run here: " + missing));
  }

  private Machine() {}

  /** Skips the test where something is missing; on CI, where all is installed, it fails. */
  public static void assumeReady() {
    MISSING.ifPresent(Machine::skip);
  }

  /** The same for a test that needs further programs. */
  static void assumeReadyWith(List<String> programs) {
    assumeReady();
    programs.stream()
        .filter(program -> !LocalHost.has(program))
        .forEach(program -> skip("not installed: " + program));
  }

  private static void skip(String missing) {
    if ("true".equals(System.getenv("CI"))) {
      throw new AssertionError("Fault tests cannot run here: " + missing);
    }
    Assumptions.abort("skipped: " + missing);
  }

  /** Fakes a program's clocks from inside its process. */
  static Path fakeTimeLibrary() {
    return findFakeTimeLibrary().orElseThrow();
  }

  private static Optional<String> missing() {
    List<String> programs = PROGRAMS.stream().filter(program -> !LocalHost.has(program)).toList();
    if (!programs.isEmpty()) {
      return Optional.of("not installed: " + String.join(", ", programs));
    }
    if (findFakeTimeLibrary().isEmpty()) {
      return Optional.of("not installed: faketime");
    }
    return succeeds(
            "unshare",
            "--mount",
            "--net",
            "--pid",
            "--fork",
            "--mount-proc",
            "nft",
            "add table bridge trial; add chain bridge trial passing { type filter hook forward priority 0; }")
        ? Optional.empty()
        : Optional.of("they need root, the right to make namespaces, and nftables for bridges");
  }

  private static Optional<Path> findFakeTimeLibrary() {
    try (Stream<Path> places =
        Files.find(
            Path.of("/usr/lib"),
            3,
            (path, attributes) -> path.endsWith("faketime/libfaketimeMT.so.1"))) {
      return places.findFirst();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static boolean succeeds(String... command) {
    try {
      LoggedProcess.run(command);
      return true;
    } catch (AssertionError | UncheckedIOException refused) {
      return false;
    }
  }
}
