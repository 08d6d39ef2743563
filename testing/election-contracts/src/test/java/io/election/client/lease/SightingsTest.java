package io.election.client.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.contracts.lease.RecordsInMemory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A client's memory of names is bounded (rule G14). */
class SightingsTest {
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final Owner ADA = new Owner("ada", "", "1");

  private final AtomicLong clock = new AtomicLong();
  private final RecordsInMemory records = new RecordsInMemory();
  private final RecordBackend backend = new RecordBackend(records, clock::get);
  private final List<String> names = IntStream.range(0, 10_000).mapToObj(n -> "job/" + n).toList();

  @Test
  void namesThatWereLeftAreForgottenButNotTheirTokens() throws LeaseException {
    long token = 0;
    for (String name : names) {
      List<Grant> grants = backend.acquire(List.of(name), ADA, TTL);
      token = grants.get(0).token();
      backend.release(grants);
    }
    assertThat(backend.rememberedNames()).isEqualTo(4096);

    records.delete("job/9999");
    assertThat(backend.acquire(List.of("job/9999"), ADA, TTL).get(0).token()).isGreaterThan(token);
  }

  @Test
  void namesAreRememberedWhileTheyAreWanted() throws LeaseException {
    new RecordBackend(records, clock::get).acquire(names, new Owner("bob", "", "2"), TTL);
    assertThat(backend.acquire(names, ADA, TTL)).isEmpty();
    clock.addAndGet(TTL.toNanos());
    assertThat(backend.acquire(names, ADA, TTL)).hasSameSizeAs(names);

    clock.addAndGet(Duration.ofMinutes(1).toNanos());
    backend.observe("other");

    assertThat(backend.rememberedNames()).isEqualTo(4096);
  }
}
