package io.election.framework.entities.model;

import io.election.api.Elections;
import io.election.api.Registration;
import io.election.engine.loop.GrantedCall;
import io.election.framework.entities.Oracle;
import io.election.framework.entities.model.Model.Draft;
import io.election.framework.entities.model.Model.Money;
import io.election.framework.entities.model.Model.Rate;
import io.election.framework.entities.model.Model.Receipt;
import io.election.framework.entities.model.Model.Voucher;
import io.election.framework.entities.model.Program.Call;
import io.election.framework.entities.model.Program.Trait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.acme.Command;
import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.hibernate.StatelessSession;

/** Plays a program once, and notes what it has seen and stored. */
final class Run {

  /** Says who shares the caller's session, and what happens before a body. */
  enum Mode {
    /** Everybody has a new session and no cache. This defines the right result. */
    SERIAL,
    /** The bodies share their caller's session. */
    PLAIN,
    /** They also run under a lock, after Election's step. */
    LOCKED
  }

  /** What the committed bodies have seen; and what is stored at the end, unless the run fails. */
  final Map<String, String> facts = new TreeMap<>();

  /** What the bodies have seen, also in a transaction that has failed. */
  final Map<String, String> seen = new TreeMap<>();

  /** What the caller's objects show at the end. */
  final Map<Change, String> view = new EnumMap<>(Change.class);

  RuntimeException failure;

  /** Whether the failed transaction has stored something. */
  boolean leavesChanges;

  List<String> statements;

  private final Program program;
  private final Mode mode;
  private final Replica own;
  private final Replica neutral;
  private final Tables tables;
  private final Elections elections;
  private final Money zero = new Money(0);

  private Session session;
  private Actor caller;
  private Money quote;
  private Map<String, String> beforeTransaction;

  Run(
      Program program,
      Mode mode,
      Replica own,
      Replica neutral,
      Tables tables,
      Elections elections) {
    this.tables = tables;
    this.program = program;
    this.mode = mode;
    this.own = own;
    this.neutral = neutral;
    this.elections = elections;
  }

  void play() {
    tables.reset(program.callerGets() != Way.CREATED);
    own.factory.getCache().evictAllRegions();
    own.statements.clear();
    session = own.open(program.has(Trait.FILTERED));
    try {
      beforeCalls();
      program.calls().forEach(this::rivalAndCall);
      afterCalls();
    } catch (RuntimeException thrown) {
      failure = thrown;
    } finally {
      Replica.end(session);
    }
    statements = own.statements.stream().sorted().toList();
    if (failure == null) {
      facts.putAll(tables.contents());
    } else {
      leavesChanges = beforeTransaction != null && !beforeTransaction.equals(tables.contents());
    }
    facts.put("constant", String.valueOf(zero.cents()));
  }

  private void beforeCalls() {
    if (program.callerGets() == Way.CREATED) {
      session.beginTransaction();
      Model.create(session, zero);
      commit();
    } else {

      fillCache();
    }
    session.beginTransaction();
    if (program.has(Trait.LARGE) && mode != Mode.SERIAL) {
      session.createQuery("from Filler", Object.class).getResultList();
    }
    session.setDefaultReadOnly(program.has(Trait.READ_ONLY));
    caller = new Actor(session, program.callerGets());
    if (program.callerGets() != Way.NONE) {
      caller.cart();
    }
    loaded().forEach(caller::show);
    program.changes("keeps").forEach(it -> caller.parts.put(it, caller.cart().part(it, 1)));
    quote = program.has(Trait.QUOTES) ? caller.cart().price() : null;
    useStatelessSession("the caller");
    program.changes("changes").forEach(it -> Hibernate.initialize(caller.get(it.subject())));
    session.setDefaultReadOnly(false);
    if (program.has(Trait.REQUEST)) {
      commit();
    }
    program.changes("changes").forEach(change -> caller.change(change, 1));
    if (mode == Mode.SERIAL) {
      begin();
      commit();
    }
  }

  private Stream<Change> loaded() {
    return Stream.of("loads", "relies").flatMap(role -> program.changes(role).stream());
  }

  /** An earlier request has read what the bodies will. */
  private void fillCache() {
    for (Call call : mode == Mode.SERIAL ? List.<Call>of() : program.calls()) {
      own.commit(
          program.has(Trait.FILTERED),
          earlier -> {
            Actor reader = new Actor(earlier, call.gets());
            call.uses().stream()
                .filter(it -> call.gets() == Way.CACHED_QUERY || it.subject().equals(Rate.class))
                .forEach(reader::show);
            earlier.clear();
          });
    }
  }

  private void rivalAndCall(Call call) {
    neutral.commit(
        program.has(Trait.FILTERED),
        other -> {
          Actor rival = new Actor(other, Way.ID);
          call.rival().forEach(change -> rival.change(change, 2 * call.number()));
        });
    if (mode == Mode.SERIAL) {
      if (call.number() > 1 || !program.isOvertaken()) {
        serially(actor -> body(call, actor));
      }
      return;
    }
    beforeTransaction = mode == Mode.LOCKED && Limits.hasCause(program) ? tables.contents() : null;
    Session callers = session;
    boolean suspends = program.has(Trait.SUSPENDS);
    session = suspends ? own.open(program.has(Trait.FILTERED)) : callers;
    Actor body = new Actor(session, call.gets());
    List<Object> given = give(call, body);
    Runnable transaction =
        () -> {
          begin();
          body(call, body);
          if (suspends || program.has(Trait.REQUEST)) {
            commit();
          }
        };
    try {
      if (mode == Mode.LOCKED) {
        lock(callers, given, transaction);
      } else {
        transaction.run();
      }
    } finally {
      if (suspends) {
        Replica.end(session);
        session = callers;
      }
    }
    // The caller knows that its own call has deleted or replaced the voucher.
    if (call.writes().stream().anyMatch(change -> change.subject().equals(Voucher.class))) {
      caller.entities.remove(Voucher.class);
    }
  }

  /** Gives a body those objects of the caller that it uses, and returns the arguments. */
  private List<Object> give(Call call, Actor body) {
    body.parts.putAll(caller.parts);
    body.parts.keySet().retainAll(call.writes());
    if (!call.gets().isLookup()) {
      body.entities.putAll(caller.entities);
      body.entities.keySet().retainAll(call.uses().stream().map(Change::subject).toList());
    }
    List<Object> given = new ArrayList<>(body.parts.values());
    Stream.ofNullable(quote).forEach(given::add);
    if (call.gets().isArgument()) {
      body.entities.values().stream()
          .map(entity -> call.gets() == Way.COMMAND ? new Command(entity) : entity)
          .forEach(given::add);
    }
    return given;
  }

  private void lock(Session callers, List<Object> arguments, Runnable body) {
    GrantedCall grant = new GrantedCall("cart", "Shop.sell()", false).with(arguments);
    Runnable task =
        () -> {
          try (Registration _ = Oracle.afterGrant(grant, callers, program.has(Trait.SUSPENDS))) {
            body.run();
          }
        };
    if (!elections.runExclusively("cart", Duration.ofMinutes(1), task)) {
      throw new AssertionError("the lock is busy");
    }
  }

  private void body(Call call, Actor body) {
    String name = "body " + call.number();
    call.reads().forEach(change -> seen.put(name + " sees " + change, body.show(change)));
    for (Change change : call.writes()) {
      body.change(change, 2 * call.number() + 1);
      if ((program.has(Trait.SAVES) || program.has(Trait.SUSPENDS))
          && body.entities.containsKey(change.subject())) {
        session.merge(body.entities.get(change.subject()));
      }
      if (program.has(Trait.FLUSHES)) {
        session.flush();
        if (call.gets().isLookup()) {
          body.entities.clear();
        }
      }
    }
    if (quote != null && call.number() == 1) {
      session.persist(new Receipt(0, quote));
    }
    useStatelessSession(name);
  }

  private void afterCalls() {
    Consumer<Actor> changes = actor -> program.changes("after").forEach(it -> actor.change(it, 7));
    if (mode == Mode.SERIAL) {
      session.setDefaultReadOnly(program.has(Trait.READ_ONLY));
      serially(changes);
    } else {
      if (beforeTransaction != null) {
        beforeTransaction = tables.contents();
      }
      begin();
      changes.accept(caller);
      commit();
      session.beginTransaction();
      Stream.concat(loaded(), program.changes("changes").stream())
          .forEach(change -> view.put(change, caller.show(change)));
    }
    facts.put("cache mode", session.getCacheMode().name());
  }

  private void serially(Consumer<Actor> work) {
    session.clear();
    session.beginTransaction();
    work.accept(new Actor(session, Way.ID));
    commit();
  }

  private void useStatelessSession(String user) {
    if (!program.has(Trait.STATELESS)) {
      return;
    }
    try (StatelessSession stateless =
        own.factory
            .withStatelessOptions()
            .tenantIdentifier((Object) Replica.TENANT)
            .openStatelessSession()) {
      stateless.beginTransaction();
      try {
        stateless.insert(new Draft());
        Draft draft = stateless.get(Draft.class, Model.ID);
        stateless.fetch(draft.words());
        draft.words().add("b");
        stateless.update(draft);
        seen.put(user + " drafts", draft.words().toString());
        stateless.delete(draft);
      } finally {
        stateless.getTransaction().rollback();
      }
    }
  }

  private void begin() {
    if (!session.getTransaction().isActive()) {
      session.beginTransaction();
    }
  }

  /** Hibernate may roll a marked transaction back in silence, but a framework reports it. */
  private void commit() {
    if (session.getTransaction().getRollbackOnly()) {
      throw new IllegalStateException("the transaction is marked for rollback");
    }
    session.getTransaction().commit();
    facts.putAll(seen);
  }
}
