package io.election.framework.admin;

import io.election.api.ElectionControl;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.Elections;
import io.election.api.Engine;
import io.election.api.HandOverResult;
import io.election.api.Leader;
import io.election.api.admin.AdminException;
import io.election.api.admin.AdminException.Kind;
import io.election.api.admin.Overview;
import io.election.api.internal.LeaseControl;
import io.election.api.internal.StoredTexts;
import io.election.api.lease.LeaseException;
import io.election.client.ClientInternals;
import io.election.client.LeasedElections;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads and moves the leaders of one start. It only asks a leader to step down, and never takes a
 * lease away.
 *
 * @param client is asked only for a named election, since a member opens it on demand
 * @param node decides the default election; null unless this replica is a member
 */
public record LeaderAdmin(
    String defaultName,
    Supplier<Engine> engine,
    Supplier<Elections> client,
    @Nullable OwnNode node) {

  /** Begins the overview's problem while the server fails. */
  public static final String UNREADABLE = "the leaders cannot be read: ";

  /** The member in this process. */
  public record OwnNode(ElectionControl control, ElectionMonitor monitor) {}

  private LeaseControl leases() {
    return ClientInternals.leaseControl(client.get());
  }

  /** Returns the name that transfers the default election to this replica. */
  public String replica() {
    return node == null ? leases().clientName() : String.valueOf(node.monitor().status().nodeId());
  }

  /** Returns whether this replica's client holds a name. */
  public boolean holds(String name) {
    return leases().leads(name);
  }

  /** Reads the holder of a name. */
  public Overview.Name read(String name) throws LeaseException {
    if (node != null && name.equals(defaultName)) {
      ElectionStatus status = node.monitor().status();
      return new Overview.Name(name, status.leader(), true, status.isLeader(), status.isLeader());
    }
    return describe(name, leases().holder(name), true);
  }

  /** See {@link io.election.api.admin.ElectionAdmin#handOverOf}. It sends nothing. */
  public Optional<String> handOver(String name) {
    if (node != null && name.equals(defaultName)) {
      return node.monitor().isDraining() ? Optional.of("") : Optional.empty();
    }
    return ClientInternals.lastPreferred(client.get(), name)
        .map(target -> target.equals(StoredTexts.RELEASED) ? "" : target)
        .or(() -> leases().drains(name) ? Optional.of("") : Optional.empty());
  }

  /** Describes a named election with this holder. */
  public Overview.Name describe(String name, Optional<Leader> holder, boolean isKnown) {
    boolean isBackend = client.get() instanceof LeasedElections;
    return new Overview.Name(
        name,
        holder.orElse(null),
        isKnown,
        isBackend,
        isBackend ? holder.isPresent() : leases().leads(name));
  }

  /** See {@link LeaseControl#heldKeys}. */
  public Overview.HeldKeys heldKeys(String lock) throws LeaseException {
    Overview.HeldKeys keys = leases().heldKeys(lock);
    for (Overview.HeldKey key : keys.oldest()) {
      // On etcd, only a read of one name shows whether its release is still wanted.
      if (ClientInternals.lastPreferred(client.get(), key.name()).isPresent()) {
        leases().holder(key.name());
      }
    }
    return keys;
  }

  /** See {@link LeaseControl#ownKeys}. */
  public Overview.HeldKeys ownKeys(String lock, LeaseException failure) {
    return leases().ownKeys(lock, failure);
  }

  /** See {@link LeaseControl#heldNames}. */
  public Overview.HeldKeys heldNames(Predicate<String> isWanted) {
    return leases().heldNames(isWanted);
  }

  /** See {@link LeaseControl#findLocksWithKeys}. Returns all locks with keys. */
  public Set<String> findLocksWithKeys() throws LeaseException {
    leases().findLocksWithKeys();
    return locksWithKeys();
  }

  /** Names the engine's server as the subject of a sentence. */
  public String server() {
    return switch (engine.get().name()) {
      case "jdbc" -> "the database";
      case "etcd" -> "etcd";
      case "kubernetes" -> "the API server";
      case "raft" -> "the cluster";
      default -> "the engine";
    };
  }

  /** See {@link LeaseControl#locksWithKeys}. */
  public Set<String> locksWithKeys() {
    return leases().locksWithKeys();
  }

  /**
   * See {@link io.election.api.admin.ElectionAdmin#transfer}.
   *
   * @param token of the only hold that may end; null for any
   */
  public void transfer(String name, String target, @Nullable Long token) {
    if (node != null && name.equals(defaultName)) {
      if (!target.matches("[0-9]{1,9}")) {
        throw new AdminException(Kind.INVALID, "the next leader is the id of a member, like 2");
      }
      requireHold(name, node.monitor().status().leader(), token);
      await(node.control().transfer(Integer.parseInt(target)));
    } else if (client.get() instanceof LeasedElections backend) {
      try {
        if (token == null) {
          backend.transfer(name, target);
        } else if (!backend.transfer(name, target, token)) {
          throw ended(name, token);
        }
      } catch (LeaseException failure) {
        throw unconfirmed(failure);
      }
    } else {
      throw refused(
          "a client of a cluster cannot choose the next leader; release the name on its holder, or use the command `election elections`");
    }
  }

  /**
   * See {@link io.election.api.admin.ElectionAdmin#release}.
   *
   * @param token of the only hold that may end; null for any
   */
  public void release(String name, @Nullable Long token) {
    if (node != null && name.equals(defaultName)) {
      requireHold(name, node.monitor().status().leader(), token);
      await(node.control().resign());
    } else if (token == null && leases().leads(name)) {
      leases().resign(name);
    } else if (token == null || !leases().resign(name, token)) {
      releaseOfOther(name, token);
    }
  }

  private void releaseOfOther(String name, @Nullable Long token) {
    try {
      Leader holder = leases().holder(name).orElse(null);
      requireHold(name, holder, token);
      if (holder == null) {
        throw refused("nobody leads " + name);
      }
      if (!(client.get() instanceof LeasedElections)) {
        throw refused(
            "on the engine raft only the holder can drain and release a name; ask "
                + (node == null ? "replica " : "node ")
                + holder.id());
      }
      transfer(name, StoredTexts.RELEASED, token);
      // This read lets handOver show the request.
      leases().holder(name);
    } catch (LeaseException failure) {
      throw unconfirmed(failure);
    }
  }

  private static void requireHold(String name, @Nullable Leader holder, @Nullable Long token) {
    if (token != null && (holder == null || holder.term() != token)) {
      throw ended(name, token);
    }
  }

  private static AdminException ended(String name, long token) {
    return refused(
        "the hold of " + name + " with the token " + token + " has ended, so nothing was changed");
  }

  private static void await(CompletionStage<HandOverResult> handOver) {
    switch (handOver.toCompletableFuture().join()) {
      case HandOverResult.HandedOver _ -> {}
      case HandOverResult.NotHandedOver(String reason) -> throw refused(reason);
      case HandOverResult.UnknownMember(int id) -> throw refused("node " + id + " is not a member");
      case HandOverResult.NotLeading _ -> throw refused("this node does not lead; ask the leader");
    }
  }

  private static AdminException refused(String reason) {
    return new AdminException(Kind.REFUSED, reason);
  }

  /** Words a failure of the server during a change. */
  public static AdminException unconfirmed(LeaseException failure) {
    AdminException worded =
        new AdminException(
            Kind.UNAVAILABLE,
            "the change is not confirmed, but may still take effect: " + failure.getMessage());
    worded.initCause(failure);
    return worded;
  }
}
