import io.election.api.Election;
import io.election.api.Leadership;
import io.election.api.LeadershipLost;
import io.election.client.ElectionClient;
import java.util.List;

/**
 * One replica of a service that writes a report for each tenant. It is no member of the cluster.
 */
public final class Reports {

  private static final List<String> TENANTS = List.of("acme", "globex", "initech");
  private static final String CLUSTER =
      System.getenv()
          .getOrDefault(
              "ELECTION_URL", "http://127.0.0.1:7101,http://127.0.0.1:7102,http://127.0.0.1:7103");

  private Reports() {}

  public static void main(String... arguments) throws InterruptedException {
    ElectionClient client = ElectionClient.connect(CLUSTER).onTrouble(System.err::println).open();
    // Without this, the others would wait for the ttl after Ctrl-C, too.
    Runtime.getRuntime().addShutdownHook(new Thread(client::close));
    System.out.println("waiting for tenants");
    for (String tenant : TENANTS) {
      Election election = client.election("reports/" + tenant);
      election.runAsLeader(leadership -> report(tenant, leadership));
      election.subscribe(
          event -> {
            if (event instanceof LeadershipLost lost) {
              System.out.println("no more reports for " + tenant + ": " + lost.reason());
            }
          });
    }
    Thread.currentThread().join();
  }

  /**
   * Is interrupted before another replica may begin. A real one sends the token with each write.
   */
  private static void report(String tenant, Leadership leadership) throws InterruptedException {
    while (true) {
      System.out.println("report for " + tenant + " with token " + leadership.token());
      Thread.sleep(5_000);
    }
  }
}
