package io.election.examples.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.election.api.Election;
import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.jdbc.JdbcFences;
import io.election.test.FakeElection;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import io.smallrye.common.annotation.Identifier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** A successor begins in the middle of each kind of transaction. */
@QuarkusTest
class QuarkusFenceTest {

  @Inject Ledger ledger;
  @Inject DataSource database;

  @Inject
  @Named("ledger")
  Election election;

  /** It has an election of its own, so that the job of the example is not disturbed. */
  @ApplicationScoped
  static class Ledger {

    @Produces
    @Singleton
    @Named("ledger")
    @Identifier("ledger")
    static Election election() {
      return new FakeElection();
    }

    @LeaderOnly(value = "ledger", onFollower = OnFollower.SKIP)
    @Fenced
    @Transactional
    void fenced(Runnable work) {
      work.run();
    }

    @LeaderOnly(value = "ledger", onFollower = OnFollower.SKIP)
    @Transactional(Transactional.TxType.REQUIRES_NEW)
    void unfenced(Runnable work) {
      work.run();
    }
  }

  private int update(String sql) {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      return statement.executeUpdate(sql);
    } catch (SQLException failure) {
      throw new DatabaseException(failure);
    }
  }

  private boolean commitsStale(long token, Consumer<Runnable> transaction) {
    ((FakeElection) election).nobodyLeads();
    ((FakeElection) election).grant(token);
    transaction.accept(() -> update("insert into entry values (1)"));
    assertThat(update("delete from entry")).as("the leader's write").isOne();
    Throwable failure =
        catchThrowable(
            () ->
                transaction.accept(
                    () -> {
                      update("insert into entry values (1)");
                      try (JdbcFences successor = JdbcFences.on(database)) {
                        successor.raise("ledger", token + 1);
                      } catch (SQLException unexpected) {
                        throw new DatabaseException(unexpected);
                      }
                    }));
    boolean hasCommitted = update("delete from entry") > 0;
    if (!hasCommitted) {
      assertThat(failure).hasStackTraceContaining("NotLeaderException: the fence of ledger");
    }
    return hasCommitted;
  }

  @Test
  void everyTransactionOfTheCallIsFenced() {
    update("create table entry (id int)");
    assertThat(commitsStale(10, ledger::fenced)).isFalse();
    assertThat(commitsStale(20, work -> ledger.fenced(() -> ledger.unfenced(work)))).isFalse();
    assertThat(commitsStale(30, work -> ledger.unfenced(() -> ledger.fenced(work)))).isFalse();
    assertThat(
            commitsStale(
                40, work -> ledger.fenced(() -> QuarkusTransaction.requiringNew().run(work))))
        .isFalse();
    assertThat(commitsStale(50, ledger::unfenced)).isTrue();
  }
}
