package io.election.compatibility;

import static io.election.fixtures.release.Internals.field;

import io.election.api.LeaderTask;
import io.election.api.Member;
import io.election.api.lease.CallPolicy;
import io.election.client.ElectionClient;
import io.election.fixtures.release.Baseline;
import io.election.jdbc.JdbcElections;
import io.election.jdbc.JdbcOptions;
import io.election.member.keys.MemberAddresses;
import io.election.member.keys.Settings;
import io.election.test.FakeElection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

/** Keys and builders keep their defaults. The values come from the code, and nothing is opened. */
class ReleasedDefaultsTest {

  private final List<String> lines = new ArrayList<>();

  @Test
  void defaultsStayAsReleased() throws IOException {
    Settings.defaults().forEach((key, value) -> add("key " + key, value));
    add(
        "key election.members",
        MemberAddresses.orDefault(List.of()).stream().map(Member::address).toList());
    addOverrides("node.jar", "distribution/src/main/resources/application.properties");
    addOverrides(
        "Quarkus",
        "frameworks/election-quarkus/src/main/resources/META-INF/microprofile-config.properties");

    Object client = ElectionClient.connect("http://127.0.0.1:7101");
    Object leased = JdbcElections.on(new JdbcDataSource());
    addFields("ElectionClient", field(client, "options"), "ttl", "drainTimeout", "name", "address");
    addFields(
        "LeasedElections", field(leased, "options"), "ttl", "drainTimeout", "name", "address");
    addFields("LeasedElections", leased, "maxClockDrift", "tokenFloor");
    addFields("JdbcOptions", JdbcOptions.defaults(), "schema", "table", "createTable");
    addFields("CallPolicy", CallPolicy.DEFAULT, "namesPerCall", "parallelCalls", "pollInterval");
    LeaderTask task = leadership -> {};
    add("LeaderTask outlivesThisProcess", task.outlivesThisProcess());
    add("LeaderTask wantedLease", task.wantedLease());
    add("FakeElection lease", FakeElection.LEASE);

    Baseline.ofProject().isKeptBy("defaults.txt", lines);
  }

  private void addOverrides(String owner, String file) throws IOException {
    Files.readAllLines(Path.of("../..", file)).stream()
        .filter(line -> line.matches("(%\\w+\\.)?(election|node)\\..*"))
        .forEach(line -> lines.add(owner + " " + line));
  }

  private void addFields(String owner, Object options, String... names) {
    for (String name : names) {
      add(owner + " " + name, field(options, name));
    }
  }

  private void add(String option, Object value) {
    lines.add(option + "=" + value);
  }
}
