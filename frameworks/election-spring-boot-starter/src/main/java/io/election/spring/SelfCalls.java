package io.election.spring;

import io.election.spring.GuardedMethods.Use;
import io.election.spring.ThisCallReader.Call;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

/**
 * Refuses a bean that calls its own {@code @LeaderOnly} method from a method that the same election
 * does not guard. Such a call passes the proxy, and would run on every replica. The class files of
 * the bean and of all its supertypes show the calls; {@link ThisCallReader} says which are found.
 */
final class SelfCalls {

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

  private SelfCalls(Class<?> bean, Map<Method, Use> uses) {
    this.types = hierarchy(bean);
    for (Class<?> type : types) {
      bodies.addAll(read(type, Type.getInternalName(type)));
    }
    uses.forEach(
        (method, use) -> guarded.put(method.getName() + Type.getMethodDescriptor(method), use));
    // The proxy treats a bridge like the method behind it.
    for (Body body : bodies) {
      if ((body.access() & Opcodes.ACC_BRIDGE) != 0) {
        for (Call call : body.calls()) {
          guarded.computeIfAbsent(body.signature(), bridge -> guarded.get(call.signature()));
        }
      }
    }
  }

  static void refuse(Class<?> bean, Map<Method, Use> uses) {
    if (uses.isEmpty()) {
      return;
    }
    SelfCalls found = new SelfCalls(bean, uses);
    Set<String> overridden = new HashSet<>();
    for (Body body : found.bodies) {
      boolean isInherited = body.owner() != bean;
      if (!body.isPrivate()
          && !(isInherited && body.signature().startsWith("<init>"))
          && overridden.add(body.signature())
          && (body.access() & (Opcodes.ACC_SYNTHETIC | Opcodes.ACC_BRIDGE))
              != Opcodes.ACC_SYNTHETIC) {
        found.follow(body.signature(), body, new HashSet<>());
      }
    }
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
    boolean isInner = !file.equals(Type.getInternalName(type));
    ClassVisitor methods =
        new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
          @Override
          public @Nullable MethodVisitor visitMethod(
              int access, String name, String descriptor, String generic, String[] exceptions) {
            if (Modifier.isStatic(access) || Modifier.isAbstract(access)) {
              return null;
            }
            Body body = new Body(type, name + descriptor, access, new LinkedHashSet<>());
            bodies.add(body);
            return new ThisCallReader(file, isInner, body.calls()::add);
          }
        };
    try (InputStream bytes = type.getResourceAsStream("/" + file + ".class")) {
      // A generated class and a native image have no file.
      if (bytes != null) {
        new ClassReader(bytes).accept(methods, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
      }
    } catch (IOException | IllegalArgumentException unreadable) {
      // The advice works all the same; only this check is lost.
    }
    return bodies;
  }

  private void follow(String entry, Body caller, Set<Call> seen) {
    for (Call call : caller.calls()) {
      if (!seen.add(call)) {
        continue;
      }
      if (call.kind() == Call.Kind.NEW_INNER) {
        read(caller.owner(), call.owner()).forEach(inner -> follow(entry, inner, seen));
      } else {
        requireGuarded(entry, call.signature());
        target(call).ifPresent(called -> follow(entry, called, seen));
      }
    }
  }

  private void requireGuarded(String entry, String called) {
    Use ofEntry = guarded.get(entry);
    Use use = guarded.get(called);
    if (use != null && (ofEntry == null || !ofEntry.election().equals(use.election()))) {
      String name = entry.substring(0, entry.indexOf('('));
      throw GuardedMethods.refusal(
          use.description(),
          (name.equals("<init>") ? "the constructor" : name + "()")
              + " calls it on the same object, past the proxy, so it would run on every replica; annotate the caller, or move the method to another bean");
    }
  }

  /** Chooses among overriding methods as the JVM does. */
  private Optional<Body> target(Call call) {
    Class<?> named =
        types.stream()
            .filter(type -> Type.getInternalName(type).equals(call.owner()))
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
