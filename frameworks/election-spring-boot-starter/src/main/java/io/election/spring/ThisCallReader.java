package io.election.spring;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

/**
 * Reports the methods that an instance method calls on the bean itself: directly, or through a
 * lambda, a method reference or an inner class. It follows the bean on the operand stack only, so
 * it misses a call on a variable, a field or a parameter that holds the bean.
 */
final class ThisCallReader extends MethodVisitor {

  /**
   * One call.
   *
   * @param owner the internal name of the class that the instruction names
   * @param signature the method's name and descriptor
   */
  record Call(Kind kind, String owner, String signature) {

    enum Kind {
      VIRTUAL,
      /** A call through {@code super}, or of a constructor. */
      EXACT,
      /** The creation of an inner class, any of whose methods may then run. */
      NEW_INNER
    }
  }

  private static final String BEAN = "B";
  private static final String OTHER = ".";

  private final String className;
  private final boolean isInner;
  private final Consumer<Call> calls;

  /** The top of the operand stack, with one character for each slot. */
  private final StringBuilder stack = new StringBuilder();

  private final Map<Label, String> stackAtJump = new HashMap<>();

  /**
   * Reads one method.
   *
   * @param isInner whether the bean is the enclosing object, and not {@code this}
   */
  ThisCallReader(String className, boolean isInner, Consumer<Call> calls) {
    super(SpringAsmInfo.ASM_VERSION);
    this.className = className;
    this.isInner = isInner;
    this.calls = calls;
  }

  /** Removes slots and returns them, the lowest first. */
  private String pop(int slots) {
    stack.insert(0, OTHER.repeat(Math.max(0, slots - stack.length())));
    String popped = stack.substring(stack.length() - slots);
    stack.setLength(stack.length() - slots);
    return popped;
  }

  private String replace(int slots, int results) {
    String popped = pop(slots);
    stack.append(OTHER.repeat(results));
    return popped;
  }

  private String invoke(String descriptor, boolean hasReceiver) {
    int sizes = Type.getArgumentsAndReturnSizes(descriptor);
    return replace((sizes >> 2) - (hasReceiver ? 0 : 1), sizes & 3);
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean isInterface) {
    String operands = invoke(descriptor, opcode != Opcodes.INVOKESTATIC);
    if (opcode != Opcodes.INVOKESTATIC && operands.startsWith(BEAN)) {
      report(opcode == Opcodes.INVOKESPECIAL, owner, name + descriptor);
    } else if (name.equals("<init>")
        && owner.startsWith(className + "$")
        && operands.startsWith(BEAN, 1)) {
      calls.accept(new Call(Call.Kind.NEW_INNER, owner, name + descriptor));
    }
  }

  @Override
  public void visitInvokeDynamicInsn(
      String name, String descriptor, Handle bootstrap, Object... arguments) {
    if (invoke(descriptor, false).startsWith(BEAN)
        && bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory")
        && arguments[1] instanceof Handle target
        && target.getTag() != Opcodes.H_INVOKESTATIC) {
      report(
          target.getTag() == Opcodes.H_INVOKESPECIAL,
          target.getOwner(),
          target.getName() + target.getDesc());
    }
  }

  private void report(boolean isExact, String owner, String signature) {
    calls.accept(new Call(isExact ? Call.Kind.EXACT : Call.Kind.VIRTUAL, owner, signature));
  }

  @Override
  public void visitVarInsn(int opcode, int variable) {
    switch (opcode) {
      case Opcodes.ALOAD -> stack.append(variable == 0 && !isInner ? BEAN : OTHER);
      case Opcodes.ILOAD, Opcodes.FLOAD -> replace(0, 1);
      case Opcodes.LLOAD, Opcodes.DLOAD -> replace(0, 2);
      case Opcodes.LSTORE, Opcodes.DSTORE -> pop(2);
      default -> pop(1);
    }
  }

  @Override
  public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
    int size = Type.getType(descriptor).getSize();
    int receiver = opcode == Opcodes.GETFIELD || opcode == Opcodes.PUTFIELD ? 1 : 0;
    if (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC) {
      pop(receiver + size);
    } else if (isInner && owner.equals(className) && name.startsWith("this$")) {
      pop(receiver);
      stack.append(BEAN);
    } else {
      replace(receiver, size);
    }
  }

  @Override
  public void visitInsn(int opcode) {
    if (opcode >= Opcodes.DUP && opcode <= Opcodes.DUP2_X2) {
      String copied = pop(1 + (opcode - Opcodes.DUP) / 3);
      String skipped = pop((opcode - Opcodes.DUP) % 3);
      stack.append(copied).append(skipped).append(copied);
    } else if (opcode == Opcodes.SWAP) {
      stack.append(new StringBuilder(pop(2)).reverse());
    } else if (opcode == Opcodes.ATHROW
        || (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN)) {
      stack.setLength(0);
    } else {
      int growth = growth(opcode);
      replace(Math.max(0, -growth), Math.max(0, growth));
    }
  }

  /** These instructions never compute a result from the bean, so only the height changes. */
  private static int growth(int opcode) {
    if (opcode >= Opcodes.IADD && opcode <= Opcodes.DREM) {
      // The types alternate: int, long, float, double.
      return -1 - (opcode - Opcodes.IADD) % 2;
    }
    return switch (opcode) {
      case Opcodes.LCONST_0, Opcodes.LCONST_1, Opcodes.DCONST_0, Opcodes.DCONST_1 -> 2;
      case Opcodes.I2L, Opcodes.I2D, Opcodes.F2L, Opcodes.F2D -> 1;
      case Opcodes.NOP, Opcodes.LALOAD, Opcodes.DALOAD, Opcodes.ARRAYLENGTH -> 0;
      case Opcodes.INEG, Opcodes.LNEG, Opcodes.FNEG, Opcodes.DNEG -> 0;
      case Opcodes.I2F, Opcodes.F2I, Opcodes.L2D, Opcodes.D2L -> 0;
      case Opcodes.I2B, Opcodes.I2C, Opcodes.I2S -> 0;
      case Opcodes.POP2, Opcodes.LAND, Opcodes.LOR, Opcodes.LXOR -> -2;
      case Opcodes.LCMP, Opcodes.DCMPL, Opcodes.DCMPG -> -3;
      case Opcodes.IASTORE, Opcodes.FASTORE, Opcodes.AASTORE -> -3;
      case Opcodes.BASTORE, Opcodes.CASTORE, Opcodes.SASTORE -> -3;
      case Opcodes.LASTORE, Opcodes.DASTORE -> -4;
      default -> opcode <= Opcodes.FCONST_2 ? 1 : -1;
    };
  }

  @Override
  public void visitIntInsn(int opcode, int operand) {
    replace(opcode == Opcodes.NEWARRAY ? 1 : 0, 1);
  }

  @Override
  public void visitLdcInsn(Object value) {
    replace(0, value instanceof Long || value instanceof Double ? 2 : 1);
  }

  @Override
  public void visitTypeInsn(int opcode, String type) {
    if (opcode != Opcodes.CHECKCAST) {
      replace(opcode == Opcodes.NEW ? 0 : 1, 1);
    }
  }

  @Override
  public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
    replace(dimensions, 1);
  }

  @Override
  public void visitJumpInsn(int opcode, Label label) {
    if (opcode != Opcodes.GOTO) {
      pop(opcode >= Opcodes.IF_ICMPEQ && opcode <= Opcodes.IF_ACMPNE ? 2 : 1);
    }
    stackAtJump.putIfAbsent(label, stack.toString());
    if (opcode == Opcodes.GOTO) {
      stack.setLength(0);
    }
  }

  @Override
  public void visitTableSwitchInsn(int least, int most, Label otherwise, Label... cases) {
    branch(otherwise, cases);
  }

  @Override
  public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] cases) {
    branch(otherwise, cases);
  }

  private void branch(Label otherwise, Label[] cases) {
    pop(1);
    for (Label label : cases) {
      stackAtJump.putIfAbsent(label, stack.toString());
    }
    visitJumpInsn(Opcodes.GOTO, otherwise);
  }

  /** All paths to a label leave a stack of the same height, so the first jump stands for all. */
  @Override
  public void visitLabel(Label label) {
    String jumped = stackAtJump.get(label);
    if (jumped != null) {
      stack.replace(0, stack.length(), jumped);
    }
  }
}
