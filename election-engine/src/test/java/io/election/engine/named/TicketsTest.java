package io.election.engine.named;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.named.Client;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TicketsTest {

  @Test
  void aLeaderSignsWithANewSecretAtOnceAndStillAcceptsItsOldTickets() {
    Session holder =
        new Session(new Session.Key.OfClient(new UUID(1, 2)), "", new Client("a", ""), 1, 1, 0);
    byte[] next = "new".getBytes(UTF_8);
    List<byte[]> secrets = new ArrayList<>(List.of("old".getBytes(UTF_8)));
    Tickets leader = new Tickets(() -> List.copyOf(secrets), 42);
    Tickets restarted = new Tickets(() -> List.of(next), 42);

    NamedElection billing = new NamedElection("billing");
    billing.token = 7;

    String before = leader.write(holder, billing);
    secrets.add(0, next);
    String after = leader.write(holder, billing);

    assertThat(leader.isGood(before, holder, "billing", 7)).isTrue();
    assertThat(restarted.isGood(before, holder, "billing", 7)).isFalse();
    assertThat(restarted.isGood(after, holder, "billing", 7)).isTrue();
  }

  @Test
  void aHolderCountsUntilItHasNoTicketOfAnEarlierSecret() {
    Session holder =
        new Session(new Session.Key.OfClient(new UUID(1, 2)), "", new Client("a", ""), 1, 1, 0);
    List<byte[]> secrets = new ArrayList<>(List.of("old".getBytes(UTF_8), "new".getBytes(UTF_8)));
    Tickets leader = new Tickets(() -> List.copyOf(secrets), 42);
    NamedElection billing = new NamedElection("billing");
    NamedElection reports = new NamedElection("reports");
    holder.leads.add(billing);
    String old = leader.write(holder, billing);
    assertThat(leader.countOfEarlierSecrets(List.of(holder))).isZero();

    secrets.add(secrets.remove(0));
    holder.leads.add(reports);
    leader.write(holder, reports);
    assertThat(leader.countOfEarlierSecrets(List.of(holder))).isOne();

    holder.leads.remove(reports);
    leader.write(holder, billing);
    assertThat(leader.countOfEarlierSecrets(List.of(holder))).isZero();

    leader.noteKey(old, holder, billing);
    assertThat(leader.countOfEarlierSecrets(List.of(holder))).as("after a reassertion").isOne();
  }
}
