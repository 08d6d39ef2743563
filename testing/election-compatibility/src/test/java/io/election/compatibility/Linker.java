package io.election.compatibility;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** Resolves the references of classes as a JVM would, including those that no test executes. */
final class Linker {

  private final ClassLoader classPath;
  private final Map<String, Optional<ClassNode>> classes = new HashMap<>();

  /** The loader only supplies class files. */
  Linker(ClassLoader classPath) {
    this.classPath = classPath;
  }

  /** Returns one line for each class, field or method that this class needs and lacks. */
  Set<String> problems(String name) {
    ClassNode type = find(name).orElseThrow();
    Set<String> problems = new TreeSet<>();
    parents(type).forEach(parent -> checkClass(parent, problems));
    for (MethodNode method : type.methods) {
      method.instructions.forEach(instruction -> check(instruction, problems));
      method.tryCatchBlocks.stream()
          .filter(block -> block.type != null)
          .forEach(block -> checkClass(block.type, problems));
      for (Type parameter : Type.getArgumentTypes(method.desc)) {
        checkConstant(parameter, problems);
      }
      checkConstant(Type.getReturnType(method.desc), problems);
    }
    if (!Modifier.isAbstract(type.access)) {
      Map<String, Boolean> implemented = new HashMap<>();
      ancestry(name)
          .flatMap(each -> each.methods.stream())
          .forEach(
              method ->
                  implemented.merge(
                      method.name + method.desc,
                      !Modifier.isAbstract(method.access),
                      Boolean::logicalOr));
      implemented.values().removeIf(Boolean::booleanValue);
      implemented.keySet().forEach(method -> problems.add("an implementation of " + method));
    }
    return problems;
  }

  private void check(AbstractInsnNode instruction, Set<String> problems) {
    int code = instruction.getOpcode();
    if (instruction instanceof FieldInsnNode field) {
      boolean isStatic = code == Opcodes.GETSTATIC || code == Opcodes.PUTSTATIC;
      checkMember(field.owner, field.name + field.desc, isStatic, problems);
    } else if (instruction instanceof MethodInsnNode call) {
      checkMember(call.owner, call.name + call.desc, code == Opcodes.INVOKESTATIC, problems);
      find(call.owner)
          .filter(owner -> Modifier.isInterface(owner.access) != call.itf)
          .ifPresent(
              owner -> problems.add(owner.name + (call.itf ? " as an interface" : " as a class")));
    } else if (instruction instanceof TypeInsnNode use) {
      checkClass(use.desc, problems);
    } else if (instruction instanceof LdcInsnNode constant) {
      checkConstant(constant.cst, problems);
    } else if (instruction instanceof InvokeDynamicInsnNode lambda) {
      Stream.of(lambda.bsmArgs).forEach(argument -> checkConstant(argument, problems));
      if (lambda.bsm.getOwner().endsWith("/LambdaMetafactory")) {
        checkMember(
            Type.getReturnType(lambda.desc).getInternalName(),
            lambda.name + lambda.bsmArgs[0],
            false,
            problems);
      }
    }
  }

  private void checkConstant(Object constant, Set<String> problems) {
    if (constant instanceof Handle target) {
      checkMember(
          target.getOwner(),
          target.getName() + target.getDesc(),
          target.getTag() == Opcodes.H_INVOKESTATIC,
          problems);
    } else if (constant instanceof Type type && type.getSort() == Type.OBJECT) {
      checkClass(type.getInternalName(), problems);
    }
  }

  private void checkClass(String name, Set<String> problems) {
    if (!name.startsWith("[") && find(name).isEmpty()) {
      problems.add(name);
    }
  }

  private void checkMember(String owner, String member, boolean isStatic, Set<String> problems) {
    if (owner.startsWith("[") || owner.startsWith("java/")) {
      return;
    }
    boolean isOurs = owner.startsWith("io/election/");
    Stream<ClassNode> declaring =
        member.startsWith("<init>") ? find(owner).stream() : ancestry(owner);
    if (declaring
        .flatMap(type -> modifiers(type, member))
        .filter(access -> isOurs || Modifier.isPublic(access) || Modifier.isProtected(access))
        .noneMatch(access -> Modifier.isStatic(access) == isStatic)) {
      problems.add(owner + "." + member);
    }
  }

  private static Stream<Integer> modifiers(ClassNode type, String member) {
    return Stream.concat(
        type.fields.stream()
            .filter(field -> member.equals(field.name + field.desc))
            .map(field -> field.access),
        type.methods.stream()
            .filter(method -> member.equals(method.name + method.desc))
            .map(method -> method.access));
  }

  private Stream<ClassNode> ancestry(String name) {
    return find(name).stream()
        .flatMap(type -> Stream.concat(Stream.of(type), parents(type).flatMap(this::ancestry)));
  }

  private static Stream<String> parents(ClassNode type) {
    return Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream());
  }

  private Optional<ClassNode> find(String name) {
    return classes.computeIfAbsent(name, this::read);
  }

  private Optional<ClassNode> read(String name) {
    try (InputStream file = classPath.getResourceAsStream(name + ".class")) {
      if (file == null) {
        return Optional.empty();
      }
      ClassNode type = new ClassNode();
      new ClassReader(file).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
      return Optional.of(type);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
