package io.election.client;

import io.election.api.internal.ClusterIdentity;
import io.election.api.internal.HostAddress;
import io.election.api.internal.OperatorSignature;
import io.election.api.internal.OtherAddresses.NotServed;
import io.election.api.json.JsonValue;
import io.election.api.transport.SharedSecret;
import io.election.client.NodeException.Problem;
import io.election.client.internal.http.NodeFailure;
import io.election.client.internal.http.NodeJson;
import io.election.client.internal.http.StandIn;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;

/** Sends the HTTP requests of a {@link NodeClient}. Safe for use by any thread. */
final class NodeHttp {

  private static final Duration LONGEST_WAIT_FOR_CHALLENGE = Duration.ofSeconds(30);

  /** Far more than a status needs; a stranger on the port cannot fill the memory. */
  private static final int LONGEST_ANSWER_BYTES = 1 << 20;

  /** An overview has about a kilobyte for each job. */
  static final int LONGEST_OVERVIEW_BYTES = 16 << 20;

  /** A balancer that takes turns reaches each member of a large cluster within so many. */
  private static final int MOST_CONNECTIONS = 7;

  static final String NO_NODE = "not an election node";

  /** Where a node says how long its election clock has run; a clock that never goes back. */
  private static final String UPTIME_HEADER = "X-Election-Uptime-Nanos";

  private static final String SESSIONS = "/named/v1/sessions/";

  private final URI url;
  private final NodeAccess access;

  /** Whether another connection to the URL may reach another node. */
  private final boolean mayBeBalancer;

  private final Route route;

  @SuppressWarnings("ArrayRecordComponent") // Nobody compares answers, or changes a body.
  record Answer(
      int httpStatus, byte[] body, @Nullable Long uptimeNanos, @Nullable String identity) {

    boolean isDone() {
      return httpStatus == HttpURLConnection.HTTP_OK;
    }
  }

  NodeHttp(URI url, NodeAccess access, boolean mayBeBalancer, Route route) {
    this.url = url;
    this.access = access;
    this.mayBeBalancer = mayBeBalancer;
    this.route = route;
  }

  Map<String, String> csrfHeaders(Duration timeout) throws NodeException {
    Map<String, String> headers = new HashMap<>();
    routed(
        Route.BY_NAME,
        timeout,
        (standIn, connectTimeout) -> {
          HttpURLConnection connection =
              create(standIn, "/election/csrf", access.headersAt(url), connectTimeout, timeout);
          Answer offer = receive(connect(connection), answer -> false);
          headers.putAll(CsrfHeaders.of(NodeJson.object(offer.body()), connection));
          return offer;
        });
    return headers;
  }

  /** Opens a stream. At another address of the host name, a request has checked TLS before. */
  EventReader events(String path, Duration timeout) throws NodeException, InterruptedException {
    Duration patience = timeout.multipliedBy(2);
    try {
      return EventReader.open(url, route.inUse(), path, access, patience);
    } catch (NodeException failure) {
      if (!(route instanceof AnyAddress) || !NodeFailure.faultOf(failure).isUnreachable()) {
        throw failure;
      }
      exchange("GET", "/election", null, timeout);
      return EventReader.open(url, route.inUse(), path, access, patience);
    }
  }

  private Answer routed(Route chosen, Duration patience, Route.Request request)
      throws NodeException {
    try {
      return chosen.send(patience, request);
    } catch (HttpRetryException redirected) {
      throw noAnswer(NO_NODE + " (HTTP " + redirected.responseCode() + ")");
    } catch (IOException failure) {
      throw ConnectionFailure.of(failure, url, access, patience);
    }
  }

  /** Sends a request that takes effect at most once, whatever happens to the connection. */
  Answer askLeader(String method, String path, @Nullable JsonValue order, Duration patience)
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
  Answer exchangeOnce(
      String method,
      String path,
      @Nullable JsonValue order,
      Duration patience,
      Map<String, String> headers)
      throws NodeException {
    // K22: an order may be meant for this very node.
    return routed(
        mayBeBalancer ? route : Route.BY_NAME,
        patience,
        (standIn, connectTimeout) -> {
          try {
            byte[] body = bytesOf(order);
            HttpURLConnection connection =
                prepare(standIn, method, path, order, connectTimeout, patience);
            headers.forEach(connection::setRequestProperty);
            connection.setFixedLengthStreamingMode(body.length);
            send(connection, body);
            if (connection.getResponseCode() != HttpURLConnection.HTTP_UNAUTHORIZED) {
              return receive(connection, this::isRefusalOfFollower);
            }
          } catch (HttpRetryException loginRefused) {
            if (loginRefused.responseCode() != HttpURLConnection.HTTP_UNAUTHORIZED) {
              throw loginRefused;
            }
          }
          // The JDK drops the text of a 401 to a streamed request. The node has done nothing, and
          // says why once more.
          return repeatable(method, path, order, patience, this::isRefusalOfFollower)
              .send(standIn, connectTimeout);
        });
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

  Answer exchange(
      String method,
      String path,
      @Nullable JsonValue order,
      Duration patience,
      Predicate<Answer> isOfFollower)
      throws NodeException {
    return routed(route, patience, repeatable(method, path, order, patience, isOfFollower));
  }

  /** Asks at one address, and leaves a failure as it is: its kind decides on the next address. */
  Answer statusAt(StandIn standIn, Duration connectTimeout, Duration patience) throws IOException {
    return repeatable("GET", "/election", null, patience, _ -> false).send(standIn, connectTimeout);
  }

  private Route.Request repeatable(
      String method,
      String path,
      @Nullable JsonValue order,
      Duration patience,
      Predicate<Answer> isOfFollower) {
    return (standIn, connectTimeout) -> {
      HttpURLConnection connection =
          prepare(standIn, method, path, order, connectTimeout, patience);
      if (order == null) {
        connect(connection);
      } else {
        send(connection, bytesOf(order));
      }
      return receive(connection, isOfFollower);
    };
  }

  /** Connects in a step of its own, after whose failure nothing has been sent. */
  private static HttpURLConnection connect(HttpURLConnection connection) throws NotServed {
    try {
      connection.connect();
      return connection;
    } catch (IOException failure) {
      // N31: after a timeout in the handshake, the JDK leaves the socket to the garbage collector.
      connection.disconnect();
      throw new NotServed(failure);
    }
  }

  private static void send(HttpURLConnection connection, byte[] body) throws IOException {
    connection.setRequestProperty("Content-Type", "application/json");
    connection.setDoOutput(true);
    try (OutputStream out = connect(connection).getOutputStream()) {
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
              uptimeNanos < 0 ? null : uptimeNanos,
              connection.getHeaderField(ClusterIdentity.HEADER));
      NodeException stranger = refusalOfStranger(connection, answer);
      if (stranger != null) {
        // A kept connection would outlast the answer of DNS that has led there.
        connection.disconnect();
        throw new NotServed(stranger, true);
      }
      if ((mayBeBalancer && isOfFollower.test(answer)) || access.cluster().isTied()) {
        // A kept connection would reach this follower again (K8), or hide that DNS has been
        // corrected (K23). No effect once the body is closed.
        connection.disconnect();
      }
      return answer;
    }
  }

  /** K23: a node of another cluster counts as silent. Returns null for any other node. */
  private @Nullable NodeException refusalOfStranger(HttpURLConnection connection, Answer answer) {
    if (answer.httpStatus() == ClusterIdentity.STATUS) {
      HttpRefusal refusal =
          new HttpRefusal(url, "", answer.httpStatus(), NodeJson.object(answer.body()));
      if (refusal.isOfOtherCluster()) {
        return refusal.explained(access);
      }
    }
    boolean servesSession = answer.isDone() && connection.getURL().getPath().contains(SESSIONS);
    return access.cluster().admits(answer.identity(), servesSession)
        ? null
        : noAnswer(ClusterIdentity.OTHER);
  }

  private static byte[] bytesOf(@Nullable JsonValue order) {
    return order == null ? new byte[0] : order.toString().getBytes(StandardCharsets.UTF_8);
  }

  private HttpURLConnection prepare(
      @Nullable StandIn standIn,
      String method,
      String path,
      @Nullable JsonValue order,
      Duration connectTimeout,
      Duration patience)
      throws IOException {
    Map<String, String> headers = headers(standIn, method, path, order, connectTimeout, patience);
    HttpURLConnection connection = create(standIn, path, headers, connectTimeout, patience);
    connection.setRequestMethod(method);
    return connection;
  }

  /** Returns the headers of a request that opens a stream. It may ask for a challenge first. */
  static Map<String, String> headersOfStream(
      URI url, @Nullable StandIn standIn, String path, NodeAccess access, Duration patience)
      throws IOException {
    return new NodeHttp(url, access, false, Route.BY_NAME)
        .headers(standIn, "GET", path, null, patience, patience);
  }

  /** Signs the request if there is a secret, and the node offers a challenge. */
  private Map<String, String> headers(
      @Nullable StandIn standIn,
      String method,
      String path,
      @Nullable JsonValue order,
      Duration connectTimeout,
      Duration patience)
      throws IOException {
    SharedSecret secret = access.operatorSecret();
    if (secret == null) {
      return access.headersAt(url);
    }
    Map<String, String> headers = new HashMap<>(access.besideSignature().headersAt(url));
    HttpURLConnection asking =
        create(
            standIn,
            OperatorSignature.CHALLENGE_PATH,
            headers,
            forChallenge(connectTimeout),
            forChallenge(patience));
    Answer offer = receive(connect(asking), answer -> false);
    String challenge = NodeJson.object(offer.body()).get("challenge").text();
    if (!challenge.matches("[0-9a-f]{32}")) {
      return access.headersAt(url);
    }
    headers.put(
        OperatorSignature.HEADER,
        OperatorSignature.of(secret.bytes().get(0), challenge, method, path, bytesOf(order)));
    return headers;
  }

  private static Duration forChallenge(Duration wait) {
    return wait.compareTo(LONGEST_WAIT_FOR_CHALLENGE) < 0 ? wait : LONGEST_WAIT_FOR_CHALLENGE;
  }

  private HttpURLConnection create(
      @Nullable StandIn standIn,
      String path,
      Map<String, String> headers,
      Duration connectTimeout,
      Duration patience)
      throws IOException {
    URI base = standIn == null ? url : HostAddress.at(standIn.address(), url);
    // A node is asked directly: a proxy meant for the Internet does not know it.
    HttpURLConnection connection =
        (HttpURLConnection) URI.create(base + path).toURL().openConnection(Proxy.NO_PROXY);
    connection.setConnectTimeout((int) connectTimeout.toMillis());
    connection.setReadTimeout((int) patience.toMillis());
    connection.setInstanceFollowRedirects(false);
    headers.forEach(connection::setRequestProperty);
    access.applyTo(connection);
    if (standIn != null && connection instanceof HttpsURLConnection https) {
      https.setSSLSocketFactory(standIn.naming(access.sockets()));
    }
    connection.setRequestProperty("Accept", "application/json, application/problem+json");
    return connection;
  }

  NodeException noAnswer(String reason) {
    return new NodeException(url, Problem.NO_ANSWER, reason);
  }
}
