package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.lease.JobStore;
import java.util.List;
import org.junit.jupiter.api.Test;

class MariaDbJobTest extends JobTableContract {

  @Override
  String newDatabase() throws Exception {
    return Servers.newDatabase(Servers.mariaDb(), "mariadb");
  }

  @Override
  String product() {
    return "mariadb";
  }

  @Override
  String newUser(String name) throws Exception {
    Servers.execute(url, "CREATE USER " + name);
    return url.replace("user=root", "user=" + name);
  }

  @Override
  List<String> unusualSessions() {
    return List.of(
        "SET time_zone = '+05:45'",
        "SET sql_safe_updates = 1",
        "SET sql_mode = IF(VERSION() LIKE '%MariaDB%', 'EMPTY_STRING_IS_NULL', 'ANSI')");
  }

  @Test
  void standbyIsNoRefusal() throws Exception {
    runScript("");
    Servers.execute(url, "SET GLOBAL read_only = 1");
    closedLater(() -> Servers.execute(url, "SET GLOBAL read_only = 0"));
    assertFails(() -> stored(jobs(table(url, NO_DDL))), false, "writes to the primary");
  }

  @Test
  void zeroDateIsDamage() throws Exception {
    JobStore store = jobs(table(url));
    create(store);
    Servers.execute(url, "SET sql_mode = ''", "UPDATE election_job SET next_due = 0");
    assertThat(store.read(BILLING).get("billing")).isInstanceOf(JobStore.Damaged.class);
  }
}
