package io.election.framework.entities;

import io.election.api.Elections;
import io.election.api.Registration;
import io.election.engine.loop.GrantedCall;
import io.election.framework.ApplicationElections;
import io.election.framework.ElectionRuntime;
import io.election.framework.entities.HeldSession.Scope;
import io.election.framework.entities.model.Program;
import io.election.framework.entities.model.Trials;
import io.election.member.keys.KeySource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.hibernate.Version;
import org.hibernate.bytecode.enhance.spi.DefaultEnhancementContext;
import org.hibernate.bytecode.enhance.spi.Enhancer;
import org.hibernate.bytecode.enhance.spi.UnloadedField;
import org.hibernate.bytecode.internal.bytebuddy.BytecodeProviderImpl;
import org.jspecify.annotations.Nullable;

/**
 * Judges programs on PostgreSQL, with the plain or the enhanced model. It needs no test library, so
 * that {@code SpringVersionsTest} can run it on the oldest Hibernate.
 */
public final class Oracle implements AutoCloseable {

  /** How a run ends, compared with one in which everybody has a new session. */
  public enum Ending {
    RIGHT,
    FAILS,
    WRONG
  }

  /** What Election has done wrong. */
  public enum Fault {
    NONE,
    /** The call is silently wrong where plain Hibernate is right or fails. */
    WORSE_THAN_PLAIN,
    /** The call is as wrong as plain Hibernate, although the guide promises the right result. */
    WRONG,
    FAILS_WITHOUT_CAUSE,
    FAILS_BUT_STORES,
    /** The caller's objects show other values than without Election, although no rival acted. */
    CHANGES_VIEW,
    /** A program that takes no lock has other statements or results. */
    ACTS_WITHOUT_LOCK
  }

  /** How a program ends without Election and with it. */
  public record Verdict(
      Ending plain, Ending ours, Fault fault, String detail, @Nullable Throwable failure) {
    boolean isLike(Verdict other) {
      return fault == other.fault && Objects.equals(typeOf(failure), typeOf(other.failure));
    }

    private static @Nullable Class<?> typeOf(@Nullable Throwable failure) {
      return failure == null ? null : failure.getClass();
    }
  }

  /** What both copies of {@link Trials} have in common. */
  public interface Judge {
    Verdict judge(String program);

    void close();
  }

  /** A program with a name, and its endings without Election and with it. */
  record Case(String name, Ending plain, Ending ours, Program program) {
    @Override
    public String toString() {
      return name;
    }
  }

  private static final int MOST_FAULTS = Integer.getInteger("entities.faults", 3);

  private final ApplicationElections application =
      new ApplicationElections(
          () ->
              ElectionRuntime.builder(KeySource.of(Map.of("election.client.ttl", "5m")), "shop")
                  .inProcess());
  private final Judge plain;
  private final Judge enhanced;

  Oracle(String url) throws ReflectiveOperationException, SQLException {
    application.start();
    ClassLoader loader = Oracle.class.getClassLoader();
    plain = load(loader, url, "plain");
    enhanced = load(new Enhancing(loader), url, "enhanced");
  }

  /** Judges the named cases, and as many seeds as the second argument says, at this JDBC URL. */
  public static void main(String[] arguments) throws Exception {
    try (Oracle oracle = new Oracle(arguments[0])) {
      for (Case named : cases()) {
        Verdict verdict = oracle.judge(named.program());
        if (verdict.fault() != Fault.NONE || verdict.ours() != named.ours()) {
          throw new AssertionError(named + ": " + verdict, verdict.failure());
        }
      }
      System.out.println(oracle.requireNoFault(1, Long.parseLong(arguments[1])));
    }
  }

  /** Takes Election's step for a body that shares this session, or suspends its transaction. */
  public static Registration afterGrant(GrantedCall grant, Object session, boolean suspends) {
    return Entities.afterGrant(
        grant, List.of(session), suspends ? Scope.ARGUMENTS : Scope.ALL, same -> same);
  }

  static List<Case> cases() throws IOException {
    try (InputStream file = Objects.requireNonNull(Oracle.class.getResourceAsStream("cases.txt"))) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> line.split(" *\\| *", -1))
          .map(
              cells ->
                  new Case(
                      cells[0],
                      Ending.valueOf(cells[1]),
                      Ending.valueOf(cells[2]),
                      Program.parse(cells[3])))
          .toList();
    }
  }

  /** Judges the programs of these seeds, and returns a count of their endings. */
  String requireNoFault(long first, long count) {
    Map<String, Integer> endings = new TreeMap<>();
    List<String> faults = new ArrayList<>();
    int failures = 0;
    for (long seed = first; seed < first + count && faults.size() < MOST_FAULTS; seed++) {
      Program program = Program.of(seed);
      Verdict verdict = judge(program);
      endings.merge(verdict.plain() + " becomes " + verdict.ours(), 1, Integer::sum);
      failures += verdict.ours() == Ending.FAILS ? 1 : 0;
      if (verdict.fault() != Fault.NONE) {
        Program least = program.shrunk(less -> judge(less).isLike(verdict));
        faults.add(
            "seed %d: %s: %s%n  %s".formatted(seed, verdict.fault(), least, judge(least).detail()));
      }
    }
    if (failures > 1 + count / 3) {
      faults.add(failures + " programs fail, so too few check a result");
    }
    String summary = "Hibernate " + Version.getVersionString() + ": " + endings;
    if (!faults.isEmpty()) {
      throw new AssertionError(summary + "\n" + String.join("\n", faults));
    }
    return summary;
  }

  Verdict judge(Program program) {
    Judge judge = program.isEnhanced() ? enhanced : plain;
    return judge.judge(program.toString());
  }

  private Judge load(ClassLoader loader, String url, String schema)
      throws ReflectiveOperationException, SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("create schema " + schema);
    }
    return (Judge)
        loader
            .loadClass(Trials.class.getName())
            .getConstructor(String.class, Elections.class)
            .newInstance(url + "&currentSchema=" + schema, application.runtime().elections());
  }

  @Override
  public void close() {
    enhanced.close();
    plain.close();
    application.stop();
  }

  /** Gives the model lazy attributes and its own tracking of changes, as Quarkus does. */
  private static final class Enhancing extends ClassLoader {
    private final Enhancer enhancer =
        new BytecodeProviderImpl()
            .getEnhancer(
                new DefaultEnhancementContext() {
                  @Override
                  public boolean doBiDirectionalAssociationManagement(UnloadedField field) {
                    return false;
                  }
                });

    Enhancing(ClassLoader parent) {
      super(parent);
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      Class<?> known = findLoadedClass(name);
      if (known != null || !name.startsWith(Program.class.getPackageName())) {
        return known != null ? known : super.loadClass(name, resolve);
      }
      try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
        if (file == null) {
          throw new ClassNotFoundException(name);
        }
        byte[] plain = file.readAllBytes();
        byte[] bytes = Objects.requireNonNullElse(enhancer.enhance(name, plain), plain);
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException unreadable) {
        throw new ClassNotFoundException(name, unreadable);
      }
    }
  }
}
