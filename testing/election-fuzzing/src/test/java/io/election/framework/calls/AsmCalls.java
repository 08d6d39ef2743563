package io.election.framework.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.framework.calls.ClassFile.Code;
import io.election.framework.calls.ThisCallReader.Call;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * Finds the calls that {@link ThisCallReader} must report, with ASM's analysis of the data flow.
 * The bean is {@code this}, or the first argument of a static method if that is an object.
 */
final class AsmCalls {

  private static final BasicValue BEAN = new BasicValue(Type.getObjectType("the/bean"));
  private static final BasicValue EITHER = new BasicValue(Type.getObjectType("bean/or/other"));

  private final String className;
  private final Set<Call> calls = new HashSet<>();

  private AsmCalls(String className) {
    this.className = className;
  }

  /** Requires both readers to find the same calls in each method, and returns their number. */
  static int assertSameCalls(byte[] bytes) throws AnalyzerException {
    ClassNode theirs = new ClassNode();
    new ClassReader(bytes).accept(theirs, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    List<MethodNode> methods =
        theirs.methods.stream().filter(method -> method.instructions.size() > 0).toList();
    ClassFile ours = new ClassFile(bytes);
    assertThat(ours.name).isEqualTo(theirs.name);
    assertThat(ours.methods().stream().map(Code::signature))
        .containsExactlyElementsOf(methods.stream().map(each -> each.name + each.desc).toList());

    int found = 0;
    for (int index = 0; index < methods.size(); index++) {
      MethodNode method = methods.get(index);
      if (hasBean(method) && !hasSubroutine(method)) {
        Set<Call> expected = new AsmCalls(theirs.name).read(method);
        assertThat(read(ours, ours.methods().get(index)))
            .as("%s.%s%s", theirs.name, method.name, method.desc)
            .isEqualTo(expected);
        found += expected.size();
      }
    }
    return found;
  }

  private static boolean hasBean(MethodNode method) {
    return (method.access & Opcodes.ACC_STATIC) == 0 || method.desc.startsWith("(L");
  }

  /** No class for Java 7 or later has one. */
  private static boolean hasSubroutine(MethodNode method) {
    return Stream.of(method.instructions.toArray())
        .anyMatch(instruction -> instruction.getOpcode() == Opcodes.JSR);
  }

  /** Leaves out whether a call is plain, which depends on the order of the paths. */
  private static Set<Call> read(ClassFile file, Code code) {
    return ThisCallReader.read(file, code, String.valueOf(ThisCallReader.BEAN)).stream()
        .map(
            call ->
                new Call(
                    call.kind(),
                    call.owner(),
                    call.signature(),
                    call.arguments(),
                    call.isDeferred(),
                    false))
        .collect(Collectors.toSet());
  }

  private Set<Call> read(MethodNode method) throws AnalyzerException {
    Analyzer<BasicValue> analyzer =
        new Analyzer<>(new BeanFlow()) {
          /** ASM would show a handler the last store of its block, after which nothing throws. */
          @Override
          protected boolean newControlFlowExceptionEdge(int index, TryCatchBlockNode block) {
            return method.instructions.get(index).getOpcode() != Opcodes.ASTORE;
          }
        };
    Frame<BasicValue>[] frames = analyzer.analyze(className, method);
    for (int index = 0; index < frames.length; index++) {
      AbstractInsnNode instruction = method.instructions.get(index);
      if (frames[index] != null && instruction instanceof MethodInsnNode call) {
        call(call, frames[index]);
      } else if (frames[index] != null && instruction instanceof InvokeDynamicInsnNode site) {
        link(site, frames[index]);
      }
    }
    return calls;
  }

  private void call(MethodInsnNode call, Frame<BasicValue> frame) {
    boolean isStatic = call.getOpcode() == Opcodes.INVOKESTATIC;
    String slots = slots(frame, Type.getArgumentCount(call.desc) + (isStatic ? 0 : 1));
    String signature = call.name + call.desc;
    if (isStatic) {
      add(Call.Kind.STATIC, call.owner, signature, slots, false);
    } else if (call.name.equals("<init>") && slots.startsWith("2")) {
      if (call.owner.startsWith(className + "$")) {
        add(Call.Kind.NEW_INNER, call.owner, signature, slots, true);
      }
    } else {
      boolean isExact = call.getOpcode() == Opcodes.INVOKESPECIAL;
      add(isExact ? Call.Kind.EXACT : Call.Kind.VIRTUAL, call.owner, signature, slots, false);
    }
  }

  private void link(InvokeDynamicInsnNode site, Frame<BasicValue> frame) {
    if (site.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")) {
      Handle target = (Handle) site.bsmArgs[1];
      Call.Kind kind =
          switch (target.getTag()) {
            case Opcodes.H_INVOKESTATIC -> Call.Kind.STATIC;
            case Opcodes.H_INVOKESPECIAL -> Call.Kind.EXACT;
            default -> Call.Kind.VIRTUAL;
          };
      String slots = slots(frame, Type.getArgumentCount(site.desc));
      add(kind, target.getOwner(), target.getName() + target.getDesc(), slots, true);
    }
  }

  private void add(
      Call.Kind kind, String owner, String signature, String slots, boolean isDeferred) {
    boolean needsReceiver = kind == Call.Kind.VIRTUAL || kind == Call.Kind.EXACT;
    if (slots.matches(needsReceiver ? "[13].*" : ".*[13].*")) {
      calls.add(new Call(kind, owner, signature, slots, isDeferred, false));
    }
  }

  /** Writes the top values as the reader does: 1 for the bean, 2 for another, 3 for either. */
  private static String slots(Frame<BasicValue> frame, int values) {
    StringBuilder slots = new StringBuilder();
    for (int index = frame.getStackSize() - values; index < frame.getStackSize(); index++) {
      BasicValue value = frame.getStack(index);
      slots.append(
          BEAN.equals(value) ? "1" : EITHER.equals(value) ? "3" : "2".repeat(value.getSize()));
    }
    return slots.toString();
  }

  private static final class BeanFlow extends BasicInterpreter {
    BeanFlow() {
      super(ASM9);
    }

    @Override
    public BasicValue newParameterValue(boolean isInstanceMethod, int local, Type type) {
      return local == 0 ? BEAN : newValue(type);
    }

    @Override
    public BasicValue unaryOperation(AbstractInsnNode instruction, BasicValue value)
        throws AnalyzerException {
      return instruction.getOpcode() == CHECKCAST
          ? value
          : super.unaryOperation(instruction, value);
    }

    @Override
    public BasicValue merge(BasicValue one, BasicValue other) {
      return !one.equals(other) && (mayBeBean(one) || mayBeBean(other))
          ? EITHER
          : super.merge(one, other);
    }

    private static boolean mayBeBean(BasicValue value) {
      return BEAN.equals(value) || EITHER.equals(value);
    }
  }
}
