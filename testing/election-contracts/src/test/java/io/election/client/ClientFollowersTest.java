package io.election.client;

import io.election.contracts.NamedFollowerContract;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;

/** The followers among the clients of a cluster. */
class ClientFollowersTest extends NamedFollowerContract {
  private final ClusterInMemory cluster = new ClusterInMemory();

  @Override
  protected Replica start(int number) {
    AtomicBoolean isCut = new AtomicBoolean();
    String id = "client-" + number;
    String address = "10.0.0." + number + ":8080";
    ElectionClient client =
        ElectionClient.beside(
                request ->
                    isCut.get()
                        ? CompletableFuture.failedFuture(new IOException("the link is cut"))
                        : cluster.ask(request),
                Optional::empty)
            .name(id)
            .address(address)
            .ttl(Duration.ofSeconds(1))
            .open();
    return new Replica(id, address, client, isCut::set, client::close);
  }

  @AfterEach
  @Override
  public void stopReplicas() {
    super.stopReplicas();
    cluster.close();
  }
}
