package io.election.cli.status;

import io.election.client.NodeAccess;
import io.election.client.NodeClient;
import io.election.client.NodeException.Problem;
import io.election.client.NodeReply;
import io.election.client.NodeReply.Answered;
import io.election.client.NodeReply.Unanswered;
import io.election.client.NodeStatus;
import io.election.client.Survey;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Asks the members on the loopback interface that the default nodes list. The user has not named
 * them, so they get no login, and a silent one delays the command only briefly.
 */
final class FurtherMembers {

  static final Duration TIMEOUT = Duration.ofMillis(500);

  private static final int MOST_MEMBERS = 32;

  /** Other names would need a look-up, which can be slow. */
  private static final Pattern LOOPBACK =
      Pattern.compile("(?i)localhost|127(\\.(25[0-5]|2[0-4]\\d|1?\\d?\\d)){3}|\\[::1]");

  private record Listed(int id, @Nullable String clusterId, URI url) {}

  private FurtherMembers() {}

  /** Returns their replies, without those of members that need a login, and of other nodes. */
  static List<NodeReply> ask(Survey first, Duration timeout) {
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    try {
      List<CompletableFuture<Optional<NodeReply>>> asked =
          listedIn(first).stream()
              .map(member -> CompletableFuture.supplyAsync(() -> ask(member, timeout), threads))
              .toList();
      return asked.stream().flatMap(reply -> reply.join().stream()).toList();
    } finally {
      threads.shutdownNow();
    }
  }

  private static Optional<NodeReply> ask(Listed member, Duration timeout) {
    return Optional.of(new NodeClient(member.url(), NodeAccess.ANONYMOUS, timeout).ask())
        .filter(reply -> describes(reply, member));
  }

  static boolean isLoopback(String host) {
    return LOOPBACK.matcher(host).matches();
  }

  private static boolean describes(NodeReply reply, Listed member) {
    return switch (reply) {
      case Answered answered ->
          answered.status().nodeId() == member.id()
              && Objects.equals(answered.status().clusterId(), member.clusterId());
      case Unanswered unanswered -> unanswered.failure().problem() != Problem.LOGIN_REFUSED;
    };
  }

  private static List<Listed> listedIn(Survey first) {
    Map<Integer, Listed> byId = new LinkedHashMap<>();
    for (NodeReply reply : first.replies()) {
      if (reply instanceof Answered node) {
        for (NodeStatus.Member member : node.status().members()) {
          Survey.urlOfMember(Objects.toString(member.address(), ""), node.url())
              .filter(url -> isLoopback(url.getHost()))
              .map(url -> new Listed(member.id(), node.status().clusterId(), url))
              .ifPresent(listed -> byId.putIfAbsent(listed.id(), listed));
        }
      }
    }
    first.replies().forEach(reply -> StatusTable.idOf(reply, first).ifPresent(byId::remove));
    return byId.values().stream().limit(MOST_MEMBERS).toList();
  }
}
