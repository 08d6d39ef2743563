package io.election.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.named.Client;
import io.election.api.named.ElectionName;
import io.election.api.named.Hold;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedRequest.Attach;
import io.election.api.named.NamedRequest.KeepAlive;
import io.election.api.named.NamedResponse.Attached;
import io.election.api.named.NamedResponse.KeptAlive;
import io.election.api.named.NamedResponse.Reason;
import io.election.api.named.NamedResponse.Refused;
import io.election.api.named.Operation;
import io.election.api.named.SessionEvent;
import io.election.api.named.Wish;
import io.election.client.internal.elections.ForbiddenNameException;
import io.election.client.internal.http.SessionJson;
import io.election.client.named.ClientSession;
import io.election.fixtures.Awaiting;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.ScriptedNodes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * How a client's words get to the leader, and what they look like there. On a busy machine a node
 * may get copies, so {@code LeaderFinderTest} counts the attempts.
 */
@Timeout(60)
class LeaderLineTest {

  private static final UUID ID = UUID.fromString("00000000-0000-0000-0000-000000000001");
  private static final String SESSION = "/named/v1/sessions/" + ID;
  private static final NamedRequest ATTACH = new Attach(ID, 2, 5_000, new Client("me", "here:1"));
  private static final String ATTACHED =
      "{\"incarnation\":\"30064771073\",\"term\":7,\"leaseMs\":4750,\"inheritingMs\":0}";

  private final ScriptedNodes nodes = new ScriptedNodes();
  private ScriptedNode first;
  private ScriptedNode second;

  @BeforeEach
  void startNodes() throws IOException {
    first = nodes.node();
    second = nodes.node();
  }

  @AfterEach
  void stopNodes() {
    nodes.close();
  }

  private static LeaderLine line(String... urls) {
    return new LeaderLine(
        Stream.of(urls).map(URI::create).toList(), NodeAccess.ANONYMOUS, Duration.ofSeconds(20));
  }

  @Test
  void attachingSaysWhoAndForHowLong() throws Exception {
    first.answers(SESSION + "/attach", 200, ATTACHED);

    assertThat(line(first.url()).ask(ATTACH)).isEqualTo(new Attached(30064771073L, 4750, 0));
    assertThat(first.orders())
        .containsOnly(
            SESSION
                + "/attach {\"op\":2,\"ttlMs\":5000,\"client\":{\"name\":\"me\",\"address\":\"here:1\"},"
                + "\"pendingNames\":0}");
  }

  @Test
  void everythingThatIsSaidAndHeardGoesThroughUnchanged() throws Exception {
    // A name may hold what must not reach a terminal.
    String name = "a\u200Db/ü";
    first.answers(
        SESSION + "/keep-alive",
        200,
        """
        {"op":4,"event":3,"events":[
          {"event":"GRANTED","name":"a\u200Db/ü","wish":8,"token":"30064771079","ticket":"t"},
          {"event":"KEPT","name":"k","token":"5"},
          {"event":"LOST","name":"l","token":"6"}]}
        """);

    KeepAlive request =
        new KeepAlive(
            ID,
            30064771073L,
            1,
            List.of(
                new Operation.Want(new Wish(8, name, 1, 20)),
                new Operation.Withdraw(3),
                new Operation.Reassert(new Hold("k", 4, 5, "t")),
                new Operation.Release("r", 6)),
            2,
            800);

    assertThat(line(first.url()).ask(request))
        .isEqualTo(
            new KeptAlive(
                4,
                3,
                List.of(
                    new SessionEvent.Granted(new Hold(name, 8, 30064771079L, "t")),
                    new SessionEvent.Kept("k", 5),
                    new SessionEvent.Lost("l", 6))));
    assertThat(first.orders())
        .containsOnly(
            SESSION
                + "/keep-alive {\"incarnation\":\"30064771073\",\"op\":1,\"ops\":["
                + "{\"op\":\"WISH\",\"wish\":8,\"name\":\""
                + name
                + "\",\"priority\":1,\"ageMs\":20},"
                + "{\"op\":\"WITHDRAW\",\"wish\":3},"
                + "{\"op\":\"REASSERT\",\"name\":\"k\",\"wish\":4,\"token\":\"5\",\"ticket\":\"t\"},"
                + "{\"op\":\"RELEASE\",\"name\":\"r\",\"token\":\"6\"}],"
                + "\"ackEvent\":2,\"waitMs\":0}");
  }

  @Test
  void longestNamesFitIntoWhatANodeTakes() {
    for (String letter : List.of("a", "\"", "\u00fc", "\u6f22")) {
      ClientSession session = new ClientSession(ID, new Client("me", ""), 5_000);
      int letters = (ElectionName.LONGEST - 4) / letter.getBytes(UTF_8).length;
      for (int name = 1_000; name < 2_000; name++) {
        session.want(name + letter.repeat(letters), 0, 0);
      }
      session.answered(session.next(0), new Attached(1, 4_750, 0), 0);

      NamedRequest request = session.next(0).request();

      assertThat(SessionJson.write(request).toString().getBytes(UTF_8))
          .hasSizeBetween(64 * 1024, 256 * 1024);
    }
  }

  @Test
  void followerSaysWhomToAsk() throws Exception {
    first.answers(
        SESSION + "/attach",
        421,
        "{\"reason\":\"NOT_LEADING\",\"leaderAddress\":\"" + second.authority() + "\"}");
    second.answers(SESSION + "/attach", 200, ATTACHED);
    LeaderLine line = line(first.url());

    assertThat(line.ask(ATTACH)).isInstanceOf(Attached.class);
    assertThat(line.ask(ATTACH)).isInstanceOf(Attached.class);

    assertThat(second.orders()).hasSizeGreaterThanOrEqualTo(2);
  }

  @Test
  void twoThatTakeEachOtherForTheLeaderAreNotAskedForEver() throws Exception {
    first.answers(
        SESSION + "/attach",
        421,
        "{\"reason\":\"NOT_LEADING\",\"leaderAddress\":\"" + second.authority() + "\"}");
    second.answers(
        SESSION + "/attach",
        421,
        "{\"reason\":\"NOT_LEADING\",\"leaderAddress\":\"" + first.authority() + "\"}");

    LeaderLine line =
        new LeaderLine(
            List.of(URI.create(first.url())), NodeAccess.ANONYMOUS, Duration.ofSeconds(2));

    assertThat(line.ask(ATTACH))
        .isInstanceOfSatisfying(
            Refused.class, refused -> assertThat(refused.reason()).isEqualTo(Reason.NOT_LEADING));
  }

  @Test
  void nextNodeIsAskedAfterAFailure() throws Exception {
    second.answers(SESSION + "/attach", 200, ATTACHED);
    String nobody = ScriptedNodes.nobody();
    LeaderLine line = line(nobody, first.url(), second.url());

    assertThat(line.ask(ATTACH)).isInstanceOf(Attached.class);
    assertThat(line.ask(ATTACH)).isInstanceOf(Attached.class);

    assertThat(second.orders()).hasSizeGreaterThanOrEqualTo(2);
  }

  @Test
  void failureOfAllNodesNamesEach() throws Exception {
    String nobody = ScriptedNodes.nobody();

    assertThatExceptionOfType(NodeException.class)
        .isThrownBy(() -> line(nobody, first.url()).ask(ATTACH))
        .withMessageStartingWith(
            nobody + ": connection refused; " + first.url() + ": does not offer");
  }

  @Test
  void leaderThatCannotBeReachedIsToldWithTheGivenAddressAlone() throws Exception {
    String hidden = URI.create(ScriptedNodes.nobody()).getAuthority();
    first.answers(
        SESSION + "/attach",
        421,
        "{\"reason\":\"NOT_LEADING\",\"leaderAddress\":\"" + hidden + "\"}");

    assertThatExceptionOfType(NodeException.class)
        .isThrownBy(() -> hastyLine(NodeAccess.ANONYMOUS, first.url()).ask(ATTACH))
        .withMessageStartingWith(first.url() + ": ")
        .withMessageNotContaining(hidden);
  }

  @Test
  void copyGoesToAnotherNodeWhileTheFirstIsSilent() throws Exception {
    second.answers(SESSION + "/keep-alive", 200, "{\"op\":0,\"event\":1}");
    try (ServerSocket frozen = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
      LeaderLine line =
          new LeaderLine(
              List.of(
                  URI.create("http://127.0.0.1:" + frozen.getLocalPort()),
                  URI.create(second.url())),
              NodeAccess.ANONYMOUS,
              Duration.ofSeconds(5));

      assertThat(line.ask(new KeepAlive(ID, 1, 1, List.of(), 0, 800)))
          .isInstanceOf(KeptAlive.class);
      assertThat(line.ask(new KeepAlive(ID, 1, 1, List.of(), 0, 800)))
          .isInstanceOf(KeptAlive.class);
    }

    assertThat(second.orders())
        .as("only the known leader may hold its answer back")
        .anyMatch(next -> !next.endsWith("\"waitMs\":0}"))
        .first()
        .asString()
        .endsWith("\"ackEvent\":0,\"waitMs\":0}");
  }

  /** The given node leads and lists the second one, and then knows no leader. */
  private LeaderLine lineThatLearnsOfSecond(String clusterIdOfSecond) throws Exception {
    String status =
        ScriptedNodes.leading(1, 7)
            .replace("127.0.0.1:2\"", second.authority() + '"')
            .replace("127.0.0.1:1\"", first.authority() + '"');
    first.says(status).answers(SESSION + "/attach", 200, ATTACHED);
    second
        .says(status.replace("local", clusterIdOfSecond))
        .answers(SESSION + "/attach", 200, ATTACHED);
    LeaderLine line = line(first.url());
    line.ask(ATTACH);
    first.answers(SESSION + "/attach", 503, "{\"reason\":\"NOT_LEADING\"}");
    return line;
  }

  @Test
  void learnedMemberIsAskedWhenTheGivenOneIsGone() throws Exception {
    LeaderLine line = lineThatLearnsOfSecond("local");

    // The list is read in the background.
    while (line.ask(ATTACH) instanceof Refused refused) {
      assertThat(refused.reason()).isEqualTo(Reason.NOT_LEADING);
    }
    assertThat(second.orders()).isNotEmpty();
  }

  /** The list is due again only after two ttls, which is longer than the test may take. */
  @Test
  void changeOfMembersIsLearnedFromAPlainKeepAlive() throws Exception {
    String status = ScriptedNodes.leading(1, 7).replace("127.0.0.1:1\"", first.authority() + '"');
    String keptAlive = "{\"op\":0,\"event\":1,\"members\":\"7.1\"}";
    KeepAlive keepAlive = new KeepAlive(ID, 1, 1, List.of(), 0, 0);
    first.says(status).answers(SESSION + "/keep-alive", 200, keptAlive);
    LeaderLine line = line(first.url());
    line.ask(keepAlive);
    Awaiting.await("the first list is read", () -> listsReadAt(first) == 1);
    line.ask(keepAlive);

    String changed = status.replace("127.0.0.1:2\"", second.authority() + '"');
    first.says(changed).answers(SESSION + "/keep-alive", 200, keptAlive.replace("7.1", "7.2"));
    second.says(changed).answers(SESSION + "/attach", 200, ATTACHED);
    line.ask(keepAlive);

    Awaiting.await("the changed list is read", () -> listsReadAt(first) == 2);
    first.answers(SESSION + "/attach", 503, "{\"reason\":\"NOT_LEADING\"}");
    while (line.ask(ATTACH) instanceof Refused refused) {
      assertThat(refused.reason()).isEqualTo(Reason.NOT_LEADING);
    }
    assertThat(second.orders()).isNotEmpty();
  }

  private static long listsReadAt(ScriptedNode node) {
    return node.heard().stream().filter(request -> request.method().equals("GET")).count();
  }

  @Test
  void attemptThatCannotLoadAClassEndsTheSearch() {
    LinkageError missing = new NoClassDefFoundError("thrown by a test");
    List<URI> urls = List.of(URI.create(first.url()), URI.create(second.url()));
    SearchDriver driver = new SearchDriver(urls, Duration.ofSeconds(20), null);
    SearchDriver.Call<String> call =
        attempt -> {
          if (attempt.url().equals(urls.get(0))) {
            throw missing;
          }
          return new SearchDriver.Done<>("renewed by a copy", true);
        };

    assertThatThrownBy(() -> driver.run(0, call, late -> {})).isSameAs(missing);
  }

  @Test
  void learnedAddressThatAnotherClusterHasTakenOverGetsNoSession() throws Exception {
    LeaderLine line = lineThatLearnsOfSecond("other");
    AtomicInteger answers = new AtomicInteger();
    second.header("Answer", () -> String.valueOf(answers.incrementAndGet()));

    while (answers.get() < 2) {
      assertThat(line.ask(ATTACH)).isInstanceOf(Refused.class);
    }
    assertThat(second.orders()).isEmpty();
  }

  @Test
  void loginDoesNotFollowAReferralToAHostThatWasNotNamed() {
    second.knowsOnly("Bearer secret");
    first.answers(
        SESSION + "/attach",
        421,
        "{\"reason\":\"NOT_LEADING\",\"leaderAddress\":\"" + second.authority() + "\"}");
    // Both listen on this machine, so the named host is another one.
    NodeAccess access =
        NodeAccess.ANONYMOUS.withToken("secret").onlyAt(List.of(URI.create("http://n1.invalid")));

    assertThatExceptionOfType(NodeException.class)
        .isThrownBy(() -> hastyLine(access, first.url()).ask(ATTACH))
        .withMessageNotContaining(second.authority())
        .extracting(NodeException::problem)
        .as("no reason for a program to end")
        .isNotEqualTo(NodeException.Problem.LOGIN_REFUSED);
    assertThat(second.orders()).as("it takes orders with the login alone").isEmpty();
  }

  private static LeaderLine hastyLine(NodeAccess access, String url) {
    return new LeaderLine(List.of(URI.create(url)), access, Duration.ofMillis(500));
  }

  @Test
  void nameThatThisLoginMayNotLeadIsNamed() {
    first.answers(
        SESSION + "/keep-alive", 403, "{\"detail\":\"ada may not lead x\",\"name\":\"x\"}");

    assertThatExceptionOfType(ForbiddenNameException.class)
        .isThrownBy(() -> line(first.url()).ask(new KeepAlive(ID, 1, 1, List.of(), 0, 0)))
        .withMessage("ada may not lead x")
        .extracting(ForbiddenNameException::name)
        .isEqualTo("x");
  }

  @Test
  void refusalIsAnAnswer() throws Exception {
    first.answers(
        SESSION + "/keep-alive", 409, "{\"reason\":\"SESSION_ENDED\",\"detail\":\"attach again\"}");

    assertThat(line(first.url()).ask(new KeepAlive(ID, 1, 1, List.of(), 0, 0)))
        .isEqualTo(new Refused(Reason.SESSION_ENDED, "attach again", 0, 0));
  }
}
