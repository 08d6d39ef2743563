package io.election.simulator;

import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.client.finder.ExpectedCluster;
import io.election.client.finder.FirstAttach;
import io.election.client.finder.LeaderFinder;
import io.election.client.finder.LeaderSearch;
import io.election.client.finder.LeaderSearch.Attempt;
import io.election.client.named.Polls;
import io.election.simulator.ClientRoutes.Reply;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Drives the {@link LeaderFinder} of a real client in simulated time. */
final class FinderLine implements ClientLine {

  private final ClientRoutes routes;
  private final Agenda agenda;
  private final SimulatedClock clock;
  private final long patienceNanos;
  private final LeaderFinder finder;
  private final ExpectedCluster expected;
  private final List<Request> requests = new ArrayList<>();
  private long wakeUps;
  private int open;

  FinderLine(ClientRoutes routes, Agenda agenda, SimulatedClock clock, Duration ttl) {
    Duration patience = LeaderFinder.patienceFor(ttl);
    this.routes = routes;
    this.agenda = agenda;
    this.clock = clock;
    this.patienceNanos = patience.toNanos();
    this.finder = new LeaderFinder(routes.given, patience);
    this.expected =
        routes.kind == ClientRoutes.Kind.MEMBER
            ? ExpectedCluster.ofMember(
                SimulatedNode.CLUSTER_ID, () -> ClientRoutes.identityOf(routes.home))
            : ExpectedCluster.at(routes.given, null);
  }

  private static final class Request {
    private final NamedRequest request;
    private final LeaderSearch search;
    private final Consumer<@Nullable NamedResponse> asker;
    private @Nullable NamedResponse lastAnswer;

    private Request(
        NamedRequest request, LeaderSearch search, Consumer<@Nullable NamedResponse> asker) {
      this.request = request;
      this.search = search;
      this.asker = asker;
    }
  }

  @Override
  public void ask(NamedRequest request, Consumer<@Nullable NamedResponse> asker) {
    LeaderSearch search =
        request instanceof NamedRequest.Attach
            ? finder.searchToAttach(expected, clock.read())
            : finder.search(Polls.waitNanos(request), clock.read());
    requests.add(new Request(request, search, asker));
    turn();
  }

  private void turn() {
    long now = clock.read();
    long next = Long.MAX_VALUE;
    for (Request request : List.copyOf(requests)) {
      if (request.search instanceof FirstAttach first
          && first.countIfDue(now)
          && !requests.contains(request)) {
        continue;
      }
      Attempt attempt;
      while ((attempt = request.search.next(now)) != null) {
        send(request, attempt);
      }
      if (request.search.isOver(now)) {
        end(request);
      } else {
        next = Math.min(next, request.search.wakeUpAtNanos(now));
      }
    }
    long number = ++wakeUps;
    if (next != Long.MAX_VALUE) {
      agenda.after(
          Math.max(1, clock.untilItShows(next)),
          () -> {
            if (number == wakeUps) {
              turn();
            }
          });
    }
  }

  private void send(Request request, Attempt attempt) {
    routes.noteOpen(++open);
    routes.ask(
        attempt.url(),
        Polls.copy(request.request, attempt.waitNanos()),
        clock.untilItShows(clock.read() + attempt.patience().toNanos() + attempt.waitNanos()),
        finder.mayBeBalancer(attempt.url()),
        expected.identity(),
        reply -> {
          open--;
          if (requests.contains(request)) {
            hear(request, attempt, reply, clock.read());
            turn();
          }
        });
  }

  private void hear(Request request, Attempt attempt, Reply reply, long now) {
    Runnable report =
        () -> {
          if (requests.contains(request)) {
            take(request, attempt, reply, now);
            readMembers(reply.membersVersion());
          }
        };
    if (request.search instanceof FirstAttach first && reply.response() != null) {
      first.heard(attempt, reply.identity(), now, report);
    } else {
      report.run();
    }
  }

  private void take(Request request, Attempt attempt, Reply reply, long now) {
    boolean isServed = !(reply.response() instanceof NamedResponse.Refused);
    if (reply.response() == null || !expected.admits(reply.identity(), isServed)) {
      request.search.failed(attempt, now);
      return;
    }
    request.lastAnswer = reply.response();
    if (reply.isNotLeading()) {
      request.search.doesNotLead(attempt, reply.leader(), now);
    } else {
      request.search.answered(attempt, now);
      end(request);
    }
  }

  private void readMembers(String version) {
    URI source = finder.takeListSource(version);
    if (source != null && routes.kind != ClientRoutes.Kind.MEMBER) {
      routes.noteOpen(++open);
      routes.askForMembers(
          source,
          patienceNanos,
          expected.identity(),
          members -> {
            open--;
            finder.learn(members);
            if (!members.isEmpty()) {
              finder.learnedVersion(version);
            }
          });
    }
  }

  private void end(Request request) {
    requests.remove(request);
    agenda.after(0, () -> request.asker.accept(request.lastAnswer));
  }
}
