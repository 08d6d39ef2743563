package io.election.transport.stream;

import io.election.api.internal.OperatedNode;
import io.election.api.internal.OperatorRoutes;
import io.election.api.internal.OperatorSignature;
import io.election.api.json.JsonValue;
import io.election.api.transport.KnownMembers;
import io.election.api.transport.MemberCertificate;
import io.election.api.transport.PeerSecurity;
import io.election.api.transport.SharedSecret;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Serves operators at a member's own listener. They prove themselves as members do. Only the
 * reactor calls it.
 */
final class OperatorPort {

  /** The method and path of each request that it serves. */
  static final Pattern ROUTES =
      Pattern.compile(
          "GET /election/challenge|(?:PUT|DELETE) /election/members/[0-9]{1,9}"
              + "|POST /election/(?:transfer|resign|pause|resume|members(?:/init|/[0-9]{1,9}/promote)?)");

  private static final int MOST_CHALLENGES = 1024;

  private final OperatedNode node;
  private final PeerSecurity security;
  private final KnownMembers members;
  private final LongSupplier clock;
  private final InstantSource wallClock;

  /** When each unused challenge was issued, oldest first. */
  private final Map<String, Long> challenges = new LinkedHashMap<>();

  /** A request without its body. */
  record Request(String method, String path, HttpHead head, boolean readsStatus) {}

  OperatorPort(
      OperatedNode node,
      PeerSecurity security,
      KnownMembers members,
      LongSupplier clock,
      InstantSource wallClock) {
    this.node = node;
    this.security = security;
    this.members = members;
    this.clock = clock;
    this.wallClock = wallClock;
  }

  /** Answers one of {@link #ROUTES}, or a request for a protected status page. */
  CompletionStage<HttpReply> answer(Request request, byte[] body, Optional<X509Certificate> shown) {
    if (request.path().equals(OperatorSignature.CHALLENGE_PATH)) {
      return CompletableFuture.completedStage(challenge());
    }
    Optional<MemberCertificate> certificate = shown.map(MemberCertificate::new);
    String refusal = refusal(request, body, certificate);
    if (refusal != null) {
      return CompletableFuture.completedStage(HttpReply.problem(403, refusal));
    }
    if (request.readsStatus()) {
      return CompletableFuture.completedStage(
          StatusPages.answer(request.path(), null, node.fullMonitor()));
    }
    try {
      JsonValue json = body.length == 0 ? JsonValue.object() : JsonValue.parse(body);
      return route(request, json, operator(certificate))
          .thenApply(result -> HttpReply.of(result.status(), result.body()));
    } catch (IllegalArgumentException wrongBody) {
      return CompletableFuture.completedStage(
          HttpReply.problem(400, PeerText.printable(wrongBody.getMessage())));
    }
  }

  private HttpReply challenge() {
    String challenge = Hello.drawNonce();
    challenges.put(challenge, clock.getAsLong());
    if (challenges.size() > MOST_CHALLENGES) {
      challenges.remove(challenges.keySet().iterator().next());
    }
    return HttpReply.of(200, JsonValue.object("challenge", challenge));
  }

  private @Nullable String refusal(
      Request request, byte[] body, Optional<MemberCertificate> shown) {
    if (request.head().isFromBrowser()) {
      return "this endpoint is for programs and refuses browsers";
    } else if (security.isNone() && request.readsStatus()) {
      return "this member has no logins, so it shows no status (election.security.protect-reads=true)";
    } else if (security.isNone() && !node.admitsAnonymous(request.head().isForwarded())) {
      return "give the members a shared secret or certificates, or let everybody control them with election.security.open-steering=true";
    } else if (security.tlsConfiguration().isPresent()
        && shown.filter(this::isOfMember).isEmpty()) {
      return "this request needs a valid certificate of a member; use --certificate and --private-key";
    } else if (security
        .sharedSecret()
        .filter(secret -> !isSigned(request, body, secret))
        .isPresent()) {
      return "this request needs a fresh signature with the secret of this cluster; use --shared-secret-file";
    }
    return null;
  }

  /** A resumed TLS session can outlast its certificate. */
  private boolean isOfMember(MemberCertificate shown) {
    return shown.isValidAt(wallClock.instant())
        && node.fullMonitor().status().members().stream()
            .anyMatch(member -> members.identifies(shown, member.id()));
  }

  private boolean isSigned(Request request, byte[] body, SharedSecret secret) {
    String header = Objects.requireNonNullElse(request.head().header(OperatorSignature.HEADER), "");
    String challenge = header.split(" ", 2)[0];
    Long issuedNanos = challenges.remove(challenge);
    return issuedNanos != null
        && clock.getAsLong() - issuedNanos < TimeUnit.SECONDS.toNanos(30)
        && secret.bytes().stream()
            .map(
                key -> OperatorSignature.of(key, challenge, request.method(), request.path(), body))
            .map(expected -> expected.getBytes(StandardCharsets.UTF_8))
            .anyMatch(
                expected ->
                    MessageDigest.isEqual(expected, header.getBytes(StandardCharsets.UTF_8)));
  }

  /** Describes the credentials of an admitted operator, for the log. */
  private String operator(Optional<MemberCertificate> shown) {
    return shown
        .map(certificate -> "certificate " + certificate.description())
        .orElse(security.sharedSecret().isPresent() ? "shared secret" : "no login");
  }

  private CompletionStage<OperatorRoutes.Result> route(
      Request request, JsonValue body, String operator) {
    OperatorRoutes routes = new OperatorRoutes(node.fullMonitor(), operator);
    int id = Integer.parseInt("0" + request.path().replaceAll("[^0-9]", ""));
    return switch (request.method() + " " + request.path().replaceAll("[0-9]+", "ID")) {
      case "POST /election/transfer" -> routes.transfer(node.control(), body);
      case "POST /election/resign" -> routes.resign(node.control(), body);
      case "POST /election/pause", "POST /election/resume" ->
          CompletableFuture.completedStage(
              routes.setPaused(node.control(), request.path().endsWith("/pause"), body));
      case "POST /election/members" -> routes.add(node.members(), body);
      case "POST /election/members/init" -> routes.init(node.members(), body);
      case "POST /election/members/ID/promote" -> routes.promote(node.members(), id, body);
      case "PUT /election/members/ID" -> routes.move(node.members(), id, body);
      case "DELETE /election/members/ID" -> routes.remove(node.members(), id);
      default -> throw new IllegalArgumentException("there is no such request");
    };
  }
}
