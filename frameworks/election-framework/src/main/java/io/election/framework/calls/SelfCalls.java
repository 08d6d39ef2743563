package io.election.framework.calls;

import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.log.QueuedLogger;
import io.election.framework.calls.ThisCallReader.Call;
import io.election.framework.internal.GuardAnnotation;
import io.election.framework.internal.KeyMark;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds a bean's calls of its own {@code @LeaderOnly} or {@link Exclusive} method from a method
 * that the same election does not guard. Such a call passes the proxy, and would run unguarded. So
 * may a call of an {@code Exclusive} method in a lambda, since it can outlast the lock. The class
 * files of the bean and of all its supertypes show the calls; {@link ThisCallReader} says which are
 * found.
 *
 * <p>A call on a plain {@code this} is refused, and so is any other call that surely bypasses a
 * guard. The rest gets a warning, since the program may be right.
 */
public final class SelfCalls {

  private static final System.Logger LOG = QueuedLogger.create();
  private static final int BRIDGE = 0x40;
  private static final int SYNTHETIC = 0x1000;
  private static final Set<String> LOCKING = Set.of("runExclusively", "callExclusively");
  private static final Pattern ELECTION_TYPE =
      Pattern.compile("io/election/api/(Elections?|LeaderScheduler|LeaderCall)\\b");

  /** The container's call of a method. */
  private static final Call ENTRY =
      new Call(Call.Kind.VIRTUAL, "", "", String.valueOf(ThisCallReader.BEAN), false, true);

  private record Use(Class<?> bean, Method method, String election, boolean isFenced) {
    String description() {
      return LeaderOnlyRules.describe(bean, method);
    }

    boolean isExclusive() {
      return GuardAnnotation.reaches(Exclusive.class, bean, method);
    }
  }

  /**
   * The code of one method.
   *
   * @param owner the bean's type in which the method stands, or whose loader has its file
   * @param known its calls for each list of arguments
   */
  private record Body(
      Class<?> owner, ClassNode file, MethodNode code, Map<String, Set<Call>> known) {

    /** Reads the code once, and throws if it is unreadable. */
    Body(Class<?> owner, ClassNode file, MethodNode code) {
      this(owner, file, code, new HashMap<>());
      calls(ENTRY);
    }

    String signature() {
      return code.name + code.desc;
    }

    boolean isPrivate() {
      return Modifier.isPrivate(code.access);
    }

    Set<Call> calls(Call call) {
      return known.computeIfAbsent(
          call.arguments(), arguments -> ThisCallReader.read(file, code, arguments));
    }
  }

  /** The bean's class and its supertypes, each before those whose methods it may override. */
  private final List<Class<?>> types;

  /** In the order of the types. */
  private final List<Body> bodies = new ArrayList<>();

  private final Map<String, List<Body>> files = new HashMap<>();
  private final Map<String, Use> guarded = new HashMap<>();

  /** The calls that each method makes, itself or through others, if the container calls it. */
  private final Map<String, Set<Call>> reached = new LinkedHashMap<>();

  private final Map<Use, String> problems = new LinkedHashMap<>();
  private final Map<Use, String> warnings = new LinkedHashMap<>();

  /** Whether the code takes a lock without an annotation, so that a lambda may hold it. */
  private boolean locksInCode;

  /** Whether the code may find out by itself that this replica leads. */
  private boolean knowsElection;

  private SelfCalls(Class<?> bean, Map<Method, String> elections, Predicate<Method> isFenced) {
    this.types = hierarchy(bean);
    for (Class<?> type : types) {
      bodies.addAll(methods(type, internalName(type)));
    }
    elections.forEach(
        (method, election) ->
            guarded.put(signature(method), new Use(bean, method, election, isFenced.test(method))));
    // The proxy treats a bridge like the method behind it.
    for (Body body : bodies) {
      if ((body.code().access & BRIDGE) != 0) {
        for (Call call : body.calls(ENTRY)) {
          guarded.computeIfAbsent(body.signature(), bridge -> guarded.get(call.signature()));
        }
      }
    }
  }

  /**
   * Returns one line for each method that has a refused call, and warns of the other calls.
   *
   * @param elections the bean's guarded methods, each with the name of its election
   * @param callbacks the methods that the container calls even if they are private
   */
  public static List<String> problems(
      Class<?> bean, Map<Method, String> elections, Collection<Method> callbacks) {
    return problems(
        bean, elections, callbacks, method -> GuardAnnotation.find(method, Fenced.class) != null);
  }

  /** The same for a framework in which a method can inherit {@link Fenced}. */
  public static List<String> problems(
      Class<?> bean,
      Map<Method, String> elections,
      Collection<Method> callbacks,
      Predicate<Method> isFenced) {
    if (elections.isEmpty()) {
      return List.of();
    }
    SelfCalls found = new SelfCalls(bean, elections, isFenced);
    Set<String> called = callbacks.stream().map(SelfCalls::signature).collect(Collectors.toSet());
    Set<String> overridden = new HashSet<>();
    for (Body body : found.bodies) {
      boolean isEntry =
          body.isPrivate()
              ? called.contains(body.signature())
              : (body.owner() == bean || !body.signature().startsWith("<init>"))
                  && overridden.add(body.signature())
                  && (body.code().access & (SYNTHETIC | BRIDGE)) != SYNTHETIC;
      if (isEntry && !Modifier.isStatic(body.code().access)) {
        Set<Call> seen =
            found.reached.computeIfAbsent(body.signature(), key -> new LinkedHashSet<>());
        found.follow(body.owner(), body.calls(ENTRY), ENTRY, seen);
      }
    }
    found.reached.forEach((entry, calls) -> calls.forEach(call -> found.check(entry, call)));
    found.warnings.keySet().removeAll(found.problems.keySet());
    found.warnings.values().forEach(line -> LOG.log(Level.WARNING, line));
    return List.copyOf(found.problems.values());
  }

  private static String signature(Method method) {
    return method.getName()
        + MethodType.methodType(method.getReturnType(), method.getParameterTypes())
            .toMethodDescriptorString();
  }

  private static String internalName(Class<?> type) {
    return type.getName().replace('.', '/');
  }

  private static List<Class<?>> hierarchy(Class<?> bean) {
    List<Class<?>> types = new ArrayList<>();
    Set<Class<?>> interfaces = new LinkedHashSet<>();
    for (Class<?> type = bean; type != null && type != Object.class; type = type.getSuperclass()) {
      types.add(type);
      addInterfaces(type, interfaces);
    }
    interfaces.stream()
        .sorted(
            Comparator.comparingLong(
                type -> interfaces.stream().filter(type::isAssignableFrom).count()))
        .forEach(types::add);
    return types;
  }

  private static void addInterfaces(Class<?> type, Set<Class<?>> interfaces) {
    for (Class<?> implemented : type.getInterfaces()) {
      interfaces.add(implemented);
      addInterfaces(implemented, interfaces);
    }
  }

  private List<Body> methods(Class<?> neighbour, String name) {
    Function<ClassNode, Collection<Body>> all =
        file -> file.methods.stream().map(code -> new Body(neighbour, file, code)).toList();
    return files.computeIfAbsent(name, key -> read(neighbour, name, all));
  }

  private <T> List<T> read(
      Class<?> neighbour, String name, Function<ClassNode, Collection<T>> reader) {
    try {
      byte[] bytes = ClassBytes.read(neighbour, name);
      if (bytes == null) {
        return List.of();
      }
      ClassNode file = ClassFile.parse(bytes);
      locksInCode |= ClassFile.refersTo(file, LOCKING);
      // A class file has the name of each type that it uses as plain text.
      knowsElection |= ELECTION_TYPE.matcher(new String(bytes, StandardCharsets.ISO_8859_1)).find();
      return List.copyOf(reader.apply(file));
    } catch (IOException | RuntimeException unreadable) {
      LOG.log(
          Level.WARNING,
          "the class file of "
              + name.replace('/', '.')
              + " cannot be read ("
              + unreadable
              + "), so check yourself that it calls no @LeaderOnly or @Exclusive method of its own object: such a call runs unguarded");
      return List.of();
    }
  }

  private void follow(Class<?> owner, Collection<Call> calls, Call earlier, Set<Call> seen) {
    for (Call written : calls) {
      Call call = written.after(earlier);
      if (!seen.add(call)) {
        continue;
      }
      if (call.kind() == Call.Kind.NEW_INNER) {
        List<Call> inner = read(owner, call.owner(), file -> ThisCallReader.readInner(file, call));
        follow(owner, inner, call, seen);
      } else {
        (call.kind() == Call.Kind.STATIC ? staticTarget(call) : target(call))
            .ifPresent(called -> follow(called.owner(), called.calls(call), call, seen));
      }
    }
  }

  private void check(String entry, Call call) {
    Use use = guarded.get(call.signature());
    if (use == null || call.kind() == Call.Kind.STATIC || call.kind() == Call.Kind.NEW_INNER) {
      return;
    }
    Use ofEntry = guarded.get(entry);
    String name = entry.substring(0, entry.indexOf('('));
    String caller = name.equals("<init>") ? "the constructor" : name + "()";
    if (!KeyMark.of(use.bean(), use.method()).isEmpty()) {
      // A bridge, and an override that calls super, pass on the key whose lock they hold.
      if (!use.equals(ofEntry) || call.isDeferred() || !isOwnCall(entry, call)) {
        report(
            use,
            call.isPlain() || call.isAlwaysOnBean(),
            caller
                + " calls it on the same object, past the proxy, so it would run without the lock of its key; move the method to another bean");
      }
    } else if (!hasElection(entry, use)) {
      boolean mayBeGuarded = isCalled(entry, use) || (locksInCode && mayBeTask(entry, call));
      report(
          use,
          call.isPlain() || (surelyBypasses(use, call) && !mayBeGuarded),
          caller
              + " calls it on the same object, past the proxy, so it would run "
              + (use.isExclusive() ? "without the lock; " : "on every replica; ")
              + "move the method to another bean, or "
              + (ofEntry == null
                  ? "annotate the caller unless it runs at the start or stop"
                  : "give the caller the same name"));
    } else if (call.isDeferred() && use.isExclusive()) {
      report(
          use,
          call.isPlain(),
          caller
              + " calls it on the same object in a lambda or an inner class, past the proxy, so it could run later or on another thread without the lock; call it in a plain loop, or move the method to another bean");
    } else if (ofEntry != null && use.isFenced() && !ofEntry.isFenced()) {
      (call.isPlain() || surelyBypasses(use, call) ? problems : warnings)
          .putIfAbsent(
              use,
              use.description()
                  + " cannot be fenced: "
                  + ofEntry.description()
                  + " calls it on the same object, past the proxy; add @Fenced to the caller");
    }
  }

  private boolean surelyBypasses(Use use, Call call) {
    return call.isAlwaysOnBean() && (use.isExclusive() || !knowsElection);
  }

  private boolean isOwnCall(String entry, Call call) {
    return call.kind() != Call.Kind.VIRTUAL
        || bodies.stream()
            .filter(body -> body.signature().equals(entry))
            .findFirst()
            .filter(body -> (body.code().access & BRIDGE) != 0)
            .isPresent();
  }

  private boolean hasElection(String method, Use use) {
    Use other = guarded.get(method);
    return other != null && other.election().equals(use.election());
  }

  /** Returns whether a method of the same bean and election calls this one. */
  private boolean isCalled(String method, Use use) {
    return reached.entrySet().stream()
        .filter(entry -> hasElection(entry.getKey(), use))
        .flatMap(entry -> entry.getValue().stream())
        .anyMatch(call -> call.signature().equals(method));
  }

  /** Returns whether the bean may make this call in a task that it passes to other code. */
  private boolean mayBeTask(String entry, Call call) {
    return call.isDeferred()
        || entry.startsWith("run()")
        || entry.startsWith("call()")
        || reached.values().stream()
            .flatMap(Set::stream)
            .anyMatch(other -> other.isDeferred() && other.signature().equals(entry));
  }

  private void report(Use use, boolean isRefused, String reason) {
    if (isRefused) {
      problems.putIfAbsent(use, LeaderOnlyRules.refusal(use.bean(), use.method(), reason));
    } else {
      warnings.putIfAbsent(use, use.description() + " may run unguarded: " + reason);
    }
  }

  /** Reads only the bean's packages, where a compiler puts its helper methods too. */
  private Optional<Body> staticTarget(Call call) {
    String inPackage = call.owner().replaceFirst("/?[^/]*$", "").replace('/', '.');
    Class<?> named = named(call);
    return Stream.concat(
            types.stream()
                .filter(type -> type.getPackageName().equals(inPackage))
                .flatMap(type -> methods(type, call.owner()).stream()),
            bodies.stream().filter(inherited -> inherited.owner().isAssignableFrom(named)))
        .filter(body -> body.signature().equals(call.signature()))
        .findFirst();
  }

  private Class<?> named(Call call) {
    return types.stream()
        .filter(type -> internalName(type).equals(call.owner()))
        .findFirst()
        .orElse(Object.class);
  }

  /** Chooses among overriding methods as the JVM does. */
  private Optional<Body> target(Call call) {
    Class<?> named = named(call);
    List<Body> candidates =
        bodies.stream().filter(body -> body.signature().equals(call.signature())).toList();
    return candidates.stream()
        .filter(body -> body.isPrivate() && body.owner() == named)
        .findFirst()
        .or(
            () ->
                candidates.stream()
                    .filter(body -> !body.isPrivate())
                    .filter(
                        body ->
                            call.kind() == Call.Kind.VIRTUAL
                                || body.owner().isAssignableFrom(named))
                    .findFirst());
  }
}
