package io.election.client;

import io.election.api.Role;
import io.election.api.internal.ConnectionFault;
import io.election.api.internal.HostAddress;
import io.election.api.json.JsonValue;
import io.election.api.thread.DaemonThreads;
import io.election.client.NodeException.Problem;
import io.election.client.NodeHttp.Answer;
import io.election.client.NodeReply.Answered;
import io.election.client.NodeReply.Unanswered;
import io.election.client.internal.http.NodeJson;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Asks one node. Every method blocks its caller: for at most about twice the timeout, unless it
 * says otherwise. Safe for use by any thread.
 *
 * <p>It uses the platform's older HTTP client for all but streams because that starts in a fraction
 * of the time of the newer one, and most of what a short command does is start.
 */
public final class NodeClient {

  /** A stream on which nothing is heard for so long has lost its node, and ends. */
  public static final Duration LONGEST_SILENCE = Duration.ofSeconds(40);

  static final Duration USUAL_TIMEOUT = Duration.ofSeconds(2);

  /** A leader drains for as long as it is configured to; this only frees the waiting thread. */
  private static final Duration LONGEST_HAND_OVER = Duration.ofHours(1);

  /** Bounds the wait for a node that hangs. */
  private static final Duration HAND_OVER_TIMEOUT = Duration.ofSeconds(30);

  private final URI url;
  private final NodeAccess access;
  private final Duration timeout;

  private final NodeHttp http;

  /**
   * @param url of the node, such as {@code http://127.0.0.1:7101}
   * @param access as whom it is asked
   * @param timeout the longest wait for a connection, and again for the answer
   */
  public NodeClient(URI url, NodeAccess access, Duration timeout) {
    this(url, access, timeout, false, Route.BY_NAME);
  }

  /**
   * Creates a client that looks for the leader behind a balancer.
   *
   * @param mayBeBalancer whether a connection to a follower is closed, and a request that only the
   *     leader takes is then sent on another one
   */
  NodeClient(URI url, NodeAccess access, Duration timeout, boolean mayBeBalancer, Route route) {
    this.http = new NodeHttp(url, access, mayBeBalancer, route);
    this.url = url;
    this.access = access;
    this.timeout = timeout;
  }

  /** Asks without a login, and waits two seconds for an answer. */
  public static NodeClient of(URI url) {
    return of(url, NodeAccess.ANONYMOUS);
  }

  /**
   * Waits two seconds for an answer. If the first address of the host name is down, it reads from
   * another one, but sends no order there.
   */
  public static NodeClient of(URI url, NodeAccess access) {
    Route route =
        HostAddress.needsDns(url.getHost())
            ? new AnyAddress(url, InetAddress::getAllByName)
            : Route.BY_NAME;
    return new NodeClient(url, access, USUAL_TIMEOUT, false, route);
  }

  /** What the node knows: {@code GET /election}. */
  public NodeStatus status() throws NodeException {
    return askForStatus().reply().status();
  }

  /** The same for who asks again and again, and is not surprised by a node that does not answer. */
  public NodeReply ask() {
    try {
      return askForStatus().reply();
    } catch (NodeException failure) {
      return new Unanswered(failure);
    }
  }

  /**
   * The same, and closes the connection after such a status. The client must have been created for
   * a URL at which another connection may reach another node.
   */
  NodeReply askAndCloseIf(Predicate<NodeStatus> isUnwanted) {
    try {
      return askForStatus(answer -> hasStatus(answer, isUnwanted)).reply();
    } catch (NodeException failure) {
      return new Unanswered(failure);
    }
  }

  private static boolean hasStatus(Answer answer, Predicate<NodeStatus> condition) {
    try {
      return condition.test(NodeStatus.read(NodeJson.object(answer.body())));
    } catch (IllegalArgumentException noStatus) {
      return false;
    }
  }

  /** A reply, with the engine that it names, and the term and version of its list of members. */
  record Status(Answered reply, String engine, long listTerm, long listVersion) {

    boolean isOlderThan(Status other) {
      return listTerm == other.listTerm
          ? listVersion < other.listVersion
          : listTerm < other.listTerm;
    }
  }

  private boolean isStatusOfFollower(Answer answer) {
    return !NodeJson.object(answer.body()).get("role").text().equals(Role.LEADER.name());
  }

  Status askForStatus() throws NodeException {
    return askForStatus(this::isStatusOfFollower);
  }

  private Status askForStatus(Predicate<Answer> endsConnection) throws NodeException {
    Answer answer = http.exchange("GET", "/election", null, timeout, endsConnection);
    JsonValue json = NodeJson.object(answer.body());
    if (!answer.isDone()) {
      HttpRefusal refusal = new HttpRefusal(url, "/election", answer.httpStatus(), json);
      if (refusal.isOfProxy()) {
        throw new NodeException(
            url,
            ConnectionFault.BEHIND_PROXY,
            refusal.words() + ": " + ConnectionFault.BEHIND_PROXY.words());
      }
      throw refusal.isOfLogin() && refusal.hasWords()
          ? refusal.explained(access)
          : http.noAnswer(
              NodeHttp.NO_NODE
                  + " (HTTP "
                  + answer.httpStatus()
                  + ")"
                  + (answer.httpStatus() == HttpURLConnection.HTTP_NOT_FOUND
                      ? "; if the application has a path, add it to the URL"
                      : ""));
    }
    try {
      return new Status(
          new Answered(url, NodeStatus.read(json), json.toString(), answer.uptimeNanos()),
          json.get("engine").text(),
          NodeJson.numberOrZero(json.get("configuration"), "term"),
          NodeJson.numberOrZero(json.get("configuration"), "version"));
    } catch (IllegalArgumentException noStatus) {
      throw http.noAnswer(NodeHttp.NO_NODE);
    }
  }

  /**
   * Has the node, which leads, hand over to the follower that is best fit for it, and waits until
   * that one leads; while it drains, for as long as it answers other requests.
   */
  public NewLeader transfer() throws NodeException {
    return handOver("/election/transfer", JsonValue.object());
  }

  /**
   * The same with a successor of the caller's choice.
   *
   * @param successor its id
   */
  public NewLeader transfer(int successor) throws NodeException {
    return handOver("/election/transfer", JsonValue.object("to", successor));
  }

  /** Has the node, which leads, give leadership away; otherwise like {@link #transfer()}. */
  public NewLeader resign() throws NodeException {
    return handOver("/election/resign", JsonValue.object());
  }

  private NewLeader handOver(String path, JsonValue order) throws NodeException {
    FutureTask<JsonValue> answer = new FutureTask<>(() -> order(path, order, LONGEST_HAND_OVER));
    Thread thread = DaemonThreads.named("election-hand-over", answer);
    thread.start();
    JsonValue json = awaitWhileItAnswers(answer);
    return new NewLeader(
        (int) NodeJson.numberOrZero(json, "leaderId"), NodeJson.numberOrZero(json, "term"));
  }

  private JsonValue awaitWhileItAnswers(FutureTask<JsonValue> answer) throws NodeException {
    while (true) {
      try {
        return answer.get(HAND_OVER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      } catch (TimeoutException draining) {
        if (ask() instanceof Unanswered unanswered && !answer.isDone()) {
          throw unanswered.failure();
        }
      } catch (ExecutionException failed) {
        if (failed.getCause() instanceof NodeException failure) {
          throw failure;
        }
        if (failed.getCause() instanceof LinkageError unloadable) {
          throw unloadable;
        }
        throw new IllegalStateException(failed);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw http.noAnswer("the wait for the hand-over was interrupted");
      }
    }
  }

  /** Keeps the node from standing for election until it is resumed. It still votes. */
  public void pause() throws NodeException {
    order("/election/pause", JsonValue.object(), timeout);
  }

  /** Lets the node stand for election again. */
  public void resume() throws NodeException {
    order("/election/resume", JsonValue.object(), timeout);
  }

  /**
   * Has the node, which leads, add a member. Returns when it learns; it votes by itself once it has
   * caught up.
   *
   * @param address where it listens, as {@code host:port}
   * @param kind {@code VOTER}, {@code WITNESS} or {@code LEARNER}: what it is to be
   */
  public void addMember(int id, String address, String kind) throws NodeException {
    JsonValue order =
        kind.equals("VOTER")
            ? JsonValue.object("id", id, "address", address)
            : JsonValue.object("id", id, "address", address, kind.toLowerCase(Locale.ROOT), true);
    changeMembers("POST", "/election/members", order);
  }

  /**
   * Has the node found a cluster of the members that it lists. All of them have to answer, and none
   * may belong to a cluster.
   */
  public void initCluster() throws NodeException {
    order("/election/members/init", JsonValue.object(), HAND_OVER_TIMEOUT);
  }

  /** Has the node, which leads, let a learner or a witness vote and lead. */
  public void promoteMember(int id) throws NodeException {
    changeMembers("POST", "/election/members/" + id + "/promote", JsonValue.object());
  }

  /**
   * Tells the node, which leads, where a member listens from now on.
   *
   * @param address as {@code host:port}
   */
  public void moveMember(int id, String address) throws NodeException {
    changeMembers("PUT", "/election/members/" + id, JsonValue.object("address", address));
  }

  /** Has the node, which leads, take another member off the list. */
  public void removeMember(int id) throws NodeException {
    changeMembers("DELETE", "/election/members/" + id, null);
  }

  private void changeMembers(String method, String path, @Nullable JsonValue order)
      throws NodeException {
    Answer answer = http.askLeader(method, path, order, HAND_OVER_TIMEOUT);
    if (!answer.isDone()) {
      throw new HttpRefusal(url, path, answer.httpStatus(), NodeJson.object(answer.body()))
          .explainedForMember(access);
    }
  }

  private JsonValue order(String path, JsonValue order, Duration patience) throws NodeException {
    Answer answer = http.askLeader("POST", path, order, patience);
    JsonValue json = NodeJson.object(answer.body());
    if (!answer.isDone()) {
      HttpRefusal refusal = new HttpRefusal(url, path, answer.httpStatus(), json);
      throw order.members().containsKey("to")
          ? refusal.explainedForMember(access)
          : refusal.explained(access);
    }
    if (json.members().isEmpty()) {
      throw http.noAnswer(NodeHttp.NO_NODE);
    }
    return json;
  }

  /**
   * Who leads a name, as the node knows it, which leads.
   *
   * @param name of a named election
   */
  public NamedElectionStatus election(String name) throws NodeException {
    return NamedElectionStatus.of(ask("GET", pathOf(name), null));
  }

  /**
   * Goes through the named elections that somebody leads or wants to, in the order of their names.
   * The node has to lead.
   *
   * @param prefix how their names begin
   * @param each is given one after the other
   */
  public void elections(String prefix, Consumer<NamedElectionStatus> each) throws NodeException {
    String after = "";
    while (true) {
      JsonValue page =
          ask("GET", "/elections?prefix=" + encoded(prefix) + "&after=" + encoded(after), null);
      for (JsonValue election : page.get("elections").elements()) {
        each.accept(NamedElectionStatus.of(election));
      }
      if (page.get("next").isNull()) {
        return;
      }
      after = page.get("next").text();
    }
  }

  /** Has the node, which leads, take a name from whoever leads it. */
  public NamedElectionStatus releaseElection(String name) throws NodeException {
    return NamedElectionStatus.of(ask("POST", pathOf(name) + "/release", JsonValue.object()));
  }

  /**
   * The same for one hold. The node refuses if that has ended.
   *
   * @since 2.0.0
   */
  public NamedElectionStatus releaseElection(String name, long token) throws NodeException {
    return NamedElectionStatus.of(
        ask("POST", pathOf(name) + "/release", JsonValue.object("token", String.valueOf(token))));
  }

  /**
   * Reads the first names that begin with a prefix, in one request. The node has to lead.
   *
   * @param most 1 to 1,000
   * @since 2.0.0
   */
  public List<NamedElectionStatus> firstElections(String prefix, int most) throws NodeException {
    JsonValue page = ask("GET", "/elections?prefix=" + encoded(prefix) + "&limit=" + most, null);
    return page.get("elections").elements().stream().map(NamedElectionStatus::of).toList();
  }

  /** Who leads the names that begin so, as it changes. The node has to lead. */
  public NamedElectionEvents electionEvents(String prefix)
      throws NodeException, InterruptedException {
    return new NamedElectionEvents(
        http.events("/elections/events?prefix=" + encoded(prefix), timeout));
  }

  /**
   * Reads the elections, partitions and jobs of an application: {@code GET /election/overview}. In
   * Spring Boot, the URL of this client ends in Actuator's path.
   */
  public JsonValue overview() throws NodeException {
    String path = "/election/overview";
    Answer answer = http.exchange("GET", path, null, timeout);
    JsonValue json = NodeJson.object(answer.body());
    if (answer.isDone() && json.get("jobs").isArray()) {
      return json;
    } else if (answer.body().length == NodeHttp.LONGEST_OVERVIEW_BYTES) {
      throw new NodeException(url, Problem.FAILED, "the overview is larger than 16 MiB");
    } else if (answer.isDone()) {
      throw new NodeException(url, Problem.NOT_OFFERED, "does not offer " + path);
    }
    throw new HttpRefusal(url, path, answer.httpStatus(), json).explained(access);
  }

  /** Reads the latest events of a job: {@code GET /election/overview?history=ID}. */
  public JsonValue history(String job) throws NodeException {
    String path = "/election/overview?history=" + encoded(job);
    Answer answer = http.exchange("GET", path, null, timeout);
    JsonValue json = NodeJson.object(answer.body());
    if (!answer.isDone()) {
      HttpRefusal reply = new HttpRefusal(url, path, answer.httpStatus(), json);
      throw reply.isOfLogin()
          ? reply.explained(access)
          : new NodeException(url, Problem.FAILED, reply.words());
    }
    return json;
  }

  /**
   * Sends an application one action, at most once: {@code POST /election/actions}. It carries the
   * CSRF token of Spring Security if the application offers one.
   *
   * @return the application's confirmation, as one line for people
   */
  public String act(JsonValue action) throws NodeException {
    String path = "/election/actions";
    Answer answer =
        http.exchangeOnce(
            "POST", path, action, HAND_OVER_TIMEOUT.plus(timeout), http.csrfHeaders(timeout));
    HttpRefusal reply =
        new HttpRefusal(url, path, answer.httpStatus(), NodeJson.object(answer.body()));
    if (answer.isDone() && reply.hasWords()) {
      return reply.words();
    }
    throw reply.explainedForAction(access);
  }

  /**
   * Reads the held keys of an application's lock, which needs the right to make changes.
   *
   * @param lock null for the names without a key that the replica's {@code runExclusively} holds
   * @since 2.0.0
   */
  public JsonValue heldKeys(@Nullable String lock) throws NodeException {
    String path = "/election/actions";
    JsonValue action = JsonValue.object("action", "keys", "name", lock);
    Answer answer = http.exchangeOnce("POST", path, action, timeout, http.csrfHeaders(timeout));
    JsonValue json = NodeJson.object(answer.body());
    if (answer.isDone() && json.get("keys").isArray()) {
      return json;
    }
    throw new HttpRefusal(url, path, answer.httpStatus(), json).explainedForAction(access);
  }

  private static String pathOf(String name) {
    return "/elections/" + encoded(name);
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private JsonValue ask(String method, String path, @Nullable JsonValue order)
      throws NodeException {
    Answer answer = http.askLeader(method, path, order, timeout);
    JsonValue json = NodeJson.object(answer.body());
    if (!answer.isDone()) {
      throw new HttpRefusal(url, path, answer.httpStatus(), json).explained(access);
    }
    return json;
  }

  /** What happens to the node's leader, as it happens. */
  public NodeEvents events() throws NodeException, InterruptedException {
    return new NodeEvents(http.events("/election/events", timeout));
  }

  /**
   * Tells when work may start beside the node, and when it has to be over. The node takes whoever
   * holds the stream for work that runs: a hand-over waits until it acknowledges its stop.
   */
  public WorkStream work() throws NodeException, InterruptedException {
    return new WorkStream(EventReader.open(url, "/election/work", access), this::acknowledgeStop);
  }

  /**
   * The same, and asks the node for a lease of at least this length while the stream is open (rule
   * A4). The node's status shows what it got.
   *
   * @param lease 10 s at most
   */
  public WorkStream work(Duration lease) throws NodeException, InterruptedException {
    String path = "/election/work?leaseMs=" + lease.toMillis();
    return new WorkStream(EventReader.open(url, path, access), this::acknowledgeStop);
  }

  private void acknowledgeStop(String workId, String query) {
    try {
      http.exchange("DELETE", "/election/work/" + encoded(workId) + query, null, timeout);
    } catch (NodeException unheard) {
      // The node waits until the lease has run out.
    }
  }

  /** Sends a request that is safe to repeat. */
  Answer exchange(String method, String path, @Nullable JsonValue order, Duration patience)
      throws NodeException {
    return http.exchange(method, path, order, patience);
  }
}
