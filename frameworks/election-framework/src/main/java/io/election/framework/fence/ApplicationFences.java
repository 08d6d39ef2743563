package io.election.framework.fence;

import io.election.api.Fence;
import io.election.api.Fenced;
import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.FenceRollbacks;
import io.election.api.internal.FenceStore;
import io.election.api.internal.TestKit;
import io.election.api.lease.ApplicationResources;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.CallScope;
import io.election.framework.calls.LeaderOnlyRules;
import io.election.framework.calls.internal.GuardedMethod;
import io.election.framework.internal.ApplicationBeans;
import io.election.framework.internal.FenceRows;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import io.election.tasks.internal.calls.CallDenial;
import io.election.tasks.internal.calls.GuardedCall;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Fences the methods of one application. It opens nothing unless a method is fenced. */
public final class ApplicationFences {

  private static final String KEY = "election.fence.datasource";
  private static final String SEPARATE_ROWS = "election.fence.separate-rows";

  /** Chooses the data source that has no name. Quarkus calls it so. */
  private static final String DEFAULT = "<default>";

  /** These move a call to another thread before it is guarded, so its work ends when it returns. */
  private static final Set<String> EXECUTOR_HOPS =
      Set.of(
          "org.springframework.scheduling.annotation.Async",
          "jakarta.ejb.Asynchronous",
          "jakarta.enterprise.concurrent.Asynchronous");

  /**
   * The parts of an application that its fences need.
   *
   * @param isInProcess whether it is a test whose tokens begin anew
   */
  public record Surroundings(
      String defaultElection,
      Settings settings,
      ApplicationResources resources,
      ClassLoader loader,
      boolean isInProcess) {}

  /** Hooks one method into the transactions of a framework. */
  public interface Hooking {

    /** Returns nothing if no transaction manager serves the data source. */
    Optional<TransactionHook> hook(ApplicationResources resources, DataSource database);

    /**
     * Returns whether the framework runs the method in a transaction on this data source.
     *
     * @see ApplicationFences#isTransactional
     */
    default boolean givesTransaction(DataSource database) {
      return false;
    }
  }

  private record OpenFences(
      String firstMethod,
      String defaultElection,
      DataSource database,
      FenceStore store,
      TransactionHook hook) {}

  private final Supplier<Surroundings> surroundings;
  private final BooleanSupplier isMember;
  private final RefusedHolders holders = new RefusedHolders(System::nanoTime);
  private final FenceRollbacks rollbacks = new FenceRollbacks(System::nanoTime);
  private volatile @Nullable OpenFences opened;
  private volatile boolean isTest;
  private volatile Supplier<FenceRows> rowsOfRun = () -> FenceRows.SHARED;

  /** Asks for the surroundings at the first fenced method. */
  public ApplicationFences(Supplier<Surroundings> surroundings, BooleanSupplier isMember) {
    this.isMember = isMember;
    this.surroundings = surroundings;
  }

  /**
   * Returns the wrapper that fences each call of a method.
   *
   * @param election the expanded name; empty for the default election
   * @throws StartRefusedException if the method cannot be fenced
   */
  public GuardedMethod.Around around(
      Method method, Fenced fenced, String election, LeaderOnlyRules rules, Hooking hooking) {
    String description = LeaderOnlyRules.describe(method.getDeclaringClass(), method);
    requireBlocking(method, rules);
    OpenFences fences = open(description, hooking);
    // X6. The attribute comes first, since one transaction would merge a job's many commits.
    if (!fenced.innerTransactions() && !hooking.givesTransaction(fences.database())) {
      throw refusal(
          description,
          "it has no transaction on the fence's data source; write @Fenced(innerTransactions = true) if each of its writes is in an inner transaction, or else add @Transactional with a propagation such as REQUIRED");
    }

    AtomicBoolean hasWarned = new AtomicBoolean();
    return (call, body) -> {
      String row = row(election, fences.defaultElection());
      Fence fence = raise(fences.store(), row, call);
      fences.hook().requireJoined(description);
      FencedScope scope = new FencedScope(() -> fences.hook().enlist(fence));
      Object result;
      try (CallScope entered = CallScope.enter(scope)) {
        FencedScope.enlistTransaction();
        result = body.call();
      } catch (Exception failure) {
        throw Objects.requireNonNullElse(CallDenial.refusalIn(failure), failure);
      }
      if (!scope.hadTransaction() && !hasWarned.getAndSet(true)) {
        QueuedLogger.create()
            .log(
                Level.WARNING,
                description
                    + " is fenced, but a call had no transaction on the fence's data source, or only a read-only one; writes in auto-commit mode or in a library's own transaction are not fenced, so add @Transactional");
      }
      return result;
    };
  }

  /**
   * Returns whether a propagation always gives a method a transaction.
   *
   * @param propagation its name in Spring, in JTA or in an EJB's transaction attribute
   */
  public static boolean isTransactional(String propagation) {
    return Set.of("REQUIRED", "REQUIRES_NEW", "MANDATORY", "NESTED").contains(propagation);
  }

  /** Refuses to fence a method whose work may leave its thread. */
  public static void requireBlocking(Method method, LeaderOnlyRules rules) {
    if (worksElsewhere(method, rules)) {
      throw refusal(
          LeaderOnlyRules.describe(method.getDeclaringClass(), method),
          "its work may go on in other threads, which the fence does not cover; fence a blocking method that does the writing");
    }
  }

  /** Among members, a name has other tokens than the default election, even if both read alike. */
  private String row(String election, String defaultElection) {
    if (election.isEmpty()) {
      return defaultElection;
    }
    return election.equals(defaultElection) && isMember.getAsBoolean()
        ? "name:" + election
        : election;
  }

  private Fence raise(FenceStore store, String election, GuardedCall call) {
    try {
      return rollbacks.watch(holders.raise(store, election, call));
    } catch (SQLTransientConnectionException outage) {
      NotLeaderException refusal =
          new NotLeaderException(
              "the fence cannot be raised, because its database cannot be reached",
              null,
              Reason.OUTAGE);
      refusal.initCause(outage);
      throw refusal;
    } catch (SQLException failure) {
      throw new IllegalStateException(failure.getMessage(), failure);
    }
  }

  private static boolean worksElsewhere(Method method, LeaderOnlyRules rules) {
    Class<?> returned = method.getReturnType();
    if (Future.class.isAssignableFrom(returned)
        || CompletionStage.class.isAssignableFrom(returned)) {
      return Stream.of(method.getAnnotations(), method.getDeclaringClass().getAnnotations())
          .flatMap(Stream::of)
          .noneMatch(annotation -> EXECUTOR_HOPS.contains(annotation.annotationType().getName()));
    }
    return rules.covers(returned.getName())
        || Flow.Publisher.class.isAssignableFrom(returned)
        || Stream.of(method.getParameterTypes())
            .anyMatch(type -> type.getName().equals("kotlin.coroutines.Continuation"));
  }

  private synchronized OpenFences open(String method, Hooking hooking) {
    OpenFences fences = opened;
    if (fences == null) {
      Surroundings application = surroundings.get();
      DataSource database = dataSource(method, application.settings(), application.resources());
      TransactionHook hook =
          hooking
              .hook(application.resources(), database)
              .orElseThrow(
                  () ->
                      refusal(
                          method,
                          "no supported transaction manager serves its data source; add one, or use JdbcFences"));
      FenceStore table =
          ServiceLoader.load(FenceStore.Provider.class, application.loader())
              .findFirst()
              .orElseThrow(() -> refusal(method, "a jar is missing; add io.election:engine-jdbc"))
              .openFences(database, application.settings()::text, application.resources());
      FenceRows kind = chooseRows(application);
      FenceStore store =
          kind == FenceRows.SHARED
              ? new FencesOfTests(table, () -> isTest || application.isInProcess())
              : new SeparateFences(table, kind);
      fences = new OpenFences(method, application.defaultElection(), database, store, hook);
      opened = fences;
    }
    return fences;
  }

  /** X5: only the tokens of the configured engine may reach the rows that all replicas share. */
  private FenceRows chooseRows(Surroundings application) {
    FenceRows rows = rowsOfRun(application);
    return rows != FenceRows.SHARED && application.settings().flag(SEPARATE_ROWS)
        ? rows
        : FenceRows.SHARED;
  }

  /** Returns the surroundings of a test or dev mode that elects alone or has a fake. */
  public Optional<Surroundings> ofLoneRun() {
    return Optional.of(surroundings.get()).filter(run -> rowsOfRun(run) != FenceRows.SHARED);
  }

  /** Returns whether this is a test that has the default engine of tests, and no fake. */
  public boolean isOrdinaryTest() {
    return rowsOfRun.get() == FenceRows.TEST && !hasFake(surroundings.get());
  }

  private FenceRows rowsOfRun(Surroundings application) {
    FenceRows rows = rowsOfRun.get();
    return rows == FenceRows.SHARED && hasFake(application) ? FenceRows.TEST : rows;
  }

  private static boolean hasFake(Surroundings application) {
    return application.resources() instanceof ApplicationBeans beans
        && beans.all(TestKit.class).findAny().isPresent();
  }

  /** Returns the name of the data source that fenced methods write to; empty for the default. */
  public static Optional<String> dataSourceName(Settings settings) {
    return settings
        .text(KEY)
        .or(() -> settings.text("election.jdbc.datasource"))
        .filter(name -> !name.equals(DEFAULT));
  }

  /** The leases may have a pool of their own, so their key does not choose among several beans. */
  private static DataSource dataSource(
      String method, Settings settings, ApplicationResources resources) {
    Optional<String> name = dataSourceName(settings);
    Optional<DataSource> onlyBean = Optional.empty();
    String remedy = "; name the one that it writes to in " + KEY;
    if (settings.text(KEY).isEmpty() && resources instanceof ApplicationBeans application) {
      List<DataSource> beans = application.all(DataSource.class).toList();
      if (beans.size() > 1) {
        throw refusal(
            method,
            "the application has several data sources"
                + remedy
                + ", or write "
                + DEFAULT
                + " for the default one");
      }
      if (name.isEmpty() && beans.isEmpty()) {
        // A server's default data source is often a private database, in which no fence would meet
        // another.
        throw refusal(method, "the application has no data source bean" + remedy);
      }
      onlyBean = name.isEmpty() ? beans.stream().findFirst() : Optional.empty();
    }
    Optional<DataSource> found = resources.find(DataSource.class, name);
    String missing = name.map(text -> "data source '" + text + "'").orElse("default data source");
    return (found.isPresent() ? found : onlyBean)
        .orElseThrow(() -> refusal(method, "the application has no " + missing + remedy));
  }

  /** Returns the failure of a start that would ignore a {@code @Fenced}. */
  public static StartRefusedException unguarded(String method) {
    return refusal(
        method,
        "no bean guards it; write @Fenced together with @LeaderOnly or @Exclusive on the method that does the work; for a lock for each key add @LockKey, and inside callExclusively use JdbcFences");
  }

  /** Returns the failure of a start that cannot fence a method. */
  public static StartRefusedException refusal(String method, String reason) {
    return new StartRefusedException("%s cannot be fenced: %s", method, reason);
  }

  /** Notes that the tokens of this application begin anew in each test; see FencesOfTests. */
  public void serveTest() {
    isTest = true;
  }

  /** Sets the rows that this kind of run needs. The first fenced method asks for them. */
  public void chooseRowsBy(Supplier<FenceRows> rows) {
    rowsOfRun = rows;
  }

  /** Returns the table, if a method is fenced. */
  public Optional<FenceStore> store() {
    return Optional.ofNullable(opened).map(OpenFences::store);
  }

  /** Refuses the start if a method is fenced and there can be no table. An outage is no reason. */
  public void requireTable() {
    OpenFences fences = opened;
    if (fences != null) {
      Optional<String> reason = fences.store().refusal();
      if (reason.isPresent()) {
        close();
        throw refusal(fences.firstMethod(), reason.get());
      }
    }
  }

  /** Ends the threads. The fences still work if the application starts again. */
  public void close() {
    OpenFences fences = opened;
    if (fences != null) {
      fences.store().close();
    }
  }
}
