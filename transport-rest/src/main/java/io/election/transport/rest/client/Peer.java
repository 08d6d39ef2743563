package io.election.transport.rest.client;

import io.election.api.Configuration;
import io.election.api.Member;
import io.election.api.internal.ConnectionFault;
import io.election.api.internal.HostAddress;
import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.Incarnation;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.Refusal;
import io.election.api.transport.Sender;
import io.election.api.transport.TableRequest;
import io.election.api.transport.TimeoutNowRequest;
import io.election.api.transport.TransportSettings;
import io.election.api.transport.VoteRequest;
import io.election.api.transport.VoteResponse;
import io.election.http.access.Endpoints;
import io.election.http.json.Json;
import io.election.http.json.Problem;
import io.election.transport.rest.security.RequestSignature;
import io.election.transport.rest.wire.PeerMessages;
import io.election.transport.rest.wire.Refusals;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One peer at one address: its connections and its three kinds of call, each guarded on its own.
 */
final class Peer implements AutoCloseable {

  private static final byte[] NO_BODY = {};

  /** Where a call may ask for nothing. */
  private static final String NOTHING = "/request-vote";

  private static final String LOGINS = "/logins";

  /** No election waits for a comparison, and the first one loads classes. */
  private static final int SECONDS_TO_COMPARE = 5;

  /** Never leaves this process: a call for nothing has no body. */
  private static final Sender NOBODY =
      new Sender(
          "none", Sender.CURRENT_PROTOCOL_VERSION, 1, new Incarnation(0, 1, 0), Configuration.NONE);

  private final Vertx vertx;
  private final Member member;
  private final HostAddress host;
  private final TransportSettings settings;
  private final MemberTls tls;
  private final PeerSignatures signatures;
  private final ConnectionKeeper connection;
  private final PreVoteSpacing preVotes;
  private final CallGuard votes;
  private final CallGuard heartbeats;
  private final CallGuard handOvers;
  private final CallGuard tables;
  private final CallGuard options;
  private final OutageBreaker outage;
  private volatile PeerClient client;

  /** The client of the latest {@link #reconnect}, whose handshake may end before an earlier one. */
  private volatile @Nullable PeerClient newest;

  /**
   * @param vertx has the event loop on which the peer is called
   * @param guards by what they guard; a peer has the same ones at each of its addresses
   * @param outage also the same at each of its addresses
   */
  Peer(
      Vertx vertx,
      Member member,
      TransportSettings settings,
      MemberTls tls,
      Function<String, CallGuard> guards,
      OutageBreaker outage) {
    this.outage = outage;
    this.vertx = vertx;
    this.member = member;
    this.host = PeerClient.hostOf(vertx, member);
    this.settings = settings;
    this.tls = tls;
    int id = member.id();
    signatures = new PeerSignatures(member, settings);
    client = connect();
    connection = new ConnectionKeeper(this::callForNothing, settings.heartbeatInterval());
    preVotes = new PreVoteSpacing(System::nanoTime, settings.rpcTimeout());
    votes = guards.apply("peer " + id + " request-vote");
    heartbeats = guards.apply("peer " + id + " append-entries");
    handOvers = guards.apply("peer " + id + " timeout-now");
    tables = guards.apply("peer " + id + " named-table");
    options = guards.apply("peer " + id + " options");
  }

  private PeerClient connect() {
    return new PeerClient(
        vertx, member, host, System::nanoTime, settings, tls.to(member, settings));
  }

  int id() {
    return member.id();
  }

  /**
   * Goes over to connections with the certificates as they are now. Calls go by the old ones until
   * a new one stands, or has failed, and those that are under way then end there.
   */
  void reconnect() {
    PeerClient next = connect();
    newest = next;
    next.options(
            path(NOTHING),
            new CompletableFuture<>()
                .orTimeout(settings.rpcTimeout().toNanos(), TimeUnit.NANOSECONDS))
        .subscribe()
        .with(answer -> replaceBy(next), failure -> replaceBy(next));
  }

  private synchronized void replaceBy(PeerClient next) {
    if (!next.equals(newest)) {
      next.close();
      return;
    }
    PeerClient old = client;
    client = next;
    CompletableFuture.delayedExecutor(settings.rpcTimeout().toNanos(), TimeUnit.NANOSECONDS)
        .execute(old::close);
  }

  void keepConnected(boolean wanted) {
    if (wanted) {
      connection.start();
    } else {
      connection.stop();
    }
  }

  /** Runs the code of an election's calls, and changes nothing at the peer. */
  CompletionStage<PeerResponse> callForNothing() {
    VoteResponse nothing = new VoteResponse(NOBODY, 0, false, 0);
    // Loads the classes that sign.
    signatures.sign("", NO_BODY);
    return options
        .call(result -> client.options(path(NOTHING), result).map(answer -> nothing))
        .whenComplete((response, failure) -> callEnded(failure));
  }

  CompletionStage<PeerResponse> send(PeerRequest request) {
    return switch (request) {
      case VoteRequest vote when !preVotes.admit(vote) ->
          CompletableFuture.failedStage(
              new RejectedExecutionException(
                  "the peer is slow, and was already asked in this round"));
      case VoteRequest vote ->
          call(votes, "/request-vote", PeerMessages.write(vote), PeerMessages::readVoteResponse);
      case HeartbeatRequest heartbeat ->
          outage.call(
              member.address(),
              () ->
                  call(
                      heartbeats,
                      "/append-entries",
                      PeerMessages.write(heartbeat),
                      PeerMessages::readHeartbeatResponse));
      case TableRequest part ->
          call(tables, "/named-table", PeerMessages.write(part), PeerMessages::readTableResponse);
      case TimeoutNowRequest word ->
          call(
              handOvers,
              "/timeout-now",
              PeerMessages.write(word),
              PeerMessages::readTimeoutNowResponse);
    };
  }

  private CompletionStage<PeerResponse> call(
      CallGuard guard,
      String endpoint,
      byte[] body,
      Function<byte[], ? extends PeerResponse> reader) {
    return guard
        .call(
            result ->
                ask(
                    path(endpoint),
                    body,
                    (answer, signature) -> read(path(endpoint), answer, signature, reader),
                    true,
                    result))
        .whenComplete((response, failure) -> callEnded(failure));
  }

  private void callEnded(@Nullable Throwable failure) {
    preVotes.callEnded(failure);
    if (failure == null) {
      outage.endOutage();
    }
  }

  /** Sends the digest of this node's logins. The result is empty if the peer cannot compare it. */
  CompletionStage<Optional<Boolean>> hasLogins(String digest) {
    byte[] body =
        Json.write(Json.object().put("senderId", settings.nodeId()).put("digest", digest));
    CompletableFuture<Optional<Boolean>> result = new CompletableFuture<>();
    ask(path(LOGINS), body, this::readComparison, true, result)
        .subscribe()
        .with(result::complete, result::completeExceptionally);
    return result.orTimeout(SECONDS_TO_COMPARE, TimeUnit.SECONDS);
  }

  /** An older version, or a member without Quarkus, has no such route. */
  private Optional<Boolean> readComparison(
      PeerClient.Answer answer, Optional<RequestSignature> request) throws UnusableAnswerException {
    int status = answer.status();
    if (status == 200 && signatures.isAnswered(request, answer.signature(), 200, answer.body())) {
      return Optional.of(Json.read(answer.body()).flag("same"));
    }
    if (Problem.MEDIA_TYPE.equals(answer.type()) && Refusals.read(answer.body()).isPresent()) {
      throw new UnusableAnswerException(
          id(), status, ", because it refuses this node's credentials", true, path(LOGINS));
    }
    return Optional.empty();
  }

  /** Makes sense of an answer to a request with this signature. */
  private interface Reader<T> {
    T read(PeerClient.Answer answer, Optional<RequestSignature> request)
        throws UnusableAnswerException;
  }

  /** Members run the same application, so it is the same there as here. */
  private static String path(String endpoint) {
    return Endpoints.prefix() + "/raft/v1" + endpoint;
  }

  /**
   * @param mayLearn whether to ask again if the peer only tells by which clock to sign; it has not
   *     looked at the request then
   */
  private <T> Uni<T> ask(
      String path, byte[] body, Reader<T> reader, boolean mayLearn, CompletionStage<?> result) {
    Optional<RequestSignature> signature = signatures.sign(path, body);
    return client
        .post(path, signature.map(RequestSignature::toHeader).orElse(null), body, result)
        .flatMap(
            answer -> {
              if (mayLearn && signatures.learnClock(signature, answer.signature())) {
                return ask(path, body, reader, false, result);
              }
              try {
                return Uni.createFrom().item(reader.read(answer, signature));
              } catch (UnusableAnswerException unusable) {
                return Uni.createFrom().failure(unusable);
              }
            });
  }

  private PeerResponse read(
      String path,
      PeerClient.Answer answer,
      Optional<RequestSignature> request,
      Function<byte[], ? extends PeerResponse> reader)
      throws UnusableAnswerException {
    int status = answer.status();
    byte[] body = answer.body();
    boolean isProblem = status >= 400 && Problem.MEDIA_TYPE.equals(answer.type());
    if (!isProblem && ConnectionFault.isGatewayError(status)) {
      throw new UnusableAnswerException(status, member);
    }
    if (!signatures.isAnswered(request, answer.signature(), status, body)) {
      throw new UnusableAnswerException(
          id(), status, " that is not signed with the secret of this cluster", isProblem, path);
    }
    if (status == 200) {
      return ofThisPeer(reader.apply(body));
    }
    return ofThisPeer(
        (isProblem ? Refusals.read(body) : Optional.<Refusal>empty())
            .orElseThrow(() -> new UnusableAnswerException(id(), status, "", isProblem, path)));
  }

  private PeerResponse ofThisPeer(PeerResponse response) throws UnusableAnswerException {
    int sender = response.sender().nodeId();
    if (sender != id()) {
      throw new UnusableAnswerException(member, sender);
    }
    return response;
  }

  @Override
  public void close() {
    connection.stop();
    newest = null;
    client.close();
  }
}
