package io.election.framework.internal.modes;

import io.election.member.keys.KeySource;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import java.util.Optional;

/** The ways in which an application takes part in elections. */
public enum Mode {
  /** The engine that {@code election.engine} names decides. */
  BACKEND,
  /** No key chooses a mode, and the application's database decides. */
  DATABASE,
  /** The cluster at {@code election.client.urls} decides. */
  CLIENT,
  /** The replicas are the members of a cluster. */
  MEMBER;

  /**
   * Chooses the mode. {@code node.id} alone does not outweigh a data source, since applications use
   * that key and {@code NODE_ID} for purposes of their own.
   *
   * @throws StartRefusedException if the keys contradict each other, or nothing can decide
   */
  public static Mode choose(KeySource keys, Settings settings, boolean hasDataSource) {
    boolean hasUrls = settings.text("election.client.urls").isPresent();
    Optional<String> engine = settings.otherEngine();
    if (engine.isPresent()) {
      if (hasUrls) {
        throw ClientKeys.engineBesideUrls(engine.get());
      }
      return BACKEND;
    }
    boolean hasId = settings.text("node.id").isPresent();
    boolean hasMembers = !settings.members().isEmpty() || !settings.join().isEmpty();
    if (hasUrls) {
      return hasId && hasMembers ? MEMBER : CLIENT;
    }
    String written = keys.value("election.engine");
    if (hasMembers || (written != null && !written.isBlank())) {
      return MEMBER;
    }
    if (settings.text("election.etcd.endpoints").isPresent()) {
      throw new StartRefusedException(
          "election.etcd.endpoints is set, but election.engine is not; write election.engine=etcd");
    }
    if (hasDataSource) {
      return DATABASE;
    }
    throw new StartRefusedException(
        "nothing decides which replica leads; give the application a DataSource, or set election.engine (etcd, kubernetes), election.client.urls (a cluster), or node.id and election.members.ID (the replicas are the cluster)");
  }

  /** Returns whether the keys choose a cluster, although a test may not follow them. */
  public static boolean namesRaft(KeySource keys, Settings settings) {
    try {
      Mode mode = choose(keys, settings, true);
      return mode == CLIENT || mode == MEMBER;
    } catch (RuntimeException unreadable) {
      // Only production has the variables of these keys.
      return false;
    }
  }
}
