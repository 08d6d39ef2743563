package io.election.spring;

import io.election.spring.GuardedMethods.Use;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

/**
 * Refuses a bean that calls its own {@code @LeaderOnly} method from a method that the same election
 * does not guard. Such a call passes the proxy, and would run on every replica. The class files
 * show the calls; {@link ThisCallReader} says which of them are found.
 */
final class SelfCalls {

  /** The methods that each method calls on {@code this}, all by name and descriptor. */
  private final Map<String, Set<String>> calls = new LinkedHashMap<>();

  /** The methods that other objects can call. */
  private final List<String> entries = new ArrayList<>();

  private final Map<String, Use> guarded = new HashMap<>();

  private SelfCalls() {}

  static void refuse(Class<?> bean, Map<Method, Use> uses) {
    if (uses.isEmpty()) {
      return;
    }
    SelfCalls found = new SelfCalls();
    uses.forEach(
        (method, use) ->
            found.guarded.put(method.getName() + Type.getMethodDescriptor(method), use));
    for (Class<?> type = bean;
        type != null && !GuardedMethods.isOfLibrary(type);
        type = type.getSuperclass()) {
      found.read(type);
    }
    // A subinterface is read before the interfaces whose default methods it may override.
    List<Class<?>> interfaces =
        Arrays.stream(bean.getMethods())
            .filter(Method::isDefault)
            .<Class<?>>map(Method::getDeclaringClass)
            .filter(type -> !GuardedMethods.isOfLibrary(type))
            .distinct()
            .toList();
    interfaces.stream()
        .sorted(
            Comparator.comparingLong(
                type -> interfaces.stream().filter(type::isAssignableFrom).count()))
        .forEach(found::read);
    found.entries.forEach(entry -> found.follow(entry, entry, new HashSet<>()));
  }

  private void read(Class<?> type) {
    try (InputStream file =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      // A generated class and a native image have no file.
      if (file != null) {
        new ClassReader(file)
            .accept(new Methods(), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
      }
    } catch (IOException | IllegalArgumentException unreadable) {
      // The advice works all the same; only this check is lost.
    }
  }

  private void follow(String entry, String caller, Set<String> seen) {
    Use ofEntry = guarded.get(entry);
    for (String called : calls.getOrDefault(caller, Set.of())) {
      Use use = guarded.get(called);
      if (use != null && (ofEntry == null || !ofEntry.election().equals(use.election()))) {
        String name = entry.substring(0, entry.indexOf('('));
        throw GuardedMethods.refusal(
            use.description(),
            (name.equals("<init>") ? "the constructor" : name + "()")
                + " calls it on the same object, past the proxy, so it would run on every replica; annotate the caller, or move the method to another bean");
      }
      if (seen.add(called)) {
        follow(entry, called, seen);
      }
    }
  }

  private final class Methods extends ClassVisitor {

    Methods() {
      super(SpringAsmInfo.ASM_VERSION);
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      String method = name + descriptor;
      Set<String> called = new HashSet<>();
      // The first one that is read overrides those of the superclasses.
      if (!Modifier.isStatic(access)
          && calls.putIfAbsent(method, called) == null
          && (access & (Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC)) == 0) {
        entries.add(method);
      }
      return new ThisCallReader(called::add);
    }
  }
}
