package io.election.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.contracts.NamedFollowerContract;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The followers among the clients of a cluster. */
class ClientFollowersTest extends NamedFollowerContract {
  private final ClusterInMemory cluster = new ClusterInMemory();
  private final AtomicInteger lists = new AtomicInteger();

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
                        : ask(request),
                Optional::empty)
            .name(id)
            .address(address)
            .ttl(Duration.ofSeconds(1))
            .open();
    return new Replica(id, address, client, isCut::set, client::close);
  }

  /** Other names lie between the watched ones, and a prefix may end inside a surrogate pair. */
  @Test
  void watcherReadsManyNamesInFewRequests() throws Exception {
    List<String> names = new ArrayList<>(List.of("a", "z\uD83D\uDE00", "z\uD83D\uDE01"));
    IntStream.range(0, 200).forEach(number -> names.add("tenants/" + number));
    Replica holder = rival();
    names.forEach(name -> holder.elections().election(name + "/unwatched"));
    List<String> held = names.stream().filter(name -> !name.endsWith("7")).toList();
    held.forEach(holder.elections()::election);
    Replica follower = follower();

    await(
        "it knows all holders",
        () ->
            names.stream()
                .filter(name -> follower.elections().watch(name).leader().isPresent())
                .toList()
                .equals(held));
    assertThat(lists).hasValueBetween(1, names.size() - 1);
  }

  @Test
  void clientThatNeitherAsksNorSubscribesReadsNothing() throws Exception {
    Election election = follower().elections().election("billing");
    Replica rival = rival();
    election.whenLeader().toCompletableFuture().get();
    Election other = rival.elections().election("billing");

    await(
        "the rival leads",
        () -> {
          election.yieldLeadership();
          return other.isLeader();
        });
    stop(rival);
    await("the first leads again", election::isLeader);

    assertThat(lists).hasValue(0);
  }

  private CompletableFuture<NamedResponse> ask(NamedRequest request) {
    if (request instanceof NamedRequest.Browse || request instanceof NamedRequest.Show) {
      lists.incrementAndGet();
    }
    return cluster.ask(request);
  }

  @AfterEach
  @Override
  public void stopReplicas() {
    super.stopReplicas();
    cluster.close();
  }
}
