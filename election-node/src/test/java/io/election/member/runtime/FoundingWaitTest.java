package io.election.member.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.ElectionStatus;
import io.election.api.Impediment;
import io.election.api.Role;
import io.election.engine.Founding;
import io.election.fixtures.LogLines;
import io.election.fixtures.certificates.CertificateAuthority;
import io.election.member.keys.KeySource;
import io.election.member.keys.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule B6. No node opens a port here. */
class FoundingWaitTest {
  private static final String ELSEWHERE = "election.members.1=192.0.2.1:7101";
  private static final String WAITS = "it waits";

  @TempDir private Path data;
  @AutoClose private final LogLines log = LogLines.open();

  private FoundingWait node(Hosting.Mode mode, String... settings) {
    Map<String, String> keys = new HashMap<>();
    keys.put("node.id", "1");
    keys.put("election.data-dir", data.toString());
    keys.put("election.security.insecure", "true");
    for (String setting : settings) {
      String[] parts = setting.split("=", 2);
      keys.put(parts[0], parts[1]);
    }
    NodeConfiguration node =
        NodeConfiguration.read(Settings.of(KeySource.of(keys)), new SecondNodeTest.Host(mode));
    return new FoundingWait(node, data.resolve("node.jar").toString());
  }

  private FoundingWait node(String... settings) {
    return node(Hosting.Mode.NORMAL, settings);
  }

  private static ElectionStatus status(Configuration list, int seconds) {
    Impediment waiting = new Impediment(Impediment.Kind.NOT_FOUNDED, WAITS);
    return new ElectionStatus(
        "local",
        1,
        Role.FOLLOWER,
        0,
        null,
        null,
        false,
        Duration.ZERO,
        false,
        false,
        "file",
        list.birth() == 0 ? waiting : null,
        list,
        List.of(),
        Duration.ofSeconds(seconds));
  }

  private static String told(FoundingWait node, int seconds) {
    ElectionStatus status = status(Configuration.NONE, seconds);
    node.look(status);
    return Objects.requireNonNull(node.addTo(status).impediment()).detail();
  }

  private void runSecondNode(boolean isCommitted) throws IOException {
    Files.createDirectories(data.resolve("node-2"));
    node("node.id=2").look(status(new Configuration(7, 1, 0, isCommitted, List.of()), 0));
  }

  @ParameterizedTest
  @CsvSource({
    "NORMAL, election.bootstrap=, AFTER_LISTENING",
    "NORMAL, election.members.1=localhost:7101 election.members.2=[::1]:7102, AFTER_LISTENING",
    "NORMAL, election.members.1=192.0.2.1:7101, ON_INIT",
    "NORMAL, election.members.1=127.0.0.1:7101 election.members.2=192.0.2.2:7101, ON_INIT",
    "NORMAL, election.members.1=0.0.0.0:7101, ON_INIT",
    "NORMAL, election.listen=0.0.0.0:7101, ON_INIT",
    "NORMAL, election.members.1=192.0.2.1:7101 election.bootstrap=true, AFTER_LISTENING",
    "NORMAL, election.bootstrap=false, ON_INIT",
    "TEST, election.members.1=192.0.2.1:7101, AT_ONCE",
    "TEST, election.bootstrap=false, ON_INIT",
    "DEVELOPMENT, election.members.1=192.0.2.1:7101 election.bootstrap=false, AT_ONCE",
    "IN_MEMORY, election.members.1=192.0.2.1:7101, AT_ONCE"
  })
  void byDefaultOnlyNodesOnLoopbackFound(Hosting.Mode mode, String settings, Founding founding) {
    assertThat(node(mode, settings.split(" ", -1)).founding()).isEqualTo(founding);
  }

  @Test
  void aNodeWaitsBesideACommittedBirthOfItsOwnCluster() throws IOException {
    runSecondNode(false);
    assertThat(node().founding()).isEqualTo(Founding.AFTER_LISTENING);

    runSecondNode(true);

    assertThat(node().founding()).isEqualTo(Founding.ON_INIT);
    assertThat(node("election.cluster-id=other").founding()).isEqualTo(Founding.AFTER_LISTENING);
    assertThat(node("election.bootstrap=true").founding()).isEqualTo(Founding.AFTER_LISTENING);
    assertThat(node("node.id=2").founding()).isEqualTo(Founding.AFTER_LISTENING);
  }

  @Test
  void aNodeWaitsBesideAStoredMark() throws IOException {
    Path stored = Path.of("../release/stored/184e38417/file/node-2/election.founded");
    Files.copy(
        stored, Files.createDirectories(data.resolve("node-2")).resolve(stored.getFileName()));

    assertThat(node().founding()).isEqualTo(Founding.ON_INIT);
  }

  @Test
  void besideItsClusterANodeSaysOnlyLaterHowToBeginAnew() throws IOException {
    runSecondNode(true);
    FoundingWait node = node();

    assertThat(told(node, 9)).isEqualTo(WAITS);
    assertThat(log.told()).isEmpty();

    assertThat(told(node, 10))
        .startsWith(WAITS + "; " + data.resolve("node-2") + " belongs to that cluster")
        .endsWith("delete every directory " + data.resolve("node-ID"));
    told(node, 11);
    assertThat(log.told()).singleElement().asString().contains("to begin anew");
  }

  @Test
  void aClosedNodeWritesNoMark() throws IOException {
    Path own = Files.createDirectories(data.resolve("node-1"));
    FoundingWait node = node();

    node.close();
    node.look(status(new Configuration(7, 1, 0, true, List.of()), 0));

    assertThat(own).isEmptyDirectory();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "its shell quotes differently")
  void theCommandHasTheProgramTheAddressAndTheSecret() throws IOException {
    Path secret = Files.writeString(data.resolve("our secret"), "0123456789abcdef");

    assertThat(told(node(ELSEWHERE), 0))
        .startsWith(WAITS + "; only if the cluster is new")
        .endsWith(": election members init --url http://192.0.2.1:7101");
    assertThat(told(node(ELSEWHERE, "io.election.standalone=true"), 0))
        .contains(": java -jar " + data.resolve("node.jar") + " members init");
    assertThat(told(node(ELSEWHERE, "election.security.shared-secret-file=" + secret), 0))
        .endsWith(" --shared-secret-file '" + secret + "'");
  }

  /** The node need not listen on localhost, and commands accept node-1 at any address. */
  @ParameterizedTest
  @CsvSource({"192.0.2.1", "node-1"})
  void withTlsTheCommandNamesTheListedAddress(String certified) throws IOException {
    new CertificateAuthority("members").issue(certified, "localhost").write(data, "own");

    FoundingWait node =
        node(
            ELSEWHERE,
            "election.security.certificate=" + data.resolve("own.crt"),
            "election.security.private-key=" + data.resolve("own.key"),
            "election.security.certificate-authority=" + data.resolve("ca.crt"));

    assertThat(told(node, 0))
        .containsSubsequence(
            "--url https://192.0.2.1:7101",
            "--certificate ",
            "own.crt",
            "--private-key ",
            "own.key",
            "--certificate-authority ",
            "ca.crt");
  }
}
