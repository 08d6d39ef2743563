package io.election.simulator;

import io.election.api.named.Client;
import io.election.api.named.Hold;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedRequest.Browse;
import io.election.api.named.NamedResponse;
import io.election.client.named.ClientSession;
import io.election.client.named.ClientSession.Sent;
import io.election.client.participation.Leases;
import io.election.client.partition.HolderList;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A worker's session with a simulated cluster. */
final class ClusterLink implements WorkerLink {

  private final SimulatedWorker worker;
  private final SimulatedCluster cluster;
  private final SplittableRandom random;
  private final UUID id;
  private final ClientSession session;

  ClusterLink(SimulatedWorker worker, SimulatedCluster cluster, SplittableRandom random) {
    this.worker = worker;
    this.cluster = cluster;
    this.random = random;
    this.id = new UUID(random.nextLong(), random.nextLong());
    this.session = new ClientSession(id, new Client(worker.name, ""), worker.ttlNanos / 1_000_000);
  }

  @Override
  public Leases session() {
    return session;
  }

  @Override
  public long heldToken(String name) {
    Hold hold = session.hold(name, worker.now());
    return hold == null ? 0 : hold.token();
  }

  @Override
  public long exchange() {
    for (Sent next = session.next(worker.now()); next != null; next = session.next(worker.now())) {
      Sent sent = next;
      ask(
          sent.request(),
          answer -> {
            if (answer == null) {
              session.failed(sent, worker.now());
            } else {
              session.answered(sent, answer, worker.now());
            }
          });
    }
    return session.wakeUpAtNanos();
  }

  private void ask(NamedRequest request, Consumer<@Nullable NamedResponse> asker) {
    worker.call(
        reply ->
            cluster
                .leader()
                .orElseGet(() -> cluster.node(1 + random.nextInt(cluster.nodes().size())))
                .ask(request, reply),
        asker);
  }

  @Override
  public void list(String prefix, Consumer<@Nullable HolderList> asker) {
    read(HolderList.firstPage(prefix), new ArrayList<>(), asker);
  }

  private void read(
      Browse request, List<NamedResponse.Elections> pages, Consumer<@Nullable HolderList> asker) {
    ask(
        request,
        answer -> {
          if (answer instanceof NamedResponse.Elections page) {
            pages.add(page);
            HolderList.nextPage(request, page)
                .ifPresentOrElse(
                    next -> read(next, pages, asker),
                    () -> asker.accept(HolderList.of(pages, Instant.EPOCH)));
          } else {
            asker.accept(null);
          }
        });
  }

  @Override
  public boolean end() {
    ask(new NamedRequest.Detach(id), answer -> {});
    return true;
  }
}
