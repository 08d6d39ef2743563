package io.election.framework.calls;

import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.log.QueuedLogger;
import io.election.framework.calls.ThisCallReader.Call;
import io.election.framework.internal.GuardAnnotation;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Refuses a bean that calls its own {@code @LeaderOnly} method from a method that the same election
 * does not guard. Such a call passes the proxy, and would run on every replica. The class files of
 * the bean and of all its supertypes show the calls; {@link ThisCallReader} says which are found.
 *
 * <p>A call of an {@link Exclusive} method in a lambda is refused too, since it may outlast the
 * lock.
 */
public final class SelfCalls {

  private static final int BRIDGE = 0x40;
  private static final int SYNTHETIC = 0x1000;

  private record Use(Class<?> bean, Method method, String election, boolean isFenced) {
    String description() {
      return LeaderOnlyRules.describe(bean, method);
    }
  }

  /**
   * The code of one method.
   *
   * @param signature its name and descriptor
   */
  private record Body(Class<?> owner, String signature, int access, Set<Call> calls) {

    boolean isPrivate() {
      return Modifier.isPrivate(access);
    }
  }

  /** The bean's class and its supertypes, each before those whose methods it may override. */
  private final List<Class<?>> types;

  /** In the order of the types. */
  private final List<Body> bodies = new ArrayList<>();

  private final Map<String, Use> guarded = new HashMap<>();
  private final Map<Use, String> problems = new LinkedHashMap<>();

  private SelfCalls(Class<?> bean, Map<Method, String> elections, Predicate<Method> isFenced) {
    this.types = hierarchy(bean);
    for (Class<?> type : types) {
      bodies.addAll(read(type, internalName(type)));
    }
    elections.forEach(
        (method, election) ->
            guarded.put(signature(method), new Use(bean, method, election, isFenced.test(method))));
    // The proxy treats a bridge like the method behind it.
    for (Body body : bodies) {
      if ((body.access() & BRIDGE) != 0) {
        for (Call call : body.calls()) {
          guarded.computeIfAbsent(body.signature(), bridge -> guarded.get(call.signature()));
        }
      }
    }
  }

  /**
   * Returns one line for each method that has such a call.
   *
   * @param elections the bean's guarded methods, each with the name of its election
   * @param callbacks the methods that the container calls even if they are private
   */
  public static List<String> problems(
      Class<?> bean, Map<Method, String> elections, Collection<Method> callbacks) {
    return problems(bean, elections, callbacks, method -> method.isAnnotationPresent(Fenced.class));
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
                  && (body.access() & (SYNTHETIC | BRIDGE)) != SYNTHETIC;
      if (isEntry) {
        found.follow(body.signature(), body, false, new HashSet<>());
      }
    }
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

  /** Reads the instance methods in the file of a type, or in that of one of its inner classes. */
  private static List<Body> read(Class<?> type, String file) {
    List<Body> bodies = new ArrayList<>();
    boolean isInner = !file.equals(internalName(type));
    try {
      byte[] bytes = ClassBytes.read(type, file);
      if (bytes != null) {
        ClassFile read = new ClassFile(bytes);
        for (ClassFile.Code method : read.methods()) {
          if (!Modifier.isStatic(method.access())) {
            Set<Call> calls = ThisCallReader.read(read, file, isInner, method.instructions());
            bodies.add(new Body(type, method.name() + method.descriptor(), method.access(), calls));
          }
        }
      }
    } catch (IOException | RuntimeException unreadable) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              "the class file of "
                  + file.replace('/', '.')
                  + " cannot be read ("
                  + unreadable
                  + "), so check yourself that it calls no @LeaderOnly method of its own object: such a call runs on every replica");
    }
    return bodies;
  }

  private void follow(String entry, Body caller, boolean isDeferred, Set<Call> seen) {
    for (Call written : caller.calls()) {
      Call call = isDeferred ? written.deferred() : written;
      if (!seen.add(call)) {
        continue;
      }
      if (call.kind() == Call.Kind.NEW_INNER) {
        read(caller.owner(), call.owner()).forEach(inner -> follow(entry, inner, true, seen));
      } else {
        check(entry, call);
        target(call).ifPresent(called -> follow(entry, called, call.isDeferred(), seen));
      }
    }
  }

  private void check(String entry, Call call) {
    Use ofEntry = guarded.get(entry);
    Use use = guarded.get(call.signature());
    String name = entry.substring(0, entry.indexOf('('));
    String caller = name.equals("<init>") ? "the constructor" : name + "()";
    if (use != null && (ofEntry == null || !ofEntry.election().equals(use.election()))) {
      refuse(
          use,
          caller
              + " calls it on the same object, past the proxy, so it would run on every replica; "
              + (ofEntry == null ? "annotate the caller" : "give the caller the same name")
              + ", or move the method to another bean");
    } else if (use != null
        && call.isDeferred()
        && GuardAnnotation.reaches(Exclusive.class, use.bean(), use.method())) {
      refuse(
          use,
          caller
              + " calls it on the same object in a lambda or an inner class, past the proxy, so it could run later or on another thread without the lock; call it in a plain loop, or move the method to another bean");
    } else if (use != null && ofEntry != null && use.isFenced() && !ofEntry.isFenced()) {
      problems.putIfAbsent(
          use,
          use.description()
              + " cannot be fenced: "
              + ofEntry.description()
              + " calls it on the same object, past the proxy; add @Fenced to the caller");
    }
  }

  private void refuse(Use use, String reason) {
    problems.putIfAbsent(use, LeaderOnlyRules.refusal(use.bean(), use.method(), reason));
  }

  /** Chooses among overriding methods as the JVM does. */
  private Optional<Body> target(Call call) {
    Class<?> named =
        types.stream()
            .filter(type -> internalName(type).equals(call.owner()))
            .findFirst()
            .orElse(Object.class);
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
