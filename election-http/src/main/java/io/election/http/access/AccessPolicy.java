package io.election.http.access;

import static jakarta.ws.rs.core.HttpHeaders.WWW_AUTHENTICATE;

import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus.MemberStatus;
import io.election.api.transport.Loopback;
import io.election.api.transport.TransportSettings;
import io.election.api.transport.internal.HostHeader;
import io.election.http.json.Problem;
import io.quarkus.security.AuthenticationException;
import io.quarkus.security.identity.IdentityProviderManager;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.vertx.http.runtime.security.HttpAuthenticator;
import io.quarkus.vertx.http.runtime.security.QuarkusHttpUser;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.eclipse.microprofile.config.Config;

/**
 * Who may do what. Nobody is asked who he is where it doesn't matter: a peer's message takes no
 * longer.
 */
@ApplicationScoped
class AccessPolicy {

  static final String PROTECT_READS = "election.security.protect-reads";

  /** The role that may do everything. */
  private static final String ADMIN = "admin";

  /** The role of programs that work while a node leads. */
  private static final String WORKER = "worker";

  /** The role of programs that take part in named elections. */
  private static final String CANDIDATE = "elect";

  /** Without the extension, Quarkus ignores the keys of users. */
  private static final String USERS_IN_APPLICATION =
      ". For such users, an application of your own needs quarkus-elytron-security-properties-file,"
          + " and a build with quarkus.security.users.embedded.enabled=true and"
          + " quarkus.http.auth.basic=true";

  private static final String CONFIGURE_A_USER =
      "configure a user with quarkus.security.users.embedded.users.NAME and"
          + " quarkus.security.users.embedded.roles.NAME=admin on every node"
          + USERS_IN_APPLICATION;

  private static final Problem WRONG_CREDENTIALS =
      new Problem(
          401,
          "this login is not accepted: the user, the password or the token is wrong or has expired");

  private static final Problem CALLED_BY_ANOTHER_NAME =
      new Problem(403, HostHeader.READING_REFUSED);

  private static final Problem READING_NEEDS_LOGIN =
      new Problem(
          401,
          "to read here, log in with a user, a token or a certificate"
              + " (election.security.protect-reads=true)");

  private static final Problem STEERING_NEEDS_LOGIN =
      new Problem(401, "to control the election, log in with the role admin");

  private static final Problem WORKING_NEEDS_LOGIN =
      new Problem(
          401,
          "to work while this node leads, connect to localhost on its machine, or log in with the role worker or admin");

  private static final Problem ELECTING_NEEDS_LOGIN =
      new Problem(401, "to take part in named elections, log in with the role elect or admin");

  private static final Problem NO_LOGIN_TO_ELECT =
      new Problem(
          403,
          "nobody can log in to take part in named elections: on every node, configure a user with"
              + " quarkus.security.users.embedded.users.NAME and"
              + " quarkus.security.users.embedded.roles.NAME=elect, or let everybody take part with"
              + " election.security.open-steering=true"
              + USERS_IN_APPLICATION);

  private static final Problem NO_LOGIN_TO_ELECT_FROM_OUTSIDE =
      new Problem(
          403,
          "only clients on this machine that connect to localhost need no login, and "
              + NO_LOGIN_TO_ELECT.detail());

  private static final Problem NO_LOGIN_TO_STEER =
      new Problem(
          403,
          "nobody can log in to control the election: on every node, configure a user with"
              + " quarkus.security.users.embedded.users.NAME and"
              + " quarkus.security.users.embedded.roles.NAME=admin, or let everybody control it with"
              + " election.security.open-steering=true"
              + USERS_IN_APPLICATION);

  private static final Problem NO_LOGIN_AND_NOT_NEARBY =
      new Problem(
          403,
          "nobody can log in, so only clients on this machine that connect to localhost may control the election: "
              + CONFIGURE_A_USER);

  private static final Problem NO_LOGIN_TO_WORK =
      new Problem(
          403,
          "nobody can log in, so only programs on this machine that connect to localhost may work while"
              + " it leads: "
              + CONFIGURE_A_USER);

  private static final Problem NO_LOGIN_ON_THIS_PORT =
      new Problem(
          403,
          "this needs a login, but nobody can log in on the management port; build the application with quarkus.management.auth.enabled=true");

  private final Config config;
  private final ElectionMonitor monitor;
  private final IdentityProviderManager identities;
  private final Instance<TransportSettings> transport;
  private final boolean anybodyCanLogIn;
  private final boolean protectReads;
  private final boolean openSteering;
  private final boolean listensToThisMachineAlone;

  AccessPolicy(
      Config config,
      ElectionMonitor monitor,
      IdentityProviderManager identities,
      Instance<TransportSettings> transport,
      Logins logins) {
    this.config = config;
    this.monitor = monitor;
    this.identities = identities;
    this.transport = transport;
    anybodyCanLogIn = logins.arePossible();
    protectReads = isTrue(config, PROTECT_READS);
    openSteering = isTrue(config, "election.security.open-steering");
    listensToThisMachineAlone =
        config
            .getOptionalValue("quarkus.http.host", String.class)
            .flatMap(Loopback::addressOf)
            .isPresent();
  }

  private static boolean isTrue(Config config, String key) {
    return config.getOptionalValue(key, Boolean.class).orElse(false);
  }

  /**
   * Why no page may send this request; empty if one may, or none does. One that may is told by the
   * headers of the answer that it can read it.
   */
  Optional<Problem> refusePage(Demand demand, RoutingContext request) {
    if (!demand.isForPages()) {
      return new Caller(request.request()).isBrowser()
          ? Optional.of(new Problem(403, "this endpoint is for programs and refuses browsers"))
          : Optional.empty();
    }
    String origin = request.request().getHeader(HttpHeaders.ORIGIN);
    if (origin == null
        || MemberPages.isFromHere(origin, request.request())
        // By the quarkus.http.cors of the application around this node.
        || request.response().headers().contains(HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN)) {
      return Optional.empty();
    }
    if (new MemberPages(addresses()).include(origin)) {
      MemberPages.headersFor(origin).forEach(request.response()::putHeader);
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            403,
            String.format(
                Locale.ROOT,
                "a page from %s may not call this node; only pages that a member serves may",
                origin)));
  }

  /** Why this request is refused; empty if it is not. */
  Uni<Optional<Problem>> refuse(Demand demand, RoutingContext request) {
    if (isOpen(demand, new Caller(request.request()))
        || demand == Demand.ELECT && isMember(request.request())) {
      return Uni.createFrom().item(Optional.empty());
    }
    return identityOf(request)
        .map(
            who -> {
              if (demand == Demand.ELECT) {
                applicant(who).standIn(request);
              }
              return refuse(demand, who);
            })
        .onFailure(AuthenticationException.class::isInstance)
        .recoverWithItem(Optional.of(WRONG_CREDENTIALS))
        .flatMap(refused -> withChallenge(refused, request));
  }

  /** Whether a request is taken from whoever sends it. */
  private boolean isOpen(Demand demand, Caller caller) {
    return switch (demand) {
      case READ ->
          !protectReads
              && !HostHeader.forbidsReading(caller.host(), this::addresses, this::isAllOnLoopback);
      case WORK -> caller.isOnThisMachine(ownHost()) || !anybodyCanLogIn && openSteering;
      case STEER, ELECT -> !anybodyCanLogIn && (openSteering || isAtLoopbackCluster(caller));
      case PEER -> true;
    };
  }

  private boolean isAtLoopbackCluster(Caller caller) {
    return caller.isLocal()
        && isAllOnLoopback()
        && HostHeader.isOfCluster(caller.host(), addresses());
  }

  /**
   * Finds the keys whose names a reader may learn: those that it may lock, or all if it may control
   * the cluster. A wrong login counts as none, since reading needs none.
   */
  Uni<ShownKeys> keysFor(RoutingContext request) {
    Caller caller = new Caller(request.request());
    if (MemberProofs.of(request).isPresent()
        || isMember(request.request())
        || isOpen(Demand.ELECT, caller)
        || isAtLoopbackCluster(caller)) {
      return Uni.createFrom().item(ShownKeys.ALL);
    }
    return identityOf(request)
        .map(
            who ->
                who.hasRole(ADMIN) || who.hasRole(CANDIDATE)
                    ? ShownKeys.of(applicant(who))
                    : ShownKeys.NONE)
        .onFailure(AuthenticationException.class::isInstance)
        .recoverWithItem(ShownKeys.NONE);
  }

  private Uni<SecurityIdentity> identityOf(RoutingContext request) {
    // What is not accepted is told by us, and not by a page or form of the mechanism.
    BiConsumer<RoutingContext, Throwable> toldByUs = (context, failure) -> {};
    request.put(QuarkusHttpUser.AUTH_FAILURE_HANDLER, toldByUs);
    return QuarkusHttpUser.getSecurityIdentity(request, identities);
  }

  /** Members share a secret, and no password that people log in with. */
  private boolean isMember(HttpServerRequest request) {
    String login = request.getHeader(HttpHeaders.AUTHORIZATION);
    return login != null
        && transport.isResolvable()
        && transport
            .get()
            .security()
            .sharedSecret()
            .filter(secret -> secret.isLogin(login))
            .isPresent();
  }

  private Optional<Problem> refuse(Demand demand, SecurityIdentity who) {
    if (who.isAnonymous()) {
      return Optional.of(
          switch (demand) {
            case READ -> protectReads ? READING_NEEDS_LOGIN : CALLED_BY_ANOTHER_NAME;
            case WORK -> anybodyCanLogIn ? WORKING_NEEDS_LOGIN : NO_LOGIN_TO_WORK;
            case ELECT ->
                anybodyCanLogIn
                    ? ELECTING_NEEDS_LOGIN
                    : isAllOnLoopback() ? NO_LOGIN_TO_ELECT_FROM_OUTSIDE : NO_LOGIN_TO_ELECT;
            case STEER, PEER ->
                anybodyCanLogIn
                    ? STEERING_NEEDS_LOGIN
                    : isAllOnLoopback() ? NO_LOGIN_AND_NOT_NEARBY : NO_LOGIN_TO_STEER;
          });
    }
    if (demand == Demand.READ
        || who.hasRole(ADMIN)
        || demand == Demand.WORK && who.hasRole(WORKER)
        || demand == Demand.ELECT && who.hasRole(CANDIDATE)) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            403,
            String.format(
                Locale.ROOT,
                "user %s needs the role %s",
                who.getPrincipal().getName(),
                switch (demand) {
                  case WORK -> "worker to run work while a node leads";
                  case ELECT -> "elect to take part in named elections";
                  case READ, STEER, PEER -> "admin to control the election";
                })));
  }

  /** Whoever may take names from others may lead any himself. */
  private Applicant applicant(SecurityIdentity who) {
    String name = who.getPrincipal().getName();
    return new Applicant(
        name,
        () ->
            who.hasRole(ADMIN) ? Applicant.ALL_NAMES : AllowedNames.of(who.getPrincipal(), config));
  }

  /** With a 401, the way to log in goes into the headers of the answer. */
  private static Uni<Optional<Problem>> withChallenge(
      Optional<Problem> refused, RoutingContext request) {
    if (refused.isEmpty() || refused.get().status() != 401) {
      return Uni.createFrom().item(refused);
    }
    HttpAuthenticator authenticator = request.get(HttpAuthenticator.class.getName());
    if (authenticator == null) {
      return Uni.createFrom().item(Optional.of(NO_LOGIN_ON_THIS_PORT));
    }
    return authenticator
        .getChallenge(request)
        .map(
            challenge -> {
              // A mechanism that would lead to a form of its own has no other header of use here.
              if (challenge != null) {
                challenge.getHeaders().entrySet().stream()
                    .filter(
                        header ->
                            WWW_AUTHENTICATE.equalsIgnoreCase(String.valueOf(header.getKey())))
                    .map(Map.Entry::getValue)
                    .findFirst()
                    .ifPresent(value -> request.response().putHeader(WWW_AUTHENTICATE, value));
              }
              return refused;
            });
  }

  /** Names are looked up only where all of them should be this machine's, in its own files. */
  private boolean isAllOnLoopback() {
    return listensToThisMachineAlone
        && addresses().stream()
            .allMatch(address -> Loopback.addressOf(hostOf(address)).isPresent());
  }

  private List<String> addresses() {
    return monitor.status().members().stream().map(MemberStatus::address).toList();
  }

  private String ownHost() {
    return monitor.status().members().stream()
        .filter(MemberStatus::self)
        .map(member -> hostOf(member.address()))
        .findFirst()
        .orElse("");
  }

  private static String hostOf(String address) {
    return address.substring(0, address.lastIndexOf(':'));
  }
}
