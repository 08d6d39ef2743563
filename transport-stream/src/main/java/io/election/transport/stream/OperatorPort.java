package io.election.transport.stream;

import io.election.api.ElectionStatus.MemberStatus;
import io.election.api.internal.OperatedNode;
import io.election.api.internal.OperatorRoutes;
import io.election.api.internal.OperatorSignature;
import io.election.api.json.JsonValue;
import io.election.api.transport.KnownMembers;
import io.election.api.transport.MemberCertificate;
import io.election.api.transport.PeerSecurity;
import io.election.api.transport.internal.HostHeader;
import io.election.api.transport.internal.OperatorCheck;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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

  private final OperatedNode node;
  private final PeerSecurity security;
  private final OperatorCheck check;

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
    this.check = new OperatorCheck(security, members, node::fullMonitor, clock, wallClock);
  }

  /** Answers one of {@link #ROUTES}, or a request for a protected status page. */
  CompletionStage<HttpReply> answer(Request request, byte[] body, Optional<X509Certificate> shown) {
    if (request.path().equals(OperatorSignature.CHALLENGE_PATH)) {
      return CompletableFuture.completedStage(
          HttpReply.of(200, JsonValue.object("challenge", check.challenge())));
    }
    Optional<MemberCertificate> certificate = shown.map(MemberCertificate::new);
    String refusal = refusal(request, body, certificate);
    if (refusal != null) {
      return CompletableFuture.completedStage(HttpReply.problem(403, refusal));
    }
    if (request.readsStatus()) {
      return CompletableFuture.completedStage(
          StatusPages.answer(request.path(), node.fullMonitor()));
    }
    try {
      JsonValue json = body.length == 0 ? JsonValue.object() : JsonValue.parse(body);
      return route(request, json, check.describe(certificate))
          .thenApply(result -> HttpReply.of(result.status(), result.body()));
    } catch (IllegalArgumentException wrongBody) {
      return CompletableFuture.completedStage(
          HttpReply.problem(400, PeerText.printable(wrongBody.getMessage())));
    }
  }

  private @Nullable String refusal(
      Request request, byte[] body, Optional<MemberCertificate> shown) {
    if (request.head().isFromBrowser()) {
      return "this endpoint is for programs and refuses browsers";
    } else if (security.isNone() && request.readsStatus()) {
      return "this member has no logins, so it shows no status (election.security.protect-reads=true)";
    } else if (security.isNone()
        && !node.admitsAnonymous(isFromOutside(request.head()), request.path().endsWith("/init"))) {
      return "give the members a shared secret or certificates, or let everybody control them with election.security.open-steering=true; if all are on loopback, connect to localhost without a proxy";
    }
    String signature = request.head().header(OperatorSignature.HEADER);
    return check.refusal(request.method(), request.path(), body, signature, shown).orElse(null);
  }

  private boolean isFromOutside(HttpHead head) {
    List<String> members =
        node.fullMonitor().status().members().stream().map(MemberStatus::address).toList();
    return head.isForwarded() || !HostHeader.isOfCluster(head.header("Host"), members);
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
