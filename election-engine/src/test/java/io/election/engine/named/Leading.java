package io.election.engine.named;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.api.named.Client;
import io.election.api.named.Hold;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.api.named.Operation;
import io.election.api.named.SessionEvent;
import io.election.api.named.Wish;
import io.election.engine.Mandate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A leader's named elections under a clock that only the test turns. */
final class Leading {

  static final long TTL = 3_000;
  static final UUID ALICE = new UUID(0, 1);
  static final UUID BOB = new UUID(0, 2);

  final List<NamedEffect> effects = new ArrayList<>();
  final Map<Long, NamedResponse> answers = new HashMap<>();
  private final NamedSettings settings;
  private NamedElections elections;
  private final Map<UUID, Long> incarnations = new HashMap<>();
  private final Map<UUID, Long> operations = new HashMap<>();
  long nowMillis;
  @Nullable Mandate mandate;
  private long exchange;

  Leading(NamedSettings.Limits limits, String... secrets) {
    List<byte[]> keys = Stream.of(secrets).map(secret -> secret.getBytes(UTF_8)).toList();
    settings = new NamedSettings(Duration.ofSeconds(5), 0.1, keys, limits);
    elections = new NamedElections(settings);
  }

  /** Leads in term 7 of a cluster in which nobody ever led a name. */
  static Leading first() {
    Leading leading = new Leading(NamedSettings.Limits.DEFAULT);
    leading.elected(7, 0);
    return leading;
  }

  /** It has its lease, and 5 s is on record as the longest of a client. */
  void elected(long term, long inheritedMillis) {
    mandate = new Mandate(42, term, nowMillis * 1_000_000, Long.MAX_VALUE, inheritedMillis, 5_000);
  }

  /** Another node leads from now on, and has no table. */
  void replaced(long term, long inheritedMillis) {
    elections = new NamedElections(settings);
    elected(term, inheritedMillis);
  }

  void after(long millis) {
    nowMillis += millis;
    while (elections.wakeUpAtNanos() <= nowMillis * 1_000_000) {
      step(new NamedInput.WakeUp());
    }
  }

  void step(NamedInput input) {
    List<NamedEffect> wanted = elections.step(nowMillis * 1_000_000, mandate, input);
    effects.addAll(wanted);
    for (NamedEffect effect : wanted) {
      if (effect instanceof NamedEffect.Answer answer) {
        answers.put(answer.exchange(), answer.response());
      }
    }
  }

  /**
   * It is about to hand over and writes the next part for its heir, if there is anything new.
   *
   * @return whether that was all
   */
  boolean write(boolean workHasStopped, List<String> parts) {
    effects.clear();
    step(new NamedInput.TableWanted(parts.isEmpty(), workHasStopped));
    for (NamedEffect effect : effects) {
      if (effect instanceof NamedEffect.TableWritten part) {
        parts.add(part.text());
        return part.last();
      }
    }
    return false;
  }

  int holdersOfEarlierSecrets() {
    return elections.holdersOfEarlierSecrets();
  }

  /** Its clients are those of this leader, and go on as they are. */
  void knows(Leading last) {
    incarnations.putAll(last.incarnations);
    operations.putAll(last.operations);
  }

  /** The answer; null if there is none yet. */
  @Nullable NamedResponse ask(String principal, NamedRequest request) {
    step(new NamedInput.Asked(++exchange, principal, request));
    return answers.get(exchange);
  }

  NamedResponse ask(NamedRequest request) {
    NamedResponse answer = ask("", request);
    if (answer == null) {
      throw new AssertionError("no answer to " + request);
    }
    return answer;
  }

  static NamedRequest.Attach attaching(UUID session, long number) {
    return new NamedRequest.Attach(session, number, TTL, new Client(session.toString(), ""));
  }

  void attach(UUID session) {
    NamedResponse.Attached attached =
        (NamedResponse.Attached) ask(attaching(session, nowMillis + 1));
    incarnations.put(session, attached.incarnation());
    operations.put(session, 1L);
  }

  NamedRequest.KeepAlive keeping(
      UUID session, long acknowledged, long waitMillis, Operation... said) {
    long first = operations.merge(session, (long) said.length, Long::sum) - said.length;
    return new NamedRequest.KeepAlive(
        session, incarnations.get(session), first, List.of(said), acknowledged, waitMillis);
  }

  /** What it hears of all that it was not acknowledged to have heard. */
  List<SessionEvent> say(UUID session, Operation... said) {
    return ((NamedResponse.KeptAlive) ask(keeping(session, 0, 0, said))).events();
  }

  static Operation want(long wish, String name) {
    return new Operation.Want(new Wish(wish, name, 0, 0));
  }

  static Hold granted(List<SessionEvent> events) {
    return ((SessionEvent.Granted) events.get(events.size() - 1)).hold();
  }

  NamedResponse.Election show(String name) {
    return (NamedResponse.Election) ask(new NamedRequest.Show(name));
  }

  /** Who leads this name; null if nobody is known to. */
  @Nullable String holder(String name) {
    Client holder = show(name).holder();
    return holder == null ? null : holder.name();
  }
}
