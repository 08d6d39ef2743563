package io.election.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.named.Client;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.client.named.Change;
import io.election.client.named.ClientSession;
import io.election.client.named.ClientSession.Sent;
import io.election.engine.Mandate;
import io.election.engine.named.NamedEffect;
import io.election.engine.named.NamedElections;
import io.election.engine.named.NamedInput;
import io.election.engine.named.NamedSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** N28: a default ttl outlasts the fail-over of a leader with {@code election run} beside it. */
class DefaultTtlTest {

  private static final String NAME = "billing";
  private static final UUID SESSION = new UUID(0, 1);
  private static final Client CLIENT = new Client("alice", "");
  private static final NamedSettings SETTINGS =
      new NamedSettings(Duration.ofSeconds(15), 0.05, List.of(), NamedSettings.Limits.DEFAULT);

  private final Map<Long, Sent> open = new HashMap<>();
  private final Map<Long, NamedResponse> answers = new HashMap<>();
  private final List<String> warnings = new ArrayList<>();
  private final List<String> table = new ArrayList<>();
  private NamedElections leader = new NamedElections(SETTINGS);
  private ClientSession client = new ClientSession(SESSION, CLIENT, 5_000);
  private long term = 7;
  private long sinceNanos;
  private long inheritedMillis;
  private long capMillis;
  private long workLeaseMillis;
  private long nowNanos;
  private long exchange;

  @ParameterizedTest
  @CsvSource({"5000, 0", "5000, 4000", "10000, 0", "10000, 4000"})
  void aHolderOutlastsTheCrashWhicheverStartedFirst(long ttlMillis, long firstWorkLeaseMillis) {
    workLeaseMillis = firstWorkLeaseMillis;
    hold(ttlMillis, 1);
    workLeaseMillis = 4_000;
    run(5_000);

    open.values().forEach(sent -> client.failed(sent, nowNanos));
    open.clear();
    nowNanos += 5_000_000_000L;
    assertThat(leftMillis()).as("its work continues").isGreaterThan(ttlMillis / 2);
    assertThat(client.leaseNanos()).as("the base of its margins").isEqualTo(ttlMillis * 1_000_000);
    elect();
    run(30_000);

    assertThat(client.takeChanges()).singleElement().isInstanceOf(Change.Acquired.class);
    assertThat(leftMillis()).as("no work runs beside the next leader").isBetween(1L, ttlMillis);
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"6000, 1", "5000, 1001"})
  void aChosenTtlAndALargeSessionGetOneWarningInstead(long ttlMillis, int names) {
    hold(ttlMillis, names);
    assertThat(warnings).isEmpty();
    workLeaseMillis = 4_000;
    run(5_000);

    assertThat(leftMillis()).isBetween(1L, ttlMillis);
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains(ttlMillis + " ms may lose", "12000 ms");
  }

  @Test
  void aScriptKeepsItsNameForTheLongestLeaseThatItWasTold() {
    NamedRequest call = new NamedRequest.Candidacy(NAME, "job", "x", 1, 5_000, "", null);
    assertThat(ask(call)).hasFieldOrPropertyWithValue("leaseMillis", 4_750L);
    workLeaseMillis = 4_000;
    assertThat(ask(call)).hasFieldOrPropertyWithValue("leaseMillis", 11_400L);
    assertThat(capMillis).as("N4").isEqualTo(12_000);
    workLeaseMillis = 0;
    ask(call);

    client.want(NAME, nowNanos);
    run(11_900);
    assertThat(client.isLeader(NAME, nowNanos)).isFalse();
    run(200);
    assertThat(client.isLeader(NAME, nowNanos)).isTrue();
  }

  @Test
  void theLongWaitOfAnOlderClientIsShortenedEvenAfterAHandOver() {
    workLeaseMillis = 4_000;
    var attached = (NamedResponse.Attached) ask(new NamedRequest.Attach(SESSION, 1, 5_000, CLIENT));
    step(new NamedInput.TableWanted(true, true));
    elect();
    step(new NamedInput.TableInherited(table));

    assertThat(
            ask(
                new NamedRequest.KeepAlive(
                    SESSION, attached.incarnation(), 1, List.of(), 0, 4_332)))
        .isNull();
    nowNanos += 750_000_000;
    step(new NamedInput.WakeUp());

    assertThat(answers.get(exchange)).isInstanceOf(NamedResponse.KeptAlive.class);
  }

  private void hold(long ttlMillis, int names) {
    client = new ClientSession(SESSION, CLIENT, ttlMillis);
    for (int i = 0; i < names; i++) {
      client.want(i == 0 ? NAME : NAME + i, nowNanos);
    }
    run(1_000);
  }

  private long leftMillis() {
    return (client.leaseEndNanos(NAME) - nowNanos) / 1_000_000;
  }

  private void elect() {
    leader = new NamedElections(SETTINGS);
    term++;
    sinceNanos = nowNanos;
    inheritedMillis = capMillis;
    workLeaseMillis = 0;
  }

  private void run(long millis) {
    for (long end = nowNanos + millis * 1_000_000; nowNanos < end; nowNanos += 10_000_000) {
      step(new NamedInput.WakeUp());
      Sent sent = client.next(nowNanos);
      if (sent != null) {
        open.put(exchange + 1, sent);
        ask(sent.request());
      }
    }
  }

  private NamedResponse ask(NamedRequest request) {
    step(new NamedInput.Asked(++exchange, "", request));
    step(new NamedInput.WakeUp());
    return answers.get(exchange);
  }

  private void step(NamedInput input) {
    Mandate mandate =
        new Mandate(
            42, term, sinceNanos, Long.MAX_VALUE, inheritedMillis, capMillis, workLeaseMillis);
    for (NamedEffect effect : leader.step(nowNanos, mandate, input)) {
      if (effect instanceof NamedEffect.Answer answer) {
        answers.put(answer.exchange(), answer.response());
        Sent sent = open.remove(answer.exchange());
        if (sent != null) {
          client.answered(sent, answer.response(), nowNanos);
        }
      } else if (effect instanceof NamedEffect.LeaseCapWanted cap) {
        capMillis = cap.millis();
      } else if (effect instanceof NamedEffect.Warning warning) {
        warnings.add(warning.text());
      } else if (effect instanceof NamedEffect.TableWritten part) {
        table.add(part.text());
      }
    }
  }
}
