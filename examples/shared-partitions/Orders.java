import io.election.api.Ownership;
import io.election.api.Partitions;
import io.election.client.ElectionClient;

/** One worker of a service that reads a queue of orders with 12 partitions. */
@SuppressWarnings("DefaultPackage") // It runs as a single source file.
public final class Orders {

  private static final String CLUSTER =
      System.getenv()
          .getOrDefault(
              "ELECTION_URL", "http://127.0.0.1:7101,http://127.0.0.1:7102,http://127.0.0.1:7103");

  private Orders() {}

  /** Takes the name of the worker. */
  public static void main(String... arguments) throws InterruptedException {
    if (arguments.length != 1) {
      System.err.println("give the name of this worker, like: Orders.java d");
      System.exit(2);
    }
    String worker = arguments[0];
    ElectionClient client = ElectionClient.connect(CLUSTER).name(worker).open();
    // Without this, the others would wait for the ttl after Ctrl-C.
    Runtime.getRuntime().addShutdownHook(new Thread(client::close));

    Partitions orders = client.partitions("orders", 12);
    orders.run((partition, ownership) -> read(worker, partition, ownership));
    Thread.currentThread().join();
  }

  /** A real worker sends the token with each write. */
  private static void read(String worker, int partition, Ownership ownership)
      throws InterruptedException {
    System.out.println(worker + " reads partition " + partition + ", token " + ownership.token());
    try {
      Thread.sleep(Long.MAX_VALUE);
    } finally {
      String end = ownership.isLost() ? " has lost" : " writes a checkpoint for";
      System.out.println(worker + end + " partition " + partition);
    }
  }
}
