package io.election.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.certificates.CertificateAuthority;
import io.election.fixtures.servers.Chromium;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import io.election.operations.OperationsFiles;
import io.election.operations.Program;
import io.election.process.NodeJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.chrome.ChromeDriver;

/** The dashboard of real nodes behind a proxy, with client certificates, and with two passwords. */
@Tag("long")
class SetUpsIT {

  @TempDir private Path profile;
  @TempDir private Path directory;

  private final List<Integer> allPorts = Ports.consecutive(5);
  private final List<Integer> ports = allPorts.subList(0, 3);
  private final Map<Integer, LoggedProcess> nodes = new TreeMap<>();
  private ChromeDriver browser;

  @AfterEach
  void stop() {
    nodes.values().forEach(LoggedProcess::close);
    if (browser != null) {
      browser.quit();
    }
  }

  @Test
  void followsTheLeaderThroughAProxy() throws IOException {
    Program haproxy = Program.assumeInstalled("haproxy");
    String shipped = OperationsFiles.read("haproxy/haproxy.cfg");
    assertThat(shipped).contains(":7099", ":7100", ":7101", ":7102", ":7103");
    Files.writeString(
        directory.resolve("haproxy.cfg"),
        shipped
            // A busy machine answers later.
            .replace("timeout check 200ms", "timeout check 3s")
            .replace(":7099", ":" + allPorts.get(4))
            .replace(":7100", ":" + allPorts.get(3))
            .replace(":7101", ":" + ports.get(0))
            .replace(":7102", ":" + ports.get(1))
            .replace(":7103", ":" + ports.get(2)));
    List.of(1, 2, 3).forEach(this::start);
    List<String> command = List.of(haproxy.path(), "-db", "-f", "haproxy.cfg");
    try (LoggedProcess _ = LoggedProcess.start(directory, Map.of(), command)) {
      DashboardPage page = open(InstalledBrowser.start(profile), "http", allPorts.get(3));
      int first = page.leader();
      String elected = "Node " + first + " was elected";
      page.await("the history", page::history, text -> text.contains(elected));

      nodes.get(first).kill();

      int second = page.leaderOtherThan(first);
      page.await(
          "both elections",
          page::history,
          text -> text.contains(elected) && text.contains("Node " + second + " was elected"));
      pause(page, second);
    }
  }

  @Test
  void aClientCertificateReadsAndSteers() throws IOException {
    CertificateAuthority authority = new CertificateAuthority("the members' CA");
    authority.write(directory.resolve("ca.crt"));
    Files.writeString(directory.resolve("roles.properties"), "ada=admin\n");
    for (int id = 1; id <= ports.size(); id++) {
      authority.issue("node-" + id, "127.0.0.1").write(directory, "node-" + id);
      start(
          id,
          "election.security.protect-reads=true",
          "election.security.tls-configuration=peers",
          "quarkus.tls.peers.key-store.pem.0.cert=node-" + id + ".crt",
          "quarkus.tls.peers.key-store.pem.0.key=node-" + id + ".key",
          "quarkus.tls.peers.trust-store.pem.certs=ca.crt",
          "quarkus.http.auth.certificate-role-properties=roles.properties");
    }
    authority
        .issue("CN=ada", CertificateAuthority.validFor(Duration.ofDays(1)))
        .write(directory, "ada");

    DashboardPage page = open(browserWithCertificates(), "https", ports.get(0));

    page.await(
        "all answer",
        () -> page.summary() + page.loginQuestion(),
        text -> text.endsWith("3 of 3 members answer"));
    pause(page, 1);
    pause(page, 2);
  }

  /** Starts a browser that trusts the CA, and shows Ada's certificate without asking. */
  private ChromeDriver browserWithCertificates() throws IOException {
    String store = "sql:" + Files.createDirectories(directory.resolve(".pki/nssdb"));
    Program certutil = Program.assumeInstalled("certutil");
    certutil.run(directory, "-d", store, "-N", "--empty-password");
    certutil.run(directory, "-d", store, "-A", "-n", "ca", "-t", "C,,", "-i", "ca.crt");
    Program.assumeInstalled("openssl")
        .run(
            directory,
            "pkcs12 -export -in ada.crt -inkey ada.key -out ada.p12 -passout pass:ada".split(" "));
    Program.assumeInstalled("pk12util").run(directory, "-d", store, "-i", "ada.p12", "-W", "ada");
    Map<String, Object> any = Map.of("setting", Map.of("filters", List.of(Map.of())));
    return Chromium.start(
        profile,
        Map.of("HOME", directory.toString()),
        Map.of(
            "profile.content_settings.exceptions.auto_select_certificate",
            Map.of("https://127.0.0.1:*,*", any)));
  }

  @Test
  void aNodeWithAnotherPasswordLogsNobodyOut() {
    List.of(1, 2, 3).forEach(id -> startWithPassword(id, "first"));
    DashboardPage page = open(InstalledBrowser.start(profile), "http", ports.get(0));
    page.logIn("ada", "first");
    page.await("all answer", page::summary, text -> text.endsWith("3 of 3 members answer"));

    nodes.get(1).close();
    startWithPassword(1, "second");

    page.await("its name", page::notices, text -> text.startsWith("Node 1 refuses this page"));
    pause(page, 2);
    assertThat(page.text("#login")).isEqualTo("Log out ada");

    nodes.get(1).kill();
    browser.findElement(By.id("login")).click();
    page.await("another node", browser::getCurrentUrl, url -> !url.contains(":" + ports.get(0)));
    page.await("a question", page::loginQuestion, text -> text.contains("see this cluster"));
  }

  private void startWithPassword(int id, String password) {
    String users = "QUARKUS_SECURITY_USERS_EMBEDDED_";
    start(
        id,
        Map.of(users + "USERS_ADA", password, users + "ROLES_ADA", "admin"),
        "quarkus.security.users.embedded.plain-text=true",
        "election.security.protect-reads=true");
  }

  private void start(int id, String... settings) {
    start(id, Map.of(), settings);
  }

  private void start(int id, Map<String, String> environment, String... settings) {
    String[] all =
        Stream.concat(
                Stream.of(
                    "election.heartbeat-interval=200ms",
                    "election.timeout.min=3s",
                    "election.timeout.max=5s"),
                Stream.of(settings))
            .map(setting -> "-D" + setting)
            .toArray(String[]::new);
    nodes.put(id, NodeJar.run(directory, environment, List.of(), NodeJar.node(id, ports, all)));
  }

  private DashboardPage open(ChromeDriver started, String scheme, int port) {
    browser = started;
    DashboardPage page = new DashboardPage(browser);
    page.size(1280, 1310, 1);
    page.prefer(false, true);
    page.open(scheme + "://127.0.0.1:" + port + "/");
    return page;
  }

  private static void pause(DashboardPage page, int id) {
    page.steer(id, "pause");
    page.answer("yes");
    page.await("outcome", page::outcome, text -> text.startsWith("Node " + id + " is paused"));
    page.awaitRow(id, "paused");
  }
}
