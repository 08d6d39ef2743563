package io.election.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.certificates.CertificateAuthority;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import io.election.process.NodeJar;
import io.election.process.TokenIssuer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.chrome.ChromeDriver;

/**
 * The dashboard of real nodes that want to know who asks. Node 1 serves the page and never leads,
 * so that it is another one that hands over or dies.
 */
class LoginIT {

  private static final String ADAS = "s3cret-of-ada-é";
  private static final String BENS = "s3cret-of-ben";

  /** Ada may steer, Ben may look. A variable would lose her password under an ASCII locale. */
  private static final String USERS =
      """
      quarkus.security.users.embedded.plain-text=true
      quarkus.security.users.embedded.users.ada=%s
      quarkus.security.users.embedded.roles.ada=admin
      quarkus.security.users.embedded.users.ben=%s
      quarkus.security.users.embedded.roles.ben=viewer
      """
          .formatted(ADAS, BENS);

  @TempDir private static Path profile;

  private static ChromeDriver browser;

  @TempDir private Path directory;

  private final List<LoggedProcess> nodes = new ArrayList<>();
  private DashboardPage page;

  @BeforeAll
  static void startBrowser() {
    browser = InstalledBrowser.start(profile);
  }

  @AfterAll
  static void stopBrowser() {
    if (browser != null) {
      browser.quit();
    }
  }

  @BeforeEach
  void preparePage() throws IOException {
    Path config = Files.createDirectory(directory.resolve("config"));
    Files.writeString(config.resolve("application.properties"), USERS);
    page = new DashboardPage(browser);
    page.complaints();
    page.size(1280, 1310, 1);
    page.prefer(false, true);
  }

  @AfterEach
  void stopNodes() {
    page.leave();
    nodes.forEach(LoggedProcess::close);
  }

  private void open(int size, boolean protectReads) {
    List<Integer> ports = Ports.consecutive(size);
    for (int id = 1; id <= size; id++) {
      String[] arguments =
          NodeJar.node(
              id,
              ports,
              "-Delection.heartbeat-interval=200ms",
              "-Delection.timeout.min=3s",
              "-Delection.timeout.max=5s",
              "-Delection.priority=" + (id == 1 ? 0 : 1),
              "-Delection.security.protect-reads=" + protectReads);
      nodes.add(NodeJar.run(directory, Map.of(), List.of(), arguments));
    }
    page.open("http://127.0.0.1:" + ports.get(0) + "/");
  }

  @Test
  void whoSteersLogsInAndThenItIsDone() {
    open(3, false);
    int leader = page.leader();
    int target = leader == 2 ? 3 : 2;
    page.await("the history", page::history, text -> text.contains("was elected"));
    assertThat(page.loginQuestion()).as("nobody has to log in to look").isEmpty();

    page.await("the offer", () -> "" + page.count("#login:not([hidden])"), "1"::equals);
    browser.findElement(By.id("login")).click();
    page.logIn("ada", "wrong");
    page.await("an error", page::loginQuestion, text -> text.contains("is wrong"));
    assertThat(page.text("#login")).isEqualTo("Log in");
    page.type(Keys.ESCAPE);

    page.steer(target, "transfer");
    page.answer("yes");
    page.await("why", page::loginQuestion, text -> text.contains("the role admin"));
    page.logIn("ada", "wrong");
    page.await("why again", page::loginQuestion, text -> text.contains("is wrong"));
    page.logIn("ben", BENS);
    page.await("outcome", page::outcome, text -> text.contains("ben needs the role admin"));
    page.await("it leads on", page::headline, ("Node " + leader + " leads")::equals);
    browser.findElement(By.id("login")).click();
    page.await("nobody", () -> page.text("#login"), "Log in"::equals);
    page.await("who leads", page::headline, ("Node " + leader + " leads")::equals);

    page.steer(target, "transfer");
    page.answer("yes");
    page.logIn("ada", ADAS);
    page.await(
        "outcome",
        () -> page.outcome() + " " + page.loginQuestion() + " " + page.history(),
        text -> text.startsWith("Node " + target + " was elected"));
    assertThat(page.text("#login")).isEqualTo("Log out ada");

    // The login is known, and every member takes it.
    page.steer(leader, "pause");
    page.answer("yes");
    page.await("the row", () -> page.row(leader), row -> row.contains("Follower, paused"));
    assertNothingKept();
  }

  /** The browser finds this name on loopback, but the page takes it for another machine's. */
  @Tag("long")
  @Test
  void aLoginCrossesOnlyATrustedNetworkInClear() {
    List<Integer> ports = Ports.consecutive(2);
    for (boolean isTrusted : List.of(false, true)) {
      int port = ports.get(isTrusted ? 1 : 0);
      String[] arguments =
          NodeJar.node(
              1,
              List.of(port),
              "-Delection.data-dir=data-" + port,
              "-Delection.security.protect-reads=true",
              "-Delection.security.insecure=" + isTrusted);
      nodes.add(NodeJar.run(directory, Map.of(), List.of(), arguments));
    }

    page.open("http://n1.localhost:" + ports.get(0) + "/");
    page.await("why", () -> page.text("body"), text -> text.contains("the network in clear"));
    assertThat(page.loginQuestion()).isEmpty();

    page.open("http://n1.localhost:" + ports.get(1) + "/");
    page.logIn("ben", BENS);
    assertThat(page.leader()).isEqualTo(1);
  }

  @Tag("long")
  @Test
  void whoLooksLogsInWhereReadingIsProtected() {
    page.prefer(true, true);
    page.size(390, 844, 2);
    open(2, true);
    page.await("the question", page::loginQuestion, text -> text.contains("see this cluster"));
    assertThat(page.overflowing(390)).isEmpty();
    assertThat(page.focusIsVisible()).isTrue();

    page.type(Keys.ESCAPE);
    page.await("a way back", page::headline, "Log in to see this cluster"::equals);
    assertThat(page.loginQuestion()).isEmpty();
    browser.findElement(By.id("login")).click();
    page.logIn("ben", "wrong");
    page.await("why again", page::loginQuestion, text -> text.contains("is wrong"));
    page.logIn("ben", BENS);

    int leader = page.leader();
    page.await("all answer", page::summary, text -> text.endsWith("2 of 2 members answer"));
    page.await("the history", page::history, text -> text.contains("was elected"));
    page.await("no notice", page::notices, String::isEmpty);
    page.size(1280, 1310, 1);

    // What changes is heard as it happens, although a stream of events has to log in too.
    nodes.get(leader - 1).kill();
    page.await("no leader", page::history, text -> text.contains("No new leader is known."));

    browser.findElement(By.id("login")).click();
    page.await("asked anew", page::loginQuestion, text -> text.contains("Name"));
    assertThat(page.summary() + page.history()).isEmpty();
    assertNothingKept();
  }

  @Tag("long")
  @Test
  void aValidTokenSteersOverTls() {
    CertificateAuthority authority = new CertificateAuthority("the members' CA");
    authority.write(directory.resolve("ca.crt"));
    List<Integer> ports = Ports.consecutive(2);
    try (TokenIssuer issuer = new TokenIssuer()) {
      for (int id = 1; id <= ports.size(); id++) {
        authority.issue("node-" + id, "127.0.0.1").write(directory, "node-" + id);
        String[] arguments =
            NodeJar.node(
                id,
                ports,
                "-Delection.timeout.min=3s",
                "-Delection.timeout.max=5s",
                "-Delection.security.tls-configuration=peers",
                "-Dquarkus.tls.peers.key-store.pem.0.cert=node-" + id + ".crt",
                "-Dquarkus.tls.peers.key-store.pem.0.key=node-" + id + ".key",
                "-Dquarkus.tls.peers.trust-store.pem.certs=ca.crt",
                "-Dquarkus.oidc.tenant-enabled=true",
                "-Dquarkus.oidc.public-key=" + issuer.publicKey());
        nodes.add(NodeJar.run(directory, Map.of(), List.of(), arguments));
      }
      // The browser does not know the authority that this test has made up.
      browser.executeCdpCommand("Security.setIgnoreCertificateErrors", Map.of("ignore", true));
      page.open("https://127.0.0.1:" + ports.get(0) + "/");
      page.await("all answer", page::summary, text -> text.endsWith("2 of 2 members answer"));

      page.steer(2, "pause");
      page.answer("yes");
      page.logIn("", issuer.token("ada", Instant.now().minusSeconds(600), "admin"));
      page.await("an error", page::loginQuestion, text -> text.contains("has expired"));
      page.logIn("", issuer.token("ada", Instant.now().plusSeconds(600), "admin"));

      page.await("outcome", page::outcome, text -> text.startsWith("Node 2 is paused"));
      assertThat(page.text("#login")).isEqualTo("Log out (token)");
    } finally {
      browser.executeCdpCommand("Security.setIgnoreCertificateErrors", Map.of("ignore", false));
    }
  }

  private void assertNothingKept() {
    assertThat(
            page.run(
                "return JSON.stringify([{...localStorage}, {...sessionStorage}, document.cookie,"
                    + " location.href, document.documentElement.outerHTML,"
                    + " document.querySelector('[name=password]').value])"))
        .asString()
        .doesNotContain("s3cret");
    assertThat(page.loaded()).noneMatch(url -> url.contains("s3cret"));
    assertThat(page.complaints()).noneMatch(text -> text.contains("s3cret"));
    for (LoggedProcess node : nodes) {
      assertThat(node.output() + node.errors()).doesNotContain("s3cret");
    }
  }
}
