package io.election.client.lease;

import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.lease.internal.ClearedHolder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Shows records that are attached to a session as if each were renewed by itself, so that all other
 * rules apply unchanged. The version of such a record includes that of its session, and a write
 * that takes it from its holder ends the session first (rule G16).
 */
final class SessionView implements LeaseRecords {
  private final LeaseRecords records;
  private final Predicate<String> isWriter;

  /** The version of an attached record. */
  private record Version(SessionId session, String ofSession, String ofRecord) {
    private static final String MARK = "\0attached\0";

    // These stand for the version of a session that can renew nothing any more.
    static final String ENDED = "(ended)";
    static final String REPLACED = "(replaced)";

    static @Nullable Version parse(String text) {
      if (!text.startsWith(MARK)) {
        return null;
      }
      String[] parts = text.substring(MARK.length()).split("\0", 4);
      return new Version(new SessionId(parts[0], Long.parseLong(parts[1])), parts[2], parts[3]);
    }

    String text() {
      return MARK
          + String.join(
              "\0", session.instance(), Long.toString(session.number()), ofSession, ofRecord);
    }

    boolean mayBeRenewed() {
      return !ofSession.equals(ENDED) && !ofSession.equals(REPLACED);
    }
  }

  /**
   * Makes a view.
   *
   * @param isWriter whether the writes are made for the owner with this instance. They then detach
   *     its records, and its session goes on
   */
  SessionView(LeaseRecords records, Predicate<String> isWriter) {
    this.records = records;
    this.isWriter = isWriter;
  }

  /** Returns the session to which the record with this version is attached. */
  static Optional<SessionId> sessionOf(String version) {
    return Optional.ofNullable(Version.parse(version)).map(Version::session);
  }

  @Override
  public Map<String, Stored> read(Collection<String> names) throws LeaseException {
    return resolve(records.read(names));
  }

  @Override
  public Map<String, Stored> list(String prefix) throws LeaseException {
    return resolve(records.list(prefix));
  }

  @Override
  public Map<String, Stored> list(String prefix, int enough) throws LeaseException {
    return resolve(records.list(prefix, enough));
  }

  @Override
  public Map<String, Stored> listHeld(String prefix, int enough) throws LeaseException {
    return resolve(records.listHeld(prefix, enough));
  }

  /** Shows records that were read without this view. */
  Map<String, Stored> resolve(Map<String, Stored> found) throws LeaseException {
    Map<String, SessionId> attached = new HashMap<>();
    found.forEach(
        (name, stored) -> SessionId.of(stored.record()).ifPresent(id -> attached.put(name, id)));
    if (attached.isEmpty()) {
      return found;
    }
    Map<String, Stored> sessions =
        records.read(attached.values().stream().map(SessionId::recordName).distinct().toList());
    Map<String, Stored> shown = new HashMap<>(found);
    attached.forEach(
        (name, id) ->
            shown.computeIfPresent(
                name, (same, stored) -> show(stored, id, sessions.get(id.recordName()))));
    return shown;
  }

  private static Stored show(Stored stored, SessionId id, @Nullable Stored session) {
    LeaseRecord record = id.detach(stored.record());
    if (ClearedHolder.is(Objects.requireNonNull(record.holder()))) {
      return new Stored(record, stored.version());
    }
    // A session that is missing or has a lower number may live on, since the read may lag.
    String state = NO_VERSION;
    if (session != null && id.isEndedBy(session.record())) {
      state = Version.ENDED;
      record = record.released();
    } else if (session != null) {
      state = session.record().token() > id.number() ? Version.REPLACED : session.version();
      record = record.withTtlOfAtLeast(session.record().ttl());
    }
    return new Stored(record, new Version(id, state, stored.version()).text());
  }

  @Override
  public WriteResults writeAll(List<Stored> writes) throws LeaseException {
    List<Stored> ready = new ArrayList<>();
    Map<Stored, List<Stored>> afterEnd = new LinkedHashMap<>();
    for (Stored write : writes) {
      Version version = Version.parse(write.version());
      if (version == null) {
        ready.add(write);
        continue;
      }
      SessionId session = version.session();
      Owner holder = write.record().holder();
      Stored plain = new Stored(write.record(), version.ofRecord());
      if (isWriter.test(session.instance())) {
        ready.add(plain);
      } else if (holder != null && holder.instance().equals(session.instance())) {
        ready.add(new Stored(session.attach(write.record()), version.ofRecord()));
      } else if (version.mayBeRenewed()) {
        afterEnd
            .computeIfAbsent(
                new Stored(session.ended(), version.ofSession()), end -> new ArrayList<>())
            .add(plain);
      } else {
        ready.add(plain);
      }
    }
    Map<String, LeaseException> failed = new LinkedHashMap<>();
    for (Map.Entry<Stored, List<Stored>> end : afterEnd.entrySet()) {
      WriteResults ended = records.writeAll(List.of(end.getKey()));
      if (!ended.written().isEmpty()) {
        ready.addAll(end.getValue());
      }
      for (LeaseException failure : ended.failed().values()) {
        end.getValue().forEach(write -> failed.put(write.record().name(), failure));
      }
    }
    if (ready.isEmpty()) {
      return new WriteResults(Set.of(), failed);
    }
    WriteResults results = records.writeAll(ready);
    failed.putAll(results.failed());
    return new WriteResults(results.written(), failed);
  }

  @Override
  public boolean write(LeaseRecord record, String version) throws LeaseException {
    WriteResults results = writeAll(List.of(new Stored(record, version)));
    LeaseException failure = results.failed().get(record.name());
    if (failure != null) {
      throw failure;
    }
    return !results.written().isEmpty();
  }

  /** A record of an ended session only appears to be free, and its own version decides. */
  @Override
  public void delete(List<Stored> free) throws LeaseException {
    List<Stored> plain = new ArrayList<>();
    for (Stored stored : free) {
      Version version = Version.parse(stored.version());
      plain.add(version == null ? stored : new Stored(stored.record(), version.ofRecord()));
    }
    records.delete(plain);
  }

  @Override
  public Optional<Stored> lastWritten(String name) {
    return records.lastWritten(name).filter(stored -> SessionId.of(stored.record()).isEmpty());
  }

  @Override
  public String description() {
    return records.description();
  }

  /** The records stay open. */
  @Override
  public void close() {}
}
