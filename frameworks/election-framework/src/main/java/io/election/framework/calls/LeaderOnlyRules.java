package io.election.framework.calls;

import static io.election.api.internal.results.LateResults.LATE_TYPES;
import static io.election.api.internal.results.LateResults.LAZY_TYPES;
import static io.election.api.internal.results.LateResults.PUBLISHERS;

import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.framework.internal.GuardAnnotation;
import java.lang.reflect.MalformedParameterizedTypeException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which uses of {@link LeaderOnly} and {@link Exclusive} are refused. Types are given by
 * name, so that the rules also serve a build that loads no class. Each problem is one line that
 * names the method and the remedy.
 */
public final class LeaderOnlyRules {

  /** Other libraries read {@code #id} and <code>{id}</code> as an argument of the method. */
  private static final Pattern KEY_IN_NAME =
      Pattern.compile("(?<!\\p{Alnum})#\\p{Alpha}|#\\{|(?<!\\$)\\{.*}");

  private final List<String> asynchronous;

  /**
   * Makes the rules of one framework.
   *
   * @param asynchronous the class names of the result types whose end the layer follows, such as
   *     {@code java.util.concurrent.CompletionStage}
   */
  public LeaderOnlyRules(String... asynchronous) {
    this.asynchronous = List.of(asynchronous);
  }

  /** Whether the layer follows results of this type to their end. */
  public boolean covers(String type) {
    return asynchronous.contains(type);
  }

  /** Returns whether the work of a result of this type begins with a subscription. */
  public static boolean isPublisher(Class<?> returned) {
    return isAny(returned, PUBLISHERS);
  }

  /** Returns the type of the result, or of a part of it, that may work after the call. */
  public Optional<Class<?>> latePart(Method method) {
    Class<?> returned = method.getReturnType();
    return Stream.concat(
            Stream.<Class<?>>of(returned).filter(type -> !covers(type.getName())),
            argumentsOfResult(method))
        .filter(LeaderOnlyRules::worksLater)
        .findFirst();
  }

  /** A class that implements {@link Callable} may be data, such as a task that the call claims. */
  private static boolean worksLater(Class<?> type) {
    return isAny(type, LAZY_TYPES)
        || MessageRules.supertypes(type)
            .filter(each -> each != Callable.class || type == Callable.class)
            .anyMatch(each -> LATE_TYPES.contains(each.getName()));
  }

  private static Stream<Class<?>> argumentsOfResult(Method method) {
    try {
      return arguments(method.getGenericReturnType());
    } catch (TypeNotPresentException | MalformedParameterizedTypeException | LinkageError absent) {
      // The JVM runs a method without the classes of its type arguments.
      return Stream.empty();
    }
  }

  private static Stream<Class<?>> arguments(Type type) {
    return type instanceof ParameterizedType generic
        ? Stream.of(generic.getActualTypeArguments()).flatMap(LeaderOnlyRules::classes)
        : Stream.empty();
  }

  private static Stream<Class<?>> classes(Type type) {
    Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
    return raw instanceof Class<?> known
        ? Stream.concat(Stream.of(known), arguments(type))
        : Stream.empty();
  }

  private static boolean isAny(Class<?> type, Set<String> names) {
    return MessageRules.supertypes(type).map(Class::getName).anyMatch(names::contains);
  }

  /** Whether a follower answers with a completed or failed future. */
  public boolean isStage(Class<?> returned) {
    return covers(returned.getName()) && returned.isAssignableFrom(CompletableFuture.class);
  }

  /**
   * Whether a follower can skip a method without inventing a result.
   *
   * @param type the class name of the return type, or {@code void}
   * @param argument the class name of its first type argument; empty if it has none
   */
  public boolean canBeSkipped(String type, String argument) {
    return type.equals("void") || (covers(type) && argument.equals(Void.class.getName()));
  }

  /** The same for a loaded method. */
  public boolean canBeSkipped(Method method) {
    String argument =
        method.getGenericReturnType() instanceof ParameterizedType generic
            ? generic.getActualTypeArguments()[0].getTypeName()
            : "";
    return canBeSkipped(method.getReturnType().getName(), argument);
  }

  /** Describes a method that is to be skipped and returns a value. */
  public String cannotBeSkipped(String method, String returned) {
    return refusal(
        method,
        "it returns "
            + returned
            + ", so a call could not be skipped where this node does not lead; let it return "
            + skippableTypes()
            + ", or write @LeaderOnly(onFollower = THROW), or use @Exclusive to run it on any replica under a lock");
  }

  private String skippableTypes() {
    return asynchronous.stream()
        .map(type -> type.substring(type.lastIndexOf('.') + 1) + "<Void>")
        .collect(Collectors.joining(", ", "void, ", ""))
        .replaceFirst(", ([^,]*)$", " or $1");
  }

  /**
   * Applies the rules of {@link Exclusive}. They come first, for each guarded method.
   *
   * @param guard the annotation that the framework has found
   */
  public Optional<String> problemOfLock(Class<?> bean, Method method, GuardAnnotation guard) {
    return whyNoLock(bean, method, guard).map(why -> refusal(describe(bean, method), true, why));
  }

  private Optional<String> whyNoLock(Class<?> bean, Method method, GuardAnnotation guard) {
    if (GuardAnnotation.reaches(
        guard.isExclusive() ? LeaderOnly.class : Exclusive.class, bean, method)) {
      return Optional.of(
          "it is @LeaderOnly too, perhaps through its class, a supertype or another annotation; leave it only one of the two");
    } else if (!guard.isExclusive()) {
      return Optional.empty();
    } else if (guard.name().isEmpty()) {
      return Optional.of("its lock has no name; write @Exclusive(\"stock\")");
    } else if (seemsToReadArgument(guard.name())) {
      return Optional.of(
          "its name '"
              + guard.name()
              + "' is taken literally, so all calls would share one lock; give the lock a plain name and mark the parameter with @LockKey, or write ${key} for a configured value");
    } else if (latePart(method).isPresent()) {
      return Optional.of(
          "it returns a "
              + latePart(method).orElseThrow().getSimpleName()
              + ", whose steps would run after the call and without the lock; do the work inside the method, and return its result, such as a List, or move @Exclusive to a method of another bean that those steps call");
    } else if (guard.skips() && !canBeSkipped(method)) {
      return Optional.of(
          "it returns "
              + method.getGenericReturnType().getTypeName()
              + ", so a call could not be skipped; let it return "
              + skippableTypes()
              + ", or remove onBusy = SKIP");
    }
    return EarlyEnds.whyNoLock(bean, method);
  }

  /** The name may not be expanded yet, and a configured value counts as a plain word. */
  private static boolean seemsToReadArgument(String name) {
    return KEY_IN_NAME.matcher(name.replaceAll("\\$\\{[^{}]*}", "word")).find();
  }

  /**
   * Returns how a follower answers a direct call of a scheduled method. A scheduler ignores the
   * result, but any other caller needs one, so it gets an exception.
   */
  public OnFollower ofScheduled(Method method, OnFollower written) {
    return canBeSkipped(method) ? written : OnFollower.THROW;
  }

  /** Applies all rules to a loaded method of a bean class. */
  public Optional<String> problem(Class<?> bean, Method method, LeaderOnly annotation) {
    return problem(bean, method, annotation.onFollower());
  }

  /** The same with the answer that a follower really gives. */
  public Optional<String> problem(Class<?> bean, Method method, OnFollower onFollower) {
    String name = describe(bean, method);
    Optional<String> unreachable = whyNotIntercepted(method.getModifiers());
    if (unreachable.isPresent()) {
      return Optional.of(refusal(bean, method, unreachable.get()));
    }
    return onFollower != OnFollower.THROW && !canBeSkipped(method)
        ? Optional.of(cannotBeSkipped(name, method.getGenericReturnType().getTypeName()))
        : problemOfLazyResult(bean, method)
            .or(() -> problemOfLateListener(bean, method, onFollower));
  }

  /** Refuses the default on an event listener that cannot throw to the event's publisher. */
  public Optional<String> problemOfLateListener(
      Class<?> bean, Method method, OnFollower onFollower) {
    return onFollower == OnFollower.UNSTATED && FrameworkMethods.isLateListener(bean, method)
        ? Optional.of(
            refusal(
                describe(bean, method),
                "a follower would drop its event, and no exception would reach the publisher; make it @Exclusive if any replica may publish the event, or write onFollower = SKIP if only the leader or each replica does"))
        : Optional.empty();
  }

  /**
   * Refuses a job or a fenced method whose result begins its work after the call. Any other method
   * may return one, such as a leader's stream of events.
   */
  public Optional<String> problemOfLazyResult(Class<?> bean, Method method) {
    Class<?> returned = method.getReturnType();
    if (covers(returned.getName()) || !isAny(returned, LAZY_TYPES)) {
      return Optional.empty();
    }
    boolean isFenced = GuardAnnotation.isOnMethod(Fenced.class::equals, bean, method);
    return isFenced || FrameworkMethods.isScheduled(bean, method)
        ? Optional.of(
            refusal(
                bean,
                method,
                "it returns a "
                    + returned.getSimpleName()
                    + ", whose steps would run after the call and outside its "
                    + (isFenced ? "fence" : "job's run")
                    + "; do the work inside the method, and return its result, such as a List"))
        : Optional.empty();
  }

  /**
   * Refuses a method that does not state its answer, although only the application calls it. A
   * framework leaves out the further methods that it knows to be timers or listeners.
   */
  public Optional<String> problemOfDefault(Class<?> bean, Method method, OnFollower onFollower) {
    if (onFollower != OnFollower.UNSTATED || FrameworkMethods.includes(bean, method)) {
      return Optional.empty();
    }
    String name = describe(bean, method);
    return Optional.of(
        canBeSkipped(method)
            ? refusal(
                name,
                "it does not say what a follower does with a call; write onFollower = THROW if a request, a listener or a job calls it, or onFollower = SKIP if each replica makes the call")
            : cannotBeSkipped(name, method.getGenericReturnType().getTypeName()));
  }

  /** Says why no proxy or subclass can intercept a method with these {@link Modifier} flags. */
  public static Optional<String> whyNotIntercepted(int modifiers) {
    for (int flag : List.of(Modifier.STATIC, Modifier.PRIVATE, Modifier.FINAL)) {
      if ((modifiers & flag) != 0) {
        String word = Modifier.toString(flag);
        return Optional.of(
            "it is "
                + word
                + ", so calls to it are not intercepted; remove "
                + word
                + (flag == Modifier.PRIVATE ? ", and call it from another bean" : ""));
      }
    }
    return Optional.empty();
  }

  /** Returns the line that refuses a method or a class for this reason. */
  public static String refusal(String place, String reason) {
    return refusal(place, false, reason);
  }

  /** The same for either annotation. */
  public static String refusal(String place, boolean isExclusive, String reason) {
    return place + " cannot be " + (isExclusive ? "@Exclusive: " : "@LeaderOnly: ") + reason;
  }

  /** The same for the annotation that a loaded method has. */
  public static String refusal(Class<?> bean, Method method, String reason) {
    return refusal(
        describe(bean, method), GuardAnnotation.reaches(Exclusive.class, bean, method), reason);
  }

  /** Names a method as all messages do: {@code org.acme.Billing.send()}. */
  public static String describe(Class<?> owner, Method method) {
    // A repository of Spring Data is a proxy of its interface.
    Class<?> named = Proxy.isProxyClass(owner) ? owner.getInterfaces()[0] : owner;
    return named.getName() + "." + method.getName() + "()";
  }
}
