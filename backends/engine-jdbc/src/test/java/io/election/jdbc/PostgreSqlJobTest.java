package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PostgreSqlJobTest extends JobTableContract {

  @Override
  String newDatabase() throws Exception {
    return Servers.newPostgreSqlDatabase("");
  }

  @Override
  String product() {
    return "postgresql";
  }

  @Override
  String newUser(String name) throws Exception {
    Servers.execute(url, "CREATE USER " + name, "REVOKE CREATE ON SCHEMA public FROM PUBLIC");
    return url.replaceAll("user=\\w+", "user=" + name);
  }

  @Override
  List<String> unusualSessions() {
    return List.of(
        "SET TIME ZONE 'Asia/Kathmandu'", "SET default_transaction_isolation = serializable");
  }

  @Override
  String dropKey() {
    return "ALTER TABLE election_job DROP CONSTRAINT election_job_pkey";
  }

  @Test
  void standbyIsNoRefusal() throws Exception {
    runScript("");
    String readOnly = url + "&options=-c%20default_transaction_read_only=on";
    assertFails(() -> stored(jobs(table(readOnly, NO_DDL))), false, "writes to the primary");
  }

  @Test
  void infinityIsDamage() throws Exception {
    JobStore store = jobs(table(url));
    create(store);
    Servers.execute(url, "UPDATE election_job SET next_due = 'infinity'");
    assertThat(store.read(BILLING).get("billing")).isInstanceOf(JobStore.Damaged.class);
  }

  @Test
  void runEndsAlthoughItsErrorCannotBeEncoded() throws Exception {
    String latin = Servers.newPostgreSqlDatabase("ENCODING LATIN1 LOCALE 'C' TEMPLATE template0");
    JobStore store = jobs(table(latin));
    var failed = new JobRecord.Result(JobRecord.Outcome.FAILED, Duration.ZERO, "5 €");
    assertThat(store.write(RUNNING.withResult(failed, DUE), create(store))).isPresent();
    assertThat(column(latin, "SELECT error FROM election_job")).containsExactly("5 ?");
    assertThat(store.read(List.of("billing", "€"))).containsOnlyKeys("billing");
  }
}
