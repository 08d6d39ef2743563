import io.election.api.Leadership;
import io.election.member.ElectionNode;
import java.nio.file.Path;

/** One replica of a service without a framework. It is a member of its own cluster. */
@SuppressWarnings("DefaultPackage") // It runs as a single source file.
public final class Replica {

  private Replica() {}

  /** The arguments are this member's id, all members, and the data directory. */
  public static void main(String... arguments) throws InterruptedException {
    int id = Integer.parseInt(arguments[0]);
    ElectionNode node =
        ElectionNode.builder(id).members(arguments[1]).dataDirectory(Path.of(arguments[2])).start();
    // Without this, the other replica would wait for a timeout after a stop, too.
    Runtime.getRuntime().addShutdownHook(new Thread(node::close));
    node.election().runAsLeader(leadership -> work(id, "cleans up", leadership));
    node.elections()
        .election("billing")
        .runAsLeader(leadership -> work(id, "sends invoices", leadership));
    Thread.currentThread().join();
  }

  /** Is interrupted before the other replica may begin. A real job sends the token with each write. */
  private static void work(int id, String job, Leadership leadership) throws InterruptedException {
    while (true) {
      System.out.println("replica " + id + " " + job + " with token " + leadership.token());
      Thread.sleep(5_000);
    }
  }
}
