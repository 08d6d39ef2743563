package io.election.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.StoreException;
import io.election.api.store.StoreLocation;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.PeerTransportFactory;
import io.election.api.transport.TransportSettings;
import io.election.fixtures.LogLines;
import io.election.member.keys.KeySource;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import io.election.storage.file.FileElectionStoreFactory;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stores and transports of the user's own get their keys, and a broken one is named in a line. */
class PlugInsTest {

  @TempDir private Path directory;
  @TempDir private Path classes;

  private final List<String> calls = new ArrayList<>();
  private final Map<String, Runnable> failures = new HashMap<>();

  private ElectionNode.Builder node() {
    return ElectionNode.builder(1)
        .dataDirectory(directory)
        .store(new Store("mine"))
        .store(new Store("spare"))
        .transport(new Transport())
        .set("election.storage", "mine")
        .set("election.transport", "pigeon");
  }

  @Test
  void eachFactoryGetsItsOwnKeysBeforeItIsUsed() {
    node()
        .set("election.store.mine.url", " jdbc:mine ")
        .set("election.store.mine.empty", "")
        .set("election.store.spare.pool.size", "2")
        .set("election.transport.pigeon.loft", "north")
        .build()
        .close();

    assertThat(calls)
        .containsExactly(
            "mine configure {url=jdbc:mine}",
            "pigeon configure {loft=north}",
            "pigeon open",
            "mine open",
            "spare configure {pool.size=2}",
            "spare hasRecord");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          election.store.mien.url | it names no store on the class path; there are file, mine, spare
          election.transport.dove.loft | it names no transport on the class path; there are pigeon
          election.store.file.path | only a store or a transport of your own has keys
          election.storage.mine.url | like election.store.NAME.KEY
          election.store.mine | like election.store.NAME.KEY
          """)
  void aKeyThatNothingReadsIsRefusedWithoutItsValue(String key, String advice) {
    assertThatThrownBy(node().set(key, "hunter2")::build)
        .hasMessageContainingAll("unknown key " + key, advice)
        .hasMessageNotContaining("hunter2");

    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void theLogNamesATransportAndItsLackOfCrashNotification() {
    try (LogLines log = LogLines.open()) {
      node().build().close();

      assertThat(log.told())
          .filteredOn(line -> line.contains("node 1 uses transport pigeon"))
          .singleElement()
          .asString()
          .contains("crash notification is off", "does not implement bequeath");
    }
  }

  @Test
  void aFactoryMayRefuseItsKeys() {
    failures.put(
        "mine configure",
        () -> {
          throw new IllegalArgumentException("url is missing");
        });

    assertRefused(node(), "election.store.mine.* cannot be used: url is missing");
  }

  @ParameterizedTest
  @CsvSource({
    "store, mine, configure",
    "store, mine, open",
    "transport, pigeon, configure",
    "transport, pigeon, open"
  })
  void aBrokenFactoryIsNamedWithItsCause(String kind, String name, String method) {
    String failed = kind + " " + name + " has failed: ";
    failures.put(name + " " + method, PlugInsTest::missDriver);
    assertRefused(
        node(), failed + "the class org.acme.Driver is missing; add its jar to the class path");

    failures.put(
        name + " " + method,
        () -> {
          throw new IllegalStateException("no pool\nsecond line");
        });
    assertRefused(node(), failed + "java.lang.IllegalStateException: no pool");
  }

  @Test
  void aMissingClassOfJavaIsNamedWithItsModule() {
    failures.put(
        "mine open",
        () -> {
          NoClassDefFoundError missing = new NoClassDefFoundError("java/sql/SQLException");
          missing.initCause(new ClassNotFoundException("java.sql.SQLException"));
          throw missing;
        });

    assertRefused(
        node(),
        "store mine has failed: the class java.sql.SQLException is missing; start Java with"
            + " --add-modules java.sql");
  }

  @ParameterizedTest
  @CsvSource({"configure", "hasRecord"})
  void aBrokenStoreThatIsNotChosenDoesNotStopTheNode(String method) {
    failures.put("spare " + method, PlugInsTest::missDriver);

    node().build().close();

    assertThat(calls).last().asString().startsWith("spare " + method);
  }

  @Test
  void aServiceThatCannotBeLoadedIsNamed() throws IOException {
    Path services = Files.createDirectories(classes.resolve("META-INF/services"));
    Files.writeString(services.resolve(ElectionStoreFactory.class.getName()), "Truncated\n");
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      assertThatThrownBy(node().classLoader(loader)::build)
          .isInstanceOf(StartRefusedException.class)
          .hasMessageContaining("Provider Truncated not found");

      Files.write(classes.resolve("Truncated.class"), new byte[2]);
      assertThatThrownBy(node().classLoader(loader)::build)
          .isInstanceOf(StartRefusedException.class)
          .hasMessageContainingAll("ElectionStoreFactory cannot be loaded", "ClassFormatError");
    }
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aStoreThatIsNotChosenAndHasNoKeysMayRefuseThemQuietly() {
    failures.put(
        "spare configure",
        () -> {
          throw new IllegalArgumentException("url is missing");
        });
    try (LogLines log = LogLines.open()) {
      node().build().close();
      node().dataDirectory(classes).set("election.store.spare.size", "2").build().close();

      assertThat(log.told()).filteredOn(line -> line.contains("cannot tell whether")).hasSize(1);
    }
  }

  @Test
  void aStoreWithoutKeysThatCannotLookForItsRecordIsNamed() {
    failures.put(
        "spare hasRecord",
        () -> {
          throw new IllegalArgumentException("bad path");
        });
    try (LogLines log = LogLines.open()) {
      node().build().close();

      assertThat(log.told()).anyMatch(line -> line.contains("cannot tell whether store spare"));
    }
  }

  @Test
  void aTruncatedJarIsNamed() throws IOException {
    Path jar = Files.write(classes.resolve("pg.jar"), new byte[] {'P', 'K'});
    String named = "; " + jar + " cannot be read as a jar";
    String classPath = System.getProperty("java.class.path");
    System.setProperty("java.class.path", classPath + File.pathSeparator + jar);
    try {
      assertThatThrownBy(node().set("election.storage", "pg")::build).hasMessageEndingWith(named);
      failures.put("mine open", PlugInsTest::missDriver);
      assertThatThrownBy(node()::build).hasMessageEndingWith(named);
    } finally {
      System.setProperty("java.class.path", classPath);
    }
  }

  @Test
  void theAdviceOnADamagedRecordAlsoFitsAStoreOnAServer() throws IOException {
    node().build().close();
    Files.writeString(directory.resolve("node-1/election.record"), "damaged");

    assertThatThrownBy(node()::build)
        .hasMessageEndingWith("; if store mine keeps the record elsewhere, remove that too");
  }

  @Test
  void twoDollarSignsStayUnlessTheValueIsAnExpression() {
    Map<String, String> written =
        Map.of("election.store.mine.password", "pa$$word", "election.store.mine.url", "$${a}");
    KeySource expanding =
        new KeySource() {
          @Override
          public String value(String key) {
            return written.containsKey(key) ? written.get(key).replace("$$", "$") : null;
          }

          @Override
          public String rawValue(String key) {
            return written.get(key);
          }

          @Override
          public Collection<String> names() {
            return written.keySet();
          }
        };

    assertThat(Settings.unchecked(expanding).ofStores().of("mine"))
        .isEqualTo(Map.of("password", "pa$$word", "url", "${a}"));
  }

  private void assertRefused(ElectionNode.Builder node, String reason) {
    assertThatThrownBy(node::build).hasMessage(StartRefusedException.BEGINNING + reason);
    assertThat(directory).isEmptyDirectory();
  }

  private static void missDriver() {
    NoClassDefFoundError missing = new NoClassDefFoundError("org/acme/Driver");
    missing.initCause(new ClassNotFoundException("org.acme.Driver"));
    throw missing;
  }

  private void called(String method, String details) {
    calls.add(method + details);
    failures.getOrDefault(method, () -> {}).run();
  }

  private final class Store implements ElectionStoreFactory {

    private final String name;

    Store(String name) {
      this.name = name;
    }

    @Override
    public String name() {
      return name;
    }

    @Override
    public void configure(Map<String, String> settings) {
      called(name + " configure", " " + settings);
    }

    @Override
    public ElectionStore open(StoreLocation location) throws StoreException {
      called(name + " open", "");
      return new FileElectionStoreFactory().open(location);
    }

    @Override
    public boolean hasRecord(StoreLocation location) {
      called(name + " hasRecord", "");
      return false;
    }
  }

  private final class Transport implements PeerTransportFactory {

    @Override
    public String name() {
      return "pigeon";
    }

    @Override
    public void configure(Map<String, String> settings) {
      called("pigeon configure", " " + settings);
    }

    @Override
    public PeerTransport open(TransportSettings settings) {
      called("pigeon open", "");
      return new NoPeers();
    }
  }
}
