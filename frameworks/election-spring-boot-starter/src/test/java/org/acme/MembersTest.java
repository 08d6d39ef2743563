package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Elections;
import io.election.api.MembersControl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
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

  static List<String> addressKeys() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket first = new ServerSocket(0, 1, loopback);
        ServerSocket second = new ServerSocket(0, 1, loopback);
        ServerSocket third = new ServerSocket(0, 1, loopback)) {
      return List.of(
          "election.members.1=127.0.0.1:" + first.getLocalPort(),
          "election.members.2=127.0.0.1:" + second.getLocalPort(),
          "election.members.3=127.0.0.1:" + third.getLocalPort());
    }
  }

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
  void membersElectHandOverAndStartAgain(@TempDir Path data) throws IOException {
    List<String> addresses = addressKeys();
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

    MembersControl control = first.getBean(MembersControl.class);
    first.stop();
    assertThat(control.init().toCompletableFuture().join())
        .asString()
        .contains("not a running member");

    assertThat(awaitLeader(member -> member.getBean(Election.class))).isNotSameAs(first);
    assertThat(awaitLeader(billing)).isNotSameAs(first);
    first.start();
    ElectionMonitor monitor = first.getBean(ElectionMonitor.class);
    await("the member hears a leader again", () -> monitor.status().leader() != null);
    assertThat(control.init().toCompletableFuture().join()).asString().contains("founded already");
    members.forEach(ConfigurableApplicationContext::close);
  }
}
