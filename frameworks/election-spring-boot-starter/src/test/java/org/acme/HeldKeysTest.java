package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Elections;
import io.election.api.Exclusive;
import io.election.api.LockKey;
import io.election.api.LockNames;
import io.election.api.admin.ElectionAdmin;
import io.election.api.json.JsonValue;
import io.election.framework.admin.AdminRoutes;
import io.election.framework.admin.AdminRoutes.Answer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** An operator finds a key that hangs, and releases only the hold that was shown (rule G18). */
@Timeout(120)
class HeldKeysTest {
  private static final String ADA = "ada@example.org";

  @RegisterExtension final Contexts contexts = new Contexts();

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  private final List<Thread> calls = new ArrayList<>();
  private String drainTimeout = "100ms";

  static class Accounts {
    @Exclusive("account")
    void deposit(@LockKey String owner, Runnable work) {
      work.run();
    }
  }

  private record Replica(ConfigurableApplicationContext context) {
    AdminRoutes routes(@Nullable String changeHint) {
      return new AdminRoutes(context.getBean(ElectionAdmin.class), changeHint);
    }

    JsonValue keys(@Nullable String lock) {
      return JsonValue.parse(
          routes(null).act(JsonValue.object("action", "keys", "name", lock)).body());
    }

    JsonValue overview() {
      return JsonValue.parse(routes(null).overview().body());
    }

    JsonValue row(String lock) {
      return overview().get("elections").elements().stream()
          .filter(row -> row.get("name").text().equals(lock))
          .findFirst()
          .orElseThrow();
    }

    JsonValue onlyKey(@Nullable String lock) {
      List<JsonValue> keys = keys(lock).get("keys").elements();
      assertThat(keys).hasSize(1);
      return keys.get(0);
    }

    Answer release(JsonValue key) {
      return routes(null)
          .act(
              JsonValue.object(
                  "action", "release-hold",
                  "name", key.get("name").text(),
                  "token", key.get("holder").get("token").text()));
    }

    double oldestHold() {
      return context.getBean(MeterRegistry.class).get("election.lock.oldest.hold").gauge().value();
    }
  }

  private Replica start(String... keys) {
    List<String> all = new ArrayList<>(List.of(keys));
    all.addAll(
        List.of("url=" + url, "election.drain-timeout=" + drainTimeout, "election.client.ttl=3s"));
    return new Replica(
        contexts.start(
            List.of(
                Contexts.Real.class,
                AdminTest.Database.class,
                SimpleMeterRegistry.class,
                Accounts.class),
            all.toArray(String[]::new)));
  }

  private Replica onDatabase(String name) {
    return start("election.engine=jdbc", "election.client.name=" + name);
  }

  private Thread hang(Consumer<Runnable> call) {
    CompletableFuture<Void> begun = new CompletableFuture<>();
    Runnable work =
        () -> {
          begun.complete(null);
          while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park();
          }
        };
    Thread thread = new Thread(() -> call.accept(work));
    calls.add(thread);
    thread.start();
    await("it holds the lock", begun::isDone);
    return thread;
  }

  private Thread hangUnderKey(Replica replica) {
    return hang(work -> replica.context.getBean(Accounts.class).deposit(ADA, work));
  }

  private Thread hangInCode(Replica replica, String name) {
    Elections elections = replica.context.getBean(Elections.class);
    return hang(work -> elections.runExclusively(name, Contexts.PATIENCE, work));
  }

  @AfterEach
  void endCalls() {
    calls.forEach(Thread::interrupt);
  }

  @Test
  void keyIsFoundOnEachReplicaAndItsSuccessorIsLeftAlone() {
    Replica holder = onDatabase("web-1");
    Replica other = onDatabase("web-2");
    Thread first = hangUnderKey(holder);

    JsonValue own = holder.onlyKey("account");
    assertThat(own.get("key").text()).isEqualTo(ADA);
    assertThat(own.get("call").text()).contains("deposit");
    assertThat(own.get("ageExact").scalar()).isEqualTo(true);
    assertThat(holder.oldestHold()).isPositive();
    JsonValue shown = other.onlyKey("account");
    assertThat(shown.get("holder")).isEqualTo(own.get("holder"));
    assertThat(shown.get("ageExact").scalar()).isEqualTo(false);
    Answer ofLock =
        holder.routes(null).act(JsonValue.object("action", "release", "name", "account"));
    assertThat(ofLock.status()).isEqualTo(409);
    assertThat(ofLock.body()).contains(LockNames.of("account", ADA), ADA, "web-1");

    first.interrupt();
    await("the call ends", () -> !first.isAlive());
    assertThat(holder.oldestHold()).isZero();
    Thread successor = hangUnderKey(other);

    for (Replica asked : List.of(holder, other)) {
      assertThat(asked.release(shown).body()).contains("409", "has ended");
    }
    JdbcTemplate table = new JdbcTemplate(new DriverManagerDataSource(url));
    assertThat(table.queryForList("SELECT name FROM election_lease WHERE wanted <> ''")).isEmpty();
    assertThat(holder.release(holder.onlyKey("account")).status()).isEqualTo(200);
    await("the successor is interrupted", () -> !successor.isAlive());
  }

  @Test
  void keyThatOnlyCodeLocksIsListedAndReleasedByAnyReplica() {
    Replica holder = onDatabase("web-1");
    Replica shows = onDatabase("web-2");
    Replica lists = onDatabase("web-3");
    Replica releases = onDatabase("web-4");
    Thread call = hangInCode(holder, LockNames.of("order", 42));

    assertThat(shows.row("order").get("heldKeys").get("count").scalar()).isEqualTo(1L);
    assertThat(lists.keys("typo").get("status").scalar()).isEqualTo(404L);
    assertThat(releases.release(lists.onlyKey("order")).status()).isEqualTo(200);
    await("the call is interrupted", () -> !call.isAlive());
  }

  @Test
  void manyNewerKeysDoNotHideTheOneThatHangsOnAnotherReplica() {
    Replica holder = onDatabase("web-1");
    Replica busy = onDatabase("web-2");
    hangInCode(holder, LockNames.of("account", "z"));
    IntStream.range(0, 70).forEach(key -> hangInCode(busy, LockNames.of("account", key)));

    List<JsonValue> keys = busy.keys("account").get("keys").elements();

    assertThat(keys).hasSize(50);
    assertThat(keys.subList(0, 3)).map(key -> key.get("key").text()).containsExactly("z", "0", "1");
  }

  @Test
  void releaseIsShownWithItsHolderUntilTheCallEnds() {
    drainTimeout = "1m";
    Replica holder = onDatabase("web-1");
    Replica other = onDatabase("web-2");
    Thread call = hangUnderKey(holder);
    hangInCode(holder, "import");
    assertThat(holder.row("account").get("releasing").elements()).isEmpty();
    assertThat(holder.overview().get("releasesTask").scalar()).isEqualTo(false);

    other.release(other.onlyKey("account"));
    holder.release(holder.onlyKey(null));

    for (Replica asked : List.of(other, holder)) {
      assertThat(asked.row("account").get("releasing").toString()).isEqualTo("[\"web-1\"]");
      assertThat(asked.onlyKey("account").get("releasing").scalar()).isEqualTo(true);
    }
    assertThat(holder.overview().get("releasesTask").scalar()).isEqualTo(true);
    call.interrupt();
    await("it is over", () -> other.row("account").get("releasing").elements().isEmpty());
  }

  @Test
  void readerSeesCountsButNoKey() {
    Replica holder = onDatabase("web-1");
    hangUnderKey(holder);
    Thread ofOrder = hangInCode(holder, LockNames.of("order", "secret-1"));
    Thread ofImport = hangInCode(holder, "import-secret-2");
    AdminRoutes reading = holder.routes("changes are off");

    String overview = reading.overview().body();
    assertThat(overview).doesNotContain(ADA, "secret", "election-key");
    assertThat(JsonValue.parse(overview).get("heldTasks").scalar()).isEqualTo(1L);
    assertThat(JsonValue.parse(overview).get("elections").elements())
        .filteredOn(row -> !row.get("heldKeys").isNull())
        .map(row -> row.get("name").text() + " " + row.get("heldKeys").get("count").scalar())
        .containsExactly("account 1", "order 1");
    assertThat(reading.act(JsonValue.object("action", "keys", "name", "account")).status())
        .isEqualTo(403);

    assertThat(holder.release(holder.onlyKey("order")).status()).isEqualTo(200);
    assertThat(holder.release(holder.onlyKey(null)).status()).isEqualTo(200);
    await("both tasks are interrupted", () -> !ofOrder.isAlive() && !ofImport.isAlive());
  }

  @Test
  void freeRowsHideNoKeyAndHeldOnesAreReadInPart() {
    Replica reader = onDatabase("web-1");
    Elections elections = reader.context.getBean(Elections.class);
    await("the table is made", () -> elections.runExclusively("setup", () -> {}));
    JdbcTemplate table = new JdbcTemplate(new DriverManagerDataSource(url));
    table.update(
        """
        INSERT INTO election_lease (name, holder, address, instance, token, ttl_millis, wanted, beat)
        SELECT 'election-key/account=' || x, CASE WHEN x = 4999 THEN 'web-2' END, '', 'i', x, 60000, '', 1
        FROM SYSTEM_RANGE(1, 5000)
        """);
    assertThat(reader.onlyKey("account").get("key").text()).isEqualTo("4999");

    table.update("UPDATE election_lease SET holder = 'web-2' WHERE name LIKE 'election-key/%'");

    JsonValue part = reader.keys("account");
    assertThat(part.get("count").scalar()).isEqualTo(1_000L);
    assertThat(part.get("keys").elements()).hasSize(50);
    assertThat(part.get("gap").text()).contains("only a part");
  }

  @Test
  void memberListsAndReleasesItsKey(@TempDir Path data) throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    Replica member =
        start("node.id=1", "election.members.1=127.0.0.1:" + port, "election.data-dir=" + data);
    Thread call = hangInCode(member, LockNames.of("account", ADA));

    assertThat(member.keys("account").get("gap").isNull()).isTrue();
    assertThat(member.release(member.onlyKey("account")).status()).isEqualTo(200);

    await("the call is interrupted", () -> !call.isAlive());
  }
}
