package io.election.benchmarks;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.agroal.api.AgroalDataSource;
import io.election.client.ElectionClient;
import io.election.client.LeasedElections;
import io.election.engines.CandidateProcess;
import io.election.engines.Server;
import io.election.fixtures.servers.EtcdServers;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;

/** The servers and two replicas of a contender in {@link LocksBenchmark}. Its calls wait. */
record LockContender(LockReplica ada, LockReplica bob, Runnable stopServers)
    implements AutoCloseable {

  static final String ALL = "raft,etcd,jdbc,kubernetes,curator,advisory";

  private static final Duration WAIT = Duration.ofSeconds(60);

  static LockContender start(String contender) throws Exception {
    if (contender.equals("curator")) {
      ZooKeeperServers servers = new ZooKeeperServers();
      return new LockContender(curator(servers), curator(servers), servers::close);
    }
    Server server = Server.of(contender.equals("advisory") ? "jdbc" : contender);
    if (server instanceof Server.Database database) {
      database.primary().restartWithSyncs();
      if (contender.equals("advisory")) {
        String url = database.primary().url("postgres");
        return new LockContender(advisory(url), advisory(url), server::close);
      }
    }
    return new LockContender(
        election(contender, "ada", server), election(contender, "bob", server), server::close);
  }

  private static LockReplica election(String engine, String replica, Server server)
      throws SQLException {
    if (engine.equals("raft")) {
      ElectionClient client =
          ElectionClient.connect(EtcdServers.addresses(server.ports())).name(replica).open();
      return new LockReplica(
          (name, task) -> client.runExclusively(name, WAIT, task), client::close);
    }
    LeasedElections elections = CandidateProcess.on(engine, server.ports()).name(replica).open();
    return new LockReplica(
        (name, task) -> elections.runExclusively(name, WAIT, task), elections::close);
  }

  private static LockReplica curator(ZooKeeperServers servers) throws InterruptedException {
    CuratorFramework client =
        CuratorFrameworkFactory.newClient(servers.addresses(), new RetryOneTime(1000));
    client.start();
    Callers.require(client.blockUntilConnected(60, SECONDS), "ZooKeeper has not started");
    // Curator's documentation asks for one mutex for each path.
    Map<String, InterProcessMutex> mutexes = new ConcurrentHashMap<>();
    return new LockReplica(
        (name, task) ->
            runIn(
                mutexes.computeIfAbsent("/" + name, path -> new InterProcessMutex(client, path)),
                task),
        client::close);
  }

  private static boolean runIn(InterProcessMutex mutex, Runnable task) {
    try {
      if (!mutex.acquire(WAIT.toSeconds(), SECONDS)) {
        return false;
      }
      task.run();
      mutex.release();
      return true;
    } catch (Exception failure) {
      throw new IllegalStateException(failure);
    }
  }

  private static LockReplica advisory(String url) throws SQLException {
    AgroalDataSource pool = CandidateProcess.pool(url);
    return new LockReplica(
        (name, task) -> {
          try (Connection connection = pool.getConnection()) {
            execute(connection, "SELECT pg_advisory_lock(hashtext(?))", name);
            task.run();
            execute(connection, "SELECT pg_advisory_unlock(hashtext(?))", name);
            return true;
          } catch (SQLException failure) {
            throw new IllegalStateException(failure);
          }
        },
        pool::close);
  }

  static void execute(Connection connection, String sql, String name) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setString(1, name);
      statement.execute();
    }
  }

  /** The threads with even numbers belong to one replica, and the others to the second. */
  LockReplica replicaOf(int thread) {
    return thread % 2 == 0 ? ada : bob;
  }

  @Override
  public void close() {
    ada.close();
    bob.close();
    stopServers.run();
  }
}
