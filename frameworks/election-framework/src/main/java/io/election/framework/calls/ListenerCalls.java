package io.election.framework.calls;

import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.log.QueuedLogger;
import io.election.framework.internal.GuardAnnotation;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds an unguarded listener's call of a method that a follower skips, after which the broker
 * would count the message as handled. It reads the listener's own code: the method, those of its
 * class that it calls, and their lambdas and anonymous classes. A written {@code SKIP} is accepted.
 * Which other code a listener reaches shows only at run time, where such a call throws.
 */
public final class ListenerCalls {

  /** A call through such a type, as of {@code Runnable.run}, says nothing of its receiver. */
  private static final Pattern GENERAL_TYPE =
      Pattern.compile("(java|jakarta|kotlin|org\\.springframework(?!\\.samples))\\..*");

  /**
   * A guarded method of a bean class.
   *
   * @param skips whether it is {@link LeaderOnly}, and a follower skips it without being told to
   */
  public record Callee(Class<?> bean, Method method, boolean skips) {

    /** Takes the answer that a follower really gives. */
    public static Callee of(Class<?> bean, Method method, OnFollower answer) {
      return new Callee(bean, method, answer == OnFollower.UNSTATED);
    }
  }

  private record Call(String owner, String name, String descriptor, boolean isVirtual) {}

  private final List<Callee> guarded;
  private final Map<String, Optional<ClassNode>> files = new HashMap<>();

  /** Takes the guarded methods of all beans. */
  public ListenerCalls(List<Callee> guarded) {
    this.guarded = List.copyOf(guarded);
  }

  /** Returns false if no listener can have such a call. */
  public boolean arePossible() {
    return guarded.stream().anyMatch(Callee::skips);
  }

  /** Returns the line that refuses a listener whose messages no other replica gets. */
  public Optional<String> problem(Class<?> bean, Method listener) {
    Call entry = new Call(name(bean), listener.getName(), Type.getMethodDescriptor(listener), true);
    List<Callee> reached = new ArrayList<>();
    if (callees(bean, entry).isEmpty()) {
      follow(bean, entry, new HashSet<>(), reached);
    }
    return reached.stream()
        .filter(Callee::skips)
        .findFirst()
        .map(callee -> refusal(LeaderOnlyRules.describe(bean, listener), callee));
  }

  private static String refusal(String listener, Callee callee) {
    return listener
        + " would lose its messages on followers, because it calls "
        + LeaderOnlyRules.describe(callee.bean(), callee.method())
        + ", which they skip; on "
        + callee.method().getName()
        + "(), replace @LeaderOnly with @Exclusive, or write onFollower = THROW if a failed message is delivered again, or onFollower = SKIP if the skip is intended; or change the listener: let only the leader consume (in Spring with @LeaderOnly, otherwise inside Election.runAsLeader), or add @ReceivesBroadcast if each replica gets its own copy";
  }

  private void follow(Class<?> bean, Call call, Set<Call> seen, List<Callee> reached) {
    if (!seen.add(call)) {
      return;
    }
    List<Callee> callees = callees(bean, call);
    reached.addAll(callees);
    if (callees.isEmpty()) {
      ownCode(bean, call)
          .flatMap(code -> Stream.of(code.instructions.toArray()))
          .flatMap(ListenerCalls::calls)
          .toList()
          .forEach(next -> follow(bean, next, seen, reached));
    }
  }

  private static Stream<Call> calls(AbstractInsnNode instruction) {
    if (instruction instanceof InvokeDynamicInsnNode site) {
      return Stream.of(site.bsmArgs)
          .filter(Handle.class::isInstance)
          .map(Handle.class::cast)
          .map(
              to ->
                  new Call(
                      to.getOwner(),
                      to.getName(),
                      to.getDesc(),
                      to.getTag() != Opcodes.H_INVOKESPECIAL
                          && to.getTag() != Opcodes.H_INVOKESTATIC));
    }
    return instruction instanceof MethodInsnNode to
        ? Stream.of(
            new Call(
                to.owner,
                to.name,
                to.desc,
                to.getOpcode() != Opcodes.INVOKESPECIAL && to.getOpcode() != Opcodes.INVOKESTATIC))
        : Stream.empty();
  }

  /** Returns the code that a call runs, if it belongs to the listener's class. */
  private Stream<MethodNode> ownCode(Class<?> bean, Call call) {
    List<Class<?>> types = MessageRules.supertypes(bean).filter(type -> !isGeneral(type)).toList();
    Optional<Class<?>> owner =
        types.stream().filter(type -> name(type).equals(call.owner())).findFirst();
    if (owner.isEmpty()) {
      return types.stream()
          .filter(type -> call.name().equals("<init>") && call.owner().startsWith(name(type) + "$"))
          .flatMap(type -> file(type, call.owner()).stream())
          .filter(inner -> inner.outerClass != null)
          .flatMap(inner -> inner.methods.stream());
    }
    boolean isPrivate = code(owner.get(), call).anyMatch(code -> Modifier.isPrivate(code.access));
    return types.stream()
        .filter(type -> (call.isVirtual() && !isPrivate) || type.isAssignableFrom(owner.get()))
        .flatMap(type -> code(type, call))
        .filter(code -> code.instructions.size() > 0)
        .limit(1);
  }

  private Stream<MethodNode> code(Class<?> type, Call call) {
    return file(type, name(type)).stream()
        .flatMap(file -> file.methods.stream())
        .filter(code -> code.name.equals(call.name()) && code.desc.equals(call.descriptor()));
  }

  /** A call that names one of the listener's own classes goes to no other bean. */
  private List<Callee> callees(Class<?> bean, Call call) {
    boolean isOwn =
        MessageRules.supertypes(bean)
            .anyMatch(type -> !type.isInterface() && name(type).equals(call.owner()));
    return guarded.stream()
        .filter(callee -> (!isOwn || callee.bean() == bean) && mayReach(call, callee))
        .toList();
  }

  private static boolean mayReach(Call call, Callee callee) {
    Method method = callee.method();
    // Kotlin's function for default arguments takes the receiver and the same parameters first.
    boolean hasDefaults = call.name().equals(method.getName() + "$default");
    if (!hasDefaults && !call.name().equals(method.getName())) {
      return false;
    }
    return MessageRules.supertypes(callee.bean())
            .anyMatch(type -> !isGeneral(type) && name(type).equals(call.owner()))
        && versions(callee)
            .map(version -> List.of(Type.getArgumentTypes(version)))
            .anyMatch(
                parameters -> {
                  List<Type> given = List.of(Type.getArgumentTypes(call.descriptor()));
                  return parameters.equals(
                      hasDefaults && given.size() >= 3
                          ? given.subList(1, given.size() - 2)
                          : given);
                });
  }

  /** Returns the method, and then those that it overrides. */
  private static Stream<Method> versions(Callee callee) {
    return Stream.concat(
        Stream.of(callee.method()),
        MessageRules.supertypes(callee.bean())
            .flatMap(type -> GuardAnnotation.versions(callee.method(), type)));
  }

  private Optional<ClassNode> file(Class<?> neighbour, String name) {
    return files.computeIfAbsent(name, key -> read(neighbour, name));
  }

  private static Optional<ClassNode> read(Class<?> neighbour, String name) {
    try {
      return Optional.ofNullable(ClassBytes.read(neighbour, name)).map(ClassFile::parseWhole);
    } catch (IOException | RuntimeException unreadable) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              "the class file of "
                  + name.replace('/', '.')
                  + " cannot be read ("
                  + unreadable
                  + "), so check yourself that no unguarded listener in it calls a @LeaderOnly method");
      return Optional.empty();
    }
  }

  private static boolean isGeneral(Class<?> type) {
    return GENERAL_TYPE.matcher(type.getName()).matches();
  }

  private static String name(Class<?> type) {
    return Type.getInternalName(type);
  }
}
