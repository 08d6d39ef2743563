package io.election.simulator;

import io.election.api.lease.CallPolicy;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.LeaseSession;
import io.election.client.lease.RecordBackend;
import io.election.client.participation.Leases;
import io.election.client.partition.HolderList;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A worker's session with a server that only stores records, as a database does. */
final class RecordsLink implements WorkerLink {

  private static final CallPolicy OF_A_DATABASE = new CallPolicy(500, 1, Duration.ofMillis(200));

  private final SimulatedWorker worker;
  private final RecordBackend backend;
  private final LeaseSession session;

  private interface Question<T> {
    T ask() throws LeaseException;
  }

  RecordsLink(SimulatedWorker worker, LeaseRecords records, double maxClockDrift) {
    this.worker = worker;
    this.backend =
        new RecordBackend(
            worker.id % 3 == 0 ? records : new RecordsWithSessions(records), worker::now);
    this.session =
        new LeaseSession(
            new Owner(worker.name, "", String.valueOf(worker.id)),
            Duration.ofNanos(worker.ttlNanos),
            maxClockDrift,
            OF_A_DATABASE);
  }

  @Override
  public Leases session() {
    return session;
  }

  @Override
  public long heldToken(String name) {
    Grant grant = session.grant(name, worker.now());
    return grant == null ? 0 : grant.token();
  }

  @Override
  public String seenVersion(String name) {
    return backend.seenVersion(name);
  }

  @Override
  public long exchange() {
    for (LeaseSession.Call call : session.next(worker.now())) {
      this.<LeaseSession.Answer>ask(
          () -> call.make(backend),
          answer -> {
            if (answer == null) {
              call.failed(worker.now());
            } else {
              answer.tell(worker.now());
            }
          });
    }
    return session.wakeUpAtNanos();
  }

  /** A call is made once, and not after its timeout: the backend's contract says so. */
  private <T> void ask(Question<T> question, Consumer<@Nullable T> asker) {
    boolean[] isOver = {false};
    worker.<T>call(
        reply -> {
          if (!isOver[0]) {
            isOver[0] = true;
            reply.accept(answer(question));
          }
        },
        answer -> {
          isOver[0] = true;
          asker.accept(answer);
        });
  }

  private static <T> T answer(Question<T> question) {
    try {
      return question.ask();
    } catch (LeaseException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  @Override
  public void list(String prefix, Consumer<@Nullable HolderList> asker) {
    ask(() -> new HolderList(backend.holders(prefix), true), asker);
  }

  @Override
  public boolean end() {
    return session.hasReleasedAll();
  }
}
