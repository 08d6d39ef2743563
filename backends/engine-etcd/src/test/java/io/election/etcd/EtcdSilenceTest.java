package io.election.etcd;

import static io.election.fixtures.Awaiting.await;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.etcd.EtcdHosts.Place;
import io.election.fixtures.LogLines;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rule K21 in virtual time: when another etcd takes the place of a silent one. */
class EtcdSilenceTest {

  private static final URI MEMBER = URI.create("http://etcd.invalid:2379");
  private static final Place KNOWN = new Place(MEMBER, InetAddress.ofLiteral("192.0.2.1"));
  private static final Place OTHER = new Place(MEMBER, InetAddress.ofLiteral("192.0.2.2"));

  private long seconds;
  private EtcdHosts hosts = withTtl(5);

  @Test
  void anEtcdThatWasCreatedAnewIsTakenAtOnceWithAWarning() {
    try (LogLines log = LogLines.open()) {
      assertThat(secondsUntilAdopted()).isZero();

      await(
          "the warning has both addresses",
          () ->
              Stream.of("192.0.2.1", "192.0.2.2", "created anew")
                  .allMatch(log.told().toString()::contains));
    }
  }

  @Test
  void anEtcdThatRanBesideTheKnownOneWaitsForAMinute() {
    assertThat(hosts.adopts(OTHER, KNOWN)).isFalse();
    seconds += 3_600;

    assertThat(secondsUntilAdopted()).isEqualTo(60);
  }

  @Test
  void theWaitLastsAtLeastFiveTtls() {
    hosts = withTtl(30);
    assertThat(hosts.adopts(OTHER, KNOWN)).isFalse();

    assertThat(secondsUntilAdopted()).isEqualTo(150);
  }

  @Test
  void eachAnswerOfTheKnownEtcdRestartsTheWait() {
    assertThat(hosts.adopts(OTHER, KNOWN)).isFalse();
    refuseFor(50);
    assertThat(hosts.adopts(OTHER, KNOWN)).isFalse();
    refuseFor(50);
    hosts.heard();

    assertThat(secondsUntilAdopted()).isEqualTo(60);
  }

  @Test
  void aTimeWithoutQuestionsIsNoSilence() {
    assertThat(hosts.adopts(OTHER, KNOWN)).isFalse();
    refuseFor(5);
    seconds += 3_600;

    assertThat(secondsUntilAdopted()).isEqualTo(60);
  }

  private void refuseFor(int duration) {
    for (long end = seconds + duration; seconds < end; seconds++) {
      assertThat(hosts.adopts(OTHER, null)).isFalse();
    }
  }

  private long secondsUntilAdopted() {
    long start = seconds;
    while (!hosts.adopts(OTHER, null) && seconds - start < 1_000) {
      seconds++;
    }
    return seconds - start;
  }

  private EtcdHosts withTtl(int ttlSeconds) {
    Duration ttl = Duration.ofSeconds(ttlSeconds);
    EtcdHosts created =
        new EtcdHosts(
            List.of(MEMBER),
            _ -> new InetAddress[0],
            ttl,
            new EtcdSilence(ttl, () -> SECONDS.toNanos(seconds)));
    created.served(KNOWN);
    return created;
  }
}
