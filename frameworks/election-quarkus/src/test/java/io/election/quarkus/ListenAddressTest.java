package io.election.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Member;
import io.election.api.transport.Loopback;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Where a node listens, by what the members are called. */
class ListenAddressTest {

  /** As a Debian machine called alpha has it in its own file of hosts. */
  private static final Map<String, String> HOSTS = Map.of("alpha", "127.0.1.1");

  @Test
  void onTheLoopbackInterfaceAloneIfAllMembersAreThere() {
    assertThat(alphaListensAt("alpha", "alpha")).isEqualTo("127.0.1.1");
    assertThat(alphaListensAt("alpha", "LOCALHOST")).isEqualTo("127.0.1.1");
    assertThat(alphaListensAt("LOCALHOST", "alpha")).isEqualTo("localhost");
  }

  /** Its own name means itself to this machine alone. */
  @Test
  void whereTheOthersFindItIfOneIsOnAnotherMachine() {
    assertThat(alphaListensAt("alpha", "10.0.0.2")).isEqualTo("0.0.0.0");
    assertThat(alphaListensAt("10.0.0.1", "alpha")).isEqualTo("0.0.0.0");
  }

  /** So a node in a container does not wait for the names of all the others. */
  @Test
  void nobodyIsLookedUpAfterTheFirstWhoIsElsewhere() {
    List<String> lookedUp = new ArrayList<>();
    List<Member> members =
        Stream.of("one.example", "two.example", "three.example")
            .map(host -> new Member(host.length(), host, 7101))
            .toList();

    ListenAddress.settings(
        members.get(0),
        members,
        "",
        host -> {
          lookedUp.add(host);
          return Optional.empty();
        });

    assertThat(lookedUp).containsExactly("one.example");
  }

  private static String alphaListensAt(String own, String other) {
    Member self = new Member(1, own, 7101);
    return ListenAddress.settings(
            self,
            List.of(self, new Member(2, other, 7102)),
            "",
            host -> Optional.ofNullable(HOSTS.get(host)).or(() -> Loopback.addressOf(host)))
        .get("quarkus.http.host");
  }

  /** As from {@code quarkus.config.locations}: such a source is read after all others. */
  @Test
  void membersFromASourceThatIsItselfConfiguredCountToo() {
    ConfigSourceFactory located =
        context ->
            List.of(
                new PropertiesConfigSource(
                    Map.of(
                        "election.members.1",
                        "10.0.0.1:7111",
                        "election.members.2",
                        "10.0.0.2:7112"),
                    "located",
                    150));
    SmallRyeConfig config =
        new SmallRyeConfigBuilder()
            .addDefaultInterceptors()
            .withInterceptors(new ListenAddress())
            .withSources(new PropertiesConfigSource(Map.of("node.id", "2"), "test", 400))
            .withSources(located)
            .build();

    assertThat(config.getConfigValue("quarkus.http.host").getValue()).isEqualTo("0.0.0.0");
    assertThat(config.getConfigValue("quarkus.http.port").getValue()).isEqualTo("7112");
  }
}
