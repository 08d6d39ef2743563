package io.election.client;

import io.election.api.named.NamedRequest;
import io.election.api.named.NamedRequest.KeepAlive;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Reason;
import io.election.client.NodeException.Problem;
import io.election.client.SearchDriver.Done;
import io.election.client.SearchDriver.NotLeading;
import io.election.client.SearchDriver.Outcome;
import io.election.client.finder.LeaderSearch.Attempt;
import io.election.client.internal.elections.ForbiddenNameException;
import io.election.client.internal.http.NodeJson;
import io.election.client.internal.http.SessionJson;
import io.election.client.named.Polls;
import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Sends the copies of one request of a session, over HTTP or on its stream. */
record SessionCall(NamedRequest request, SearchDriver driver, KeepAliveStream stream) {

  /** A node's answer to the request, or its refusal of a name in it. */
  interface Reply {
    NamedResponse get() throws ForbiddenNameException;
  }

  /** Blocks until the leader has answered, or the search for it is over. */
  SearchResult<Reply> run(SearchDriver.Call<Reply> call) throws NodeException {
    try {
      return request instanceof NamedRequest.Attach
          ? driver.attach(call)
          : driver.run(Polls.waitNanos(request), call, late -> {});
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new NodeException(driver.given().get(0), Problem.NO_ANSWER, "the wait was interrupted");
    }
  }

  Outcome<Reply> send(Attempt attempt, NodeAccess access) throws NodeException {
    URI url = attempt.url();
    long waitNanos = attempt.waitNanos();
    Duration patience = attempt.patience();
    // Behind a balancer the stream could reach a follower, and would let the leader's connection
    // idle out.
    if (request instanceof KeepAlive keepAlive
        && waitNanos > 0
        && !driver.mayBeBalancer(url)
        && stream.reserve(url, keepAlive)) {
      long waitEndNanos = System.nanoTime() + waitNanos;
      KeepAliveStream.Answer answer =
          stream.exchange(
              url, () -> driver.standInFor(url, access), access, keepAlive, waitEndNanos, patience);
      if (answer != null) {
        return new Done<>(answer::response, true, answer.membersVersion(), true, null);
      }
      waitNanos = KeepAliveStream.nanosUntil(waitEndNanos);
    }
    return sendAsRequest(url, access, waitNanos, patience);
  }

  private Outcome<Reply> sendAsRequest(
      URI url, NodeAccess access, long waitNanos, Duration patience) throws NodeException {
    String path = SessionJson.path(request);
    long waitEndNanos = System.nanoTime() + waitNanos;
    NodeClient node =
        request instanceof NamedRequest.Attach
            ? driver.clientToAttachAt(url, access, patience)
            : driver.clientAt(url, access, patience);
    // A look-up or a check takes its time from the wait, so the answer is due as early as ever.
    long leftNanos = KeepAliveStream.nanosUntil(waitEndNanos);
    NodeHttp.Answer answer =
        node.exchange(
            method(),
            path,
            SessionJson.write(Polls.copy(request, leftNanos)),
            patience.plusNanos(leftNanos));
    if (answer.isDone()) {
      NamedResponse response = read(url, answer);
      if (request instanceof KeepAlive keepAlive) {
        stream.requestAnswered(url, keepAlive);
        return new Done<>(
            () -> response,
            true,
            NodeJson.object(answer.body()).get("members").text(),
            false,
            null);
      }
      return outcome(response, null, answer.identity());
    }
    HttpRefusal refusal =
        new HttpRefusal(url, path, answer.httpStatus(), NodeJson.object(answer.body()));
    if (refusal.isOfLogin() && !refusal.problem().get("name").isNull()) {
      return new Done<>(
          () -> {
            throw new ForbiddenNameException(refusal.problem().get("name").text(), refusal.words());
          },
          false);
    }
    NamedResponse.Refused refused = SessionJson.refusal(refusal.problem());
    if (request instanceof NamedRequest.Browse && answer.httpStatus() == Reason.LIMIT.status()) {
      // A leader that writes too many lists has not failed, and the session must keep asking it.
      return outcome(new NamedResponse.Refused(Reason.LIMIT, refusal.words(), 0, 0), null);
    }
    if (refused == null) {
      throw refusal.explained(access);
    }
    return outcome(refused, refusal.leader(), answer.identity());
  }

  private String method() {
    if (request instanceof NamedRequest.Browse) {
      return "GET";
    }
    return request instanceof NamedRequest.Detach ? "DELETE" : "POST";
  }

  /** Any answer but "not leading" is the leader's. */
  static Outcome<Reply> outcome(NamedResponse response, @Nullable URI leader) {
    return outcome(response, leader, null);
  }

  private static Outcome<Reply> outcome(
      NamedResponse response, @Nullable URI leader, @Nullable String identity) {
    return response instanceof NamedResponse.Refused refused
            && refused.reason() == Reason.NOT_LEADING
        ? new NotLeading<>(() -> response, leader, identity)
        : new Done<>(() -> response, true, "", false, identity);
  }

  private NamedResponse read(URI url, NodeHttp.Answer answer) throws NodeException {
    try {
      return SessionJson.read(request, answer.body());
    } catch (IllegalArgumentException notUnderstood) {
      throw new NodeException(
          url, Problem.FAILED, "an answer without sense: " + notUnderstood.getMessage());
    }
  }
}
