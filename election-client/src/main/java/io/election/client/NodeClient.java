package io.election.client;

import io.election.api.Role;
import io.election.api.internal.HostAddress;
import io.election.api.internal.OperatorSignature;
import io.election.api.json.JsonValue;
import io.election.api.thread.DaemonThreads;
import io.election.api.transport.SharedSecret;
import io.election.client.NodeException.Problem;
import io.election.client.NodeReply.Answered;
import io.election.client.NodeReply.Unanswered;
import io.election.client.internal.http.JacksonTrees;
import io.election.client.internal.http.NodeJson;
import io.election.client.internal.http.StandIn;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.net.ssl.HttpsURLConnection;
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

  /** Far more than a status needs; a stranger on the port cannot fill the memory. */
  private static final int LONGEST_ANSWER_BYTES = 1 << 20;

  /** An overview has about a kilobyte for each job. */
  private static final int LONGEST_OVERVIEW_BYTES = 16 << 20;

  /** A balancer that takes turns reaches each member of a large cluster within so many. */
  private static final int MOST_CONNECTIONS = 7;

  private static final String NO_NODE = "not an election node";

  /** Where a node says how long its election clock has run; a clock that never goes back. */
  private static final String UPTIME_HEADER = "X-Election-Uptime-Nanos";

  private final URI url;
  private final NodeAccess access;
  private final Duration timeout;

  /** Whether another connection to the URL may reach another node. */
  private final boolean mayBeBalancer;

  /** Replaces the host name in all but streams; null if that is looked up. */
  private final @Nullable StandIn standIn;

  record Answer(int httpStatus, byte[] body, @Nullable Long uptimeNanos) {

    boolean isDone() {
      return httpStatus == HttpURLConnection.HTTP_OK;
    }
  }

  /**
   * @param url of the node, such as {@code http://127.0.0.1:7101}
   * @param access as whom it is asked
   * @param timeout the longest wait for a connection, and again for the answer
   */
  public NodeClient(URI url, NodeAccess access, Duration timeout) {
    this(url, access, timeout, false);
  }

  /**
   * Creates a client that looks for the leader behind a balancer.
   *
   * @param mayBeBalancer whether a connection to a follower is closed, and a request that only the
   *     leader takes is then sent on another one
   */
  NodeClient(URI url, NodeAccess access, Duration timeout, boolean mayBeBalancer) {
    this(url, access, timeout, mayBeBalancer, null);
  }

  NodeClient(
      URI url,
      NodeAccess access,
      Duration timeout,
      boolean mayBeBalancer,
      @Nullable StandIn standIn) {
    this.standIn = standIn;
    this.mayBeBalancer = mayBeBalancer;
    this.url = url;
    this.access = access;
    this.timeout = timeout;
  }

  /** Asks without a login, and waits two seconds for an answer. */
  public static NodeClient of(URI url) {
    return of(url, NodeAccess.ANONYMOUS);
  }

  /** Waits two seconds for an answer. */
  public static NodeClient of(URI url, NodeAccess access) {
    return new NodeClient(url, access, USUAL_TIMEOUT);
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
    Answer answer = exchange("GET", "/election", null, timeout, this::isStatusOfFollower);
    JsonValue json = NodeJson.object(answer.body());
    if (!answer.isDone()) {
      HttpRefusal refusal = new HttpRefusal(url, "/election", answer.httpStatus(), json);
      throw refusal.isOfLogin() && refusal.hasWords()
          ? refusal.explained(access)
          : noAnswer(
              NO_NODE
                  + " (HTTP "
                  + answer.httpStatus()
                  + ")"
                  + (answer.httpStatus() == HttpURLConnection.HTTP_NOT_FOUND
                      ? "; if the application has a path, add it to the URL"
                      : ""));
    }
    try {
      return new Status(
          new Answered(url, NodeStatus.read(json), JacksonTrees.of(json), answer.uptimeNanos()),
          json.get("engine").text(),
          NodeJson.numberOrZero(json.get("configuration"), "term"),
          NodeJson.numberOrZero(json.get("configuration"), "version"));
    } catch (IllegalArgumentException noStatus) {
      throw noAnswer(NO_NODE);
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
        throw new IllegalStateException(failed);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw noAnswer("the wait for the hand-over was interrupted");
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
    Answer answer = askLeader(method, path, order, HAND_OVER_TIMEOUT);
    if (!answer.isDone()) {
      throw new HttpRefusal(url, path, answer.httpStatus(), NodeJson.object(answer.body()))
          .explainedForMember(access);
    }
  }

  private JsonValue order(String path, JsonValue order, Duration patience) throws NodeException {
    Answer answer = askLeader("POST", path, order, patience);
    JsonValue json = NodeJson.object(answer.body());
    if (!answer.isDone()) {
      HttpRefusal refusal = new HttpRefusal(url, path, answer.httpStatus(), json);
      throw order.members().containsKey("to")
          ? refusal.explainedForMember(access)
          : refusal.explained(access);
    }
    if (json.members().isEmpty()) {
      throw noAnswer(NO_NODE);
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

  /** Who leads the names that begin so, as it changes. The node has to lead. */
  public NamedElectionEvents electionEvents(String prefix)
      throws NodeException, InterruptedException {
    return new NamedElectionEvents(
        EventReader.open(
            url, "/elections/events?prefix=" + encoded(prefix), access, timeout.multipliedBy(2)));
  }

  /**
   * Reads the elections, partitions and jobs of an application: {@code GET /election/overview}. In
   * Spring Boot, the URL of this client ends in Actuator's path.
   */
  public JsonValue overview() throws NodeException {
    String path = "/election/overview";
    Answer answer = exchange("GET", path, null, timeout);
    JsonValue json = NodeJson.object(answer.body());
    if (answer.isDone() && json.get("jobs").isArray()) {
      return json;
    } else if (answer.body().length == LONGEST_OVERVIEW_BYTES) {
      throw new NodeException(url, Problem.FAILED, "the overview is larger than 16 MiB");
    } else if (answer.isDone()) {
      throw new NodeException(url, Problem.NOT_OFFERED, "does not offer " + path);
    }
    throw new HttpRefusal(url, path, answer.httpStatus(), json).explained(access);
  }

  /** Reads the latest events of a job: {@code GET /election/overview?history=ID}. */
  public JsonValue history(String job) throws NodeException {
    String path = "/election/overview?history=" + encoded(job);
    Answer answer = exchange("GET", path, null, timeout);
    JsonValue json = NodeJson.object(answer.body());
    if (!answer.isDone()) {
      HttpRefusal reply = new HttpRefusal(url, path, answer.httpStatus(), json);
      throw reply.isOfLogin()
          ? reply.explained(access)
          : new NodeException(url, Problem.FAILED, reply.words());
    } else if (!json.get("events").isArray()) {
      throw new NodeException(
          url, Problem.FAILED, "keeps no history of jobs; ask a replica of a version after 0.3.0");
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
        exchangeOnce("POST", path, action, HAND_OVER_TIMEOUT.plus(timeout), csrfHeaders());
    HttpRefusal reply =
        new HttpRefusal(url, path, answer.httpStatus(), NodeJson.object(answer.body()));
    if (answer.isDone() && reply.hasWords()) {
      return reply.words();
    }
    throw reply.explainedForAction(access);
  }

  private Map<String, String> csrfHeaders() throws NodeException {
    try {
      HttpURLConnection connection = connect("/election/csrf", timeout);
      Answer offer = receive(connection, answer -> false);
      return CsrfHeaders.of(NodeJson.object(offer.body()), connection);
    } catch (IOException exception) {
      throw noAnswer(ConnectionFailure.inWords(exception, url, access, timeout));
    }
  }

  private static String pathOf(String name) {
    return "/elections/" + encoded(name);
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private JsonValue ask(String method, String path, @Nullable JsonValue order)
      throws NodeException {
    Answer answer = askLeader(method, path, order, timeout);
    JsonValue json = NodeJson.object(answer.body());
    if (!answer.isDone()) {
      throw new HttpRefusal(url, path, answer.httpStatus(), json).explained(access);
    }
    return json;
  }

  /** What happens to the node's leader, as it happens. */
  public NodeEvents events() throws NodeException, InterruptedException {
    return new NodeEvents(
        EventReader.open(url, "/election/events", access, timeout.multipliedBy(2)));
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
   * A4). The node's status shows what it got; a node of version 0.1.0 ignores the request.
   *
   * @param lease 10 s at most
   */
  public WorkStream work(Duration lease) throws NodeException, InterruptedException {
    String path = "/election/work?leaseMs=" + lease.toMillis();
    return new WorkStream(EventReader.open(url, path, access), this::acknowledgeStop);
  }

  private void acknowledgeStop(String workId, String query) {
    try {
      exchange("DELETE", "/election/work/" + encoded(workId) + query, null, timeout);
    } catch (NodeException unheard) {
      // The node waits until the lease has run out.
    }
  }

  /** Sends a request that takes effect at most once, whatever happens to the connection. */
  private Answer askLeader(String method, String path, @Nullable JsonValue order, Duration patience)
      throws NodeException {
    for (int connections = 1; ; connections++) {
      Answer answer =
          method.equals("GET")
              ? exchange(method, path, order, patience)
              : exchangeOnce(method, path, order, patience, Map.of());
      if (!mayBeBalancer || !isRefusalOfFollower(answer) || connections == MOST_CONNECTIONS) {
        return answer;
      }
    }
  }

  private boolean isRefusalOfFollower(Answer answer) {
    return !answer.isDone()
        && new HttpRefusal(url, "", answer.httpStatus(), NodeJson.object(answer.body()))
            .isOfFollower();
  }

  /**
   * K11: the JDK repeats a request whose connection ends without an answer, unless its body is
   * streamed. A second {@code resign} would depose the next leader, too.
   */
  private Answer exchangeOnce(
      String method,
      String path,
      @Nullable JsonValue order,
      Duration patience,
      Map<String, String> headers)
      throws NodeException {
    try {
      byte[] body = bytesOf(order);
      HttpURLConnection connection = prepare(method, path, order, patience);
      headers.forEach(connection::setRequestProperty);
      connection.setFixedLengthStreamingMode(body.length);
      send(connection, body);
      if (connection.getResponseCode() != HttpURLConnection.HTTP_UNAUTHORIZED) {
        return receive(connection, this::isRefusalOfFollower);
      }
    } catch (HttpRetryException loginRefused) {
      if (loginRefused.responseCode() != HttpURLConnection.HTTP_UNAUTHORIZED) {
        throw noAnswer(NO_NODE + " (HTTP " + loginRefused.responseCode() + ")");
      }
    } catch (IOException exception) {
      throw noAnswer(ConnectionFailure.inWords(exception, url, access, patience));
    }
    // The JDK drops the text of a 401 to a streamed request. The node has done nothing, and says
    // why once more.
    return exchange(method, path, order, patience);
  }

  /**
   * Sends a request that is safe to repeat.
   *
   * @param order what is sent; null for nothing
   */
  Answer exchange(String method, String path, @Nullable JsonValue order, Duration patience)
      throws NodeException {
    return exchange(method, path, order, patience, this::isRefusalOfFollower);
  }

  private Answer exchange(
      String method,
      String path,
      @Nullable JsonValue order,
      Duration patience,
      Predicate<Answer> isOfFollower)
      throws NodeException {
    try {
      HttpURLConnection connection = prepare(method, path, order, patience);
      if (order != null) {
        send(connection, bytesOf(order));
      }
      return receive(connection, isOfFollower);
    } catch (IOException exception) {
      throw noAnswer(ConnectionFailure.inWords(exception, url, access, patience));
    }
  }

  private static void send(HttpURLConnection connection, byte[] body) throws IOException {
    connection.setRequestProperty("Content-Type", "application/json");
    connection.setDoOutput(true);
    try (OutputStream out = connection.getOutputStream()) {
      out.write(body);
    }
  }

  /** Reads to the end, so that the connection can be used again. */
  private Answer receive(HttpURLConnection connection, Predicate<Answer> isOfFollower)
      throws IOException {
    int httpStatus = connection.getResponseCode();
    long uptimeNanos = connection.getHeaderFieldLong(UPTIME_HEADER, -1);
    boolean isOverview = connection.getURL().getPath().endsWith("/election/overview");
    boolean isError = httpStatus >= HttpURLConnection.HTTP_BAD_REQUEST;
    try (InputStream body = isError ? connection.getErrorStream() : connection.getInputStream()) {
      Answer answer =
          new Answer(
              httpStatus,
              body == null
                  ? new byte[0]
                  : body.readNBytes(isOverview ? LONGEST_OVERVIEW_BYTES : LONGEST_ANSWER_BYTES),
              uptimeNanos < 0 ? null : uptimeNanos);
      if (mayBeBalancer && isOfFollower.test(answer)) {
        // K8: a kept connection would reach this follower again. No effect once the body is closed.
        connection.disconnect();
      }
      return answer;
    }
  }

  private static byte[] bytesOf(@Nullable JsonValue order) {
    return order == null ? new byte[0] : order.toString().getBytes(StandardCharsets.UTF_8);
  }

  /** Signs the request if there is a secret, and the node offers a challenge. */
  private HttpURLConnection prepare(
      String method, String path, @Nullable JsonValue order, Duration patience) throws IOException {
    HttpURLConnection connection = connect(path, patience);
    connection.setRequestMethod(method);
    SharedSecret secret = access.operatorSecret();
    if (secret != null) {
      Duration wait = patience.compareTo(HAND_OVER_TIMEOUT) < 0 ? patience : HAND_OVER_TIMEOUT;
      Answer offer = receive(connect(OperatorSignature.CHALLENGE_PATH, wait), answer -> false);
      String challenge = NodeJson.object(offer.body()).get("challenge").text();
      if (challenge.matches("[0-9a-f]{32}")) {
        connection.setRequestProperty(
            OperatorSignature.HEADER,
            OperatorSignature.of(secret.bytes().get(0), challenge, method, path, bytesOf(order)));
      }
    }
    return connection;
  }

  private HttpURLConnection connect(String path, Duration patience) throws IOException {
    URI base = standIn == null ? url : HostAddress.at(standIn.address(), url);
    // A node is asked directly: a proxy meant for the Internet does not know it.
    HttpURLConnection connection =
        (HttpURLConnection) URI.create(base + path).toURL().openConnection(Proxy.NO_PROXY);
    connection.setConnectTimeout((int) patience.toMillis());
    connection.setReadTimeout((int) patience.toMillis());
    connection.setInstanceFollowRedirects(false);
    access.applyTo(connection, url);
    if (standIn != null && connection instanceof HttpsURLConnection https) {
      https.setSSLSocketFactory(standIn.naming(access.sockets()));
    }
    connection.setRequestProperty("Accept", "application/json, application/problem+json");
    return connection;
  }

  private NodeException noAnswer(String reason) {
    return new NodeException(url, Problem.NO_ANSWER, reason);
  }
}
