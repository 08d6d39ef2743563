package io.election.etcd;

import io.election.etcd.EtcdHosts.Place;
import io.grpc.Status;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tells a wrong answer of DNS from an etcd that was created anew (rule K21). Both lack the known
 * identity, but only in the first case does the known etcd still run. Serves one connection, and is
 * safe for use by any thread.
 */
final class EtcdWitnesses {

  private final List<URI> members;
  private final EtcdHosts hosts;
  private final Function<Place, EtcdMember> connect;

  // Guarded by this.
  private final List<EtcdMember> open = new ArrayList<>();
  private boolean isClosed;

  /**
   * @param connect opens a connection that becomes ready only if it shows the known identity
   */
  EtcdWitnesses(List<URI> members, EtcdHosts hosts, Function<Place, EtcdMember> connect) {
    this.members = members;
    this.hosts = hosts;
    this.connect = connect;
  }

  /**
   * Fails if the last good address or another listed member shows the known identity, or if {@link
   * EtcdSilence} still waits for that.
   */
  synchronized CompletableFuture<Void> refuseIfKnownEtcdRuns(Place reached) {
    if (isClosed) {
      return CompletableFuture.failedFuture(Status.CANCELLED.asRuntimeException());
    }
    CompletableFuture<Place> found = new CompletableFuture<>();
    List<CompletableFuture<?>> answers = new ArrayList<>();
    for (Place place : placesBesides(reached)) {
      EtcdMember witness = connect.apply(place);
      open.add(witness);
      answers.add(witness.ready().thenRun(() -> found.complete(place)));
    }
    CompletableFuture<?> all =
        CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
            .exceptionally(_ -> null);
    return CompletableFuture.anyOf(found, all)
        .thenRun(() -> decide(reached, found.isDone() ? found.join() : null));
  }

  private synchronized void decide(Place reached, @Nullable Place known) {
    // A witness that was closed early has denied nothing.
    if (isClosed) {
      throw Status.CANCELLED.asRuntimeException();
    }
    close();
    if (!hosts.adopts(reached, known)) {
      throw EtcdFailure.ofOtherEtcd();
    }
  }

  private List<Place> placesBesides(Place reached) {
    List<Place> places = new ArrayList<>();
    hosts.lastGood().filter(last -> !last.equals(reached)).ifPresent(places::add);
    members.stream()
        .filter(member -> !member.equals(reached.member()))
        .forEach(member -> places.add(new Place(member, null)));
    return places;
  }

  /** Ends all connections. */
  synchronized void close() {
    isClosed = true;
    open.forEach(EtcdMember::close);
  }
}
