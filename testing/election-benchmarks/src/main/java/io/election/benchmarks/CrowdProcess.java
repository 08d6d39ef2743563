package io.election.benchmarks;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.client.ElectionClient;
import io.election.client.NodeAccess;
import io.election.engines.CandidateProcess;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * A process with many real clients, each of which wants its own name. They join one after the
 * other, unless the system property {@link #TOGETHER} is set. The process prints how many of them
 * lead, twenty times a second.
 */
final class CrowdProcess {

  static final String USER = "crowd";
  static final String PASSWORD = "benchmark";
  static final String TOGETHER = "crowd.together";
  static final Duration TTL = Duration.ofSeconds(5);

  private static final Logger LOG = Logger.getLogger("io.election");

  private CrowdProcess() {}

  /**
   * Takes the engine, the number of clients, the URLs of the server, and the file of its
   * certificate authority. Without that file, the clients of a cluster log in with a password.
   */
  public static void main(String... arguments) throws Exception {
    LOG.setLevel(Level.SEVERE);
    List<Election> elections = new CopyOnWriteArrayList<>();
    new Thread(() -> report(elections)).start();
    for (int client = 0; client < Integer.parseInt(arguments[1]); client++) {
      String name = "client-" + client;
      Election election = open(name, arguments[0], arguments[2], arguments[3]).election(name);
      elections.add(election);
      if (!Boolean.getBoolean(TOGETHER)) {
        election.awaitLeadership(Duration.ofSeconds(1));
      }
    }
  }

  private static Elections open(String name, String engine, String urls, String authority)
      throws SQLException {
    if (!engine.equals("raft")) {
      List<Integer> ports = Stream.of(urls.split(",")).map(URI::create).map(URI::getPort).toList();
      return CandidateProcess.on(engine, ports).name(name).ttl(TTL).open();
    }
    // Each client has its own TLS context, so none resumes the TLS session of another.
    NodeAccess access =
        authority.isEmpty()
            ? NodeAccess.ANONYMOUS.withPassword(USER, PASSWORD)
            : NodeAccess.ANONYMOUS.withCertificateFiles(Path.of(authority), null, null);
    return ElectionClient.connect(urls).access(access).name(name).ttl(TTL).open();
  }

  private static void report(List<Election> elections) {
    try {
      while (true) {
        System.out.println(elections.stream().filter(Election::isLeader).count());
        Thread.sleep(50);
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }
}
