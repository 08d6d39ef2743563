package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Elections;
import io.election.fixtures.servers.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/** Three applications without a database are the members of a cluster. */
class MembersTest {

  @RegisterExtension final Contexts contexts = new Contexts();

  private final List<ConfigurableApplicationContext> members = new ArrayList<>();

  private ConfigurableApplicationContext awaitLeader(
      Function<ConfigurableApplicationContext, Election> election) {
    List<ConfigurableApplicationContext> leaders = new ArrayList<>();
    await(
        "a member leads",
        () ->
            leaders.addAll(
                members.stream().filter(member -> election.apply(member).isLeader()).toList()));
    return leaders.get(0);
  }

  @Test
  void membersElectHandOverAndStartAgain(@TempDir Path data) {
    List<String> addresses =
        Stream.of(1, 2, 3)
            .map(id -> "election.members." + id + "=127.0.0.1:" + Ports.free())
            .toList();
    for (int id = 1; id <= 3; id++) {
      Stream<String> own =
          Stream.of(
              "node.id=" + id,
              "election.data-dir=" + data,
              "election.timeout.min=1s",
              "election.timeout.max=2s");
      members.add(
          contexts.start(
              List.of(Contexts.Real.class),
              Stream.concat(own, addresses.stream()).toArray(String[]::new)));
    }
    Function<ConfigurableApplicationContext, Election> billing =
        member -> member.getBean(Elections.class).election("billing");
    awaitLeader(billing);
    ConfigurableApplicationContext first = awaitLeader(member -> member.getBean(Election.class));

    first.stop();

    assertThat(awaitLeader(member -> member.getBean(Election.class))).isNotSameAs(first);
    assertThat(awaitLeader(billing)).isNotSameAs(first);
    first.start();
    ElectionMonitor monitor = first.getBean(ElectionMonitor.class);
    await("the member hears a leader again", () -> monitor.status().leader() != null);
    members.forEach(ConfigurableApplicationContext::close);
  }
}
