package io.election.cli.watch;

import io.election.cli.output.ClusterEvent;
import io.election.cli.watch.NodeNews.Connected;
import io.election.cli.watch.NodeNews.Disconnected;
import io.election.cli.watch.NodeNews.Told;
import io.election.client.NodeStatus;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Makes one story of what all nodes tell: one line a change, its cause before it or in it. That the
 * others follow a new leader goes without saying, and late news of what is over is not told. For
 * one thread.
 */
final class ClusterStory {

  /** The leadership that was told last. */
  private long leaderTerm;

  private int leaderId;

  /** Why that leadership is over; null while it goes on. */
  private @Nullable Loss end;

  /** That nobody leads was told. */
  private boolean vacant;

  private final Map<URI, Integer> nodeIds = new HashMap<>();
  private final Set<URI> silent = new HashSet<>();

  /** The nodes that know no leader. */
  private final Map<Integer, Loss> leaderless = new TreeMap<>();

  private final Set<Integer> toldLeaderless = new HashSet<>();

  /** Something is gone, and it is not told before its time is up. */
  private record Loss(String reason, long sinceNanos) {

    boolean isOverdue(long nowNanos) {
      return nowNanos - sinceNanos >= ClusterEvent.GRACE.toNanos();
    }
  }

  /**
   * How it begins.
   *
   * @param leader who leads as far as the nodes know; null if nobody
   */
  ClusterEvent begin(@Nullable NodeStatus leader) {
    if (leader == null || leader.leaderId() == null) {
      vacant = true;
      return ClusterEvent.bad("nobody leads");
    }
    leaderTerm = leader.term();
    leaderId = leader.leaderId();
    return leads("");
  }

  /**
   * How it goes on.
   *
   * @param news what was heard at about the same time: causes and effects come from different
   *     nodes, and in any order; may be empty
   * @param nowNanos the present time
   * @return what is new, causes first
   */
  List<ClusterEvent> hear(List<NodeNews> news, long nowNanos) {
    List<ClusterEvent> causes = new ArrayList<>();
    List<ClusterEvent> effects = new ArrayList<>();
    news.forEach(each -> noteEnd(each, nowNanos));
    long termBefore = leaderTerm;
    for (NodeNews each : news) {
      switch (each) {
        case Connected connected -> connected(connected, causes);
        case Disconnected disconnected -> causes.add(disconnected(disconnected));
        case Told told -> told(told, nowNanos, effects);
      }
    }
    if (leaderTerm > termBefore) {
      causes.add(leads(end == null ? "" : ": " + end.reason()));
      end = null;
      // It takes a moment until all have heard the new one.
      leaderless.replaceAll((node, loss) -> new Loss(loss.reason(), nowNanos));
    }
    causes.addAll(effects);
    causes.addAll(overdue(nowNanos));
    return causes;
  }

  private void connected(Connected connected, List<ClusterEvent> events) {
    nodeIds.put(connected.url(), connected.nodeId());
    if (silent.remove(connected.url())) {
      events.add(ClusterEvent.plain("node " + connected.nodeId() + " answers"));
    }
  }

  private ClusterEvent disconnected(Disconnected disconnected) {
    silent.add(disconnected.url());
    Integer nodeId = nodeIds.get(disconnected.url());
    if (nodeId != null) {
      leaderless.remove(nodeId);
      toldLeaderless.remove(nodeId);
    }
    String name = nodeId == null ? disconnected.url().toString() : "node " + nodeId;
    return ClusterEvent.bad(name + " does not answer: " + disconnected.reason());
  }

  private void told(Told told, long nowNanos, List<ClusterEvent> events) {
    Integer leader = told.event().leaderId();
    switch (told.event().name()) {
      // Behind a balancer, the stream may be of another node than the one that gave its id.
      case "leadership-acquired" -> follows(told, leader == null ? told.nodeId() : leader, events);
      case "leader-changed" -> {
        if (leader != null) {
          follows(told, leader, events);
        }
      }
      case "leader-lost" -> {
        if (told.event().term() >= leaderTerm) {
          leaderless.putIfAbsent(told.nodeId(), new Loss(reason(told), nowNanos));
        }
      }
      default -> {
        // It was noted before, or is of a later version.
      }
    }
  }

  /** Why the leadership that was told last is over, also if its successor was heard first. */
  private void noteEnd(NodeNews news, long nowNanos) {
    if (end == null && news instanceof Told told && told.event().term() == leaderTerm) {
      String died = "node " + leaderId + " died";
      if (told.event().name().equals("leadership-lost") && told.nodeId() == leaderId) {
        end = new Loss("node " + leaderId + " " + words(reason(told)), nowNanos);
      } else if (told.event().name().equals("leader-lost")
          && told.event().reason().startsWith(died)) {
        end = new Loss(died, nowNanos);
      }
    }
  }

  private void follows(Told told, int leader, List<ClusterEvent> events) {
    long term = told.event().term();
    if (term < leaderTerm) {
      return;
    }
    if (term > leaderTerm) {
      leaderTerm = term;
      leaderId = leader;
      vacant = false;
    } else if (leader != leaderId) {
      events.add(
          ClusterEvent.bad(
              String.format(
                  Locale.ROOT,
                  "two leaders in term %d: node %d says node %d, but node %d was told before",
                  leaderTerm,
                  told.nodeId(),
                  leader,
                  leaderId)));
    } else if (vacant) {
      vacant = false;
      end = null;
      events.add(leads(", again"));
    }
    leaderless.remove(told.nodeId());
    if (toldLeaderless.remove(told.nodeId()) && told.nodeId() != leader) {
      events.add(ClusterEvent.follows(told.nodeId(), leader, term));
    }
  }

  /** What nobody has made good in time. */
  private List<ClusterEvent> overdue(long nowNanos) {
    if (vacant) {
      return List.of();
    }
    if (end != null && end.isOverdue(nowNanos)) {
      return List.of(nobodyLeads(end.reason()));
    }
    List<ClusterEvent> events = new ArrayList<>();
    for (Map.Entry<Integer, Loss> each : leaderless.entrySet()) {
      if (each.getValue().isOverdue(nowNanos) && !toldLeaderless.contains(each.getKey())) {
        if (end != null || silent.stream().map(nodeIds::get).anyMatch(this::isLeader)) {
          return List.of(nobodyLeads(each.getValue().reason()));
        }
        toldLeaderless.add(each.getKey());
        events.add(
            ClusterEvent.bad(
                String.format(
                    Locale.ROOT,
                    "node %d has no leader: %s",
                    each.getKey(),
                    each.getValue().reason())));
      }
    }
    return events;
  }

  private boolean isLeader(@Nullable Integer nodeId) {
    return nodeId != null && nodeId == leaderId;
  }

  private ClusterEvent nobodyLeads(String reason) {
    vacant = true;
    return ClusterEvent.bad("nobody leads: " + reason);
  }

  private ClusterEvent leads(String cause) {
    return ClusterEvent.leads(leaderId, leaderTerm, cause);
  }

  /** Among the words of others, a node has a name. */
  private static String reason(Told told) {
    return told.event().reason().replace("this node", "node " + told.nodeId());
  }

  /** A reason of a later version stays a name. */
  private static String words(String reason) {
    return switch (reason) {
      case "HIGHER_TERM" -> "learned of a higher term";
      case "LOST_MAJORITY" -> "lost touch with the majority";
      case "TRANSFERRED" -> "handed over";
      case "RESIGNED" -> "resigned";
      case "STORE_FAILED" -> "cannot use its store";
      case "SUSPENDED" -> "was suspended";
      case "STOPPED" -> "was stopped";
      default -> "leads no more (" + reason + ")";
    };
  }
}
