package io.election.spring;

import java.util.function.Consumer;
import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

/**
 * Reports the methods that an instance method certainly calls on {@code this}, directly or through
 * a lambda or a method reference. It follows the operand stack through variables, constants, fields
 * and calls. Any other instruction makes it forget the stack, so it misses a call whose arguments
 * are computed otherwise, and never reports a call on another object.
 */
final class ThisCallReader extends MethodVisitor {

  private final Consumer<String> calls;

  /** The known top of the operand stack: T for {@code this}, and a dot for any other value. */
  private final StringBuilder stack = new StringBuilder();

  ThisCallReader(Consumer<String> calls) {
    super(SpringAsmInfo.ASM_VERSION);
    this.calls = calls;
  }

  /** Removes values, and returns whether the lowest of them is {@code this}. */
  private boolean pop(int count) {
    int lowest = stack.length() - count;
    boolean isThis = count > 0 && lowest >= 0 && stack.charAt(lowest) == 'T';
    stack.setLength(Math.max(0, lowest));
    return isThis;
  }

  private void pushOrForget(boolean pushes) {
    if (pushes) {
      stack.append('.');
    } else {
      stack.setLength(0);
    }
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean isInterface) {
    boolean hasReceiver = opcode != Opcodes.INVOKESTATIC;
    if (pop(Type.getArgumentTypes(descriptor).length + (hasReceiver ? 1 : 0)) && hasReceiver) {
      calls.accept(name + descriptor);
    }
    if (!descriptor.endsWith(")V")) {
      stack.append('.');
    }
  }

  @Override
  public void visitInvokeDynamicInsn(
      String name, String descriptor, Handle bootstrap, Object... arguments) {
    if (pop(Type.getArgumentTypes(descriptor).length)
        && bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory")
        && arguments[1] instanceof Handle target
        && target.getTag() != Opcodes.H_INVOKESTATIC) {
      calls.accept(target.getName() + target.getDesc());
    }
    pushOrForget(!descriptor.endsWith(")V"));
  }

  @Override
  public void visitVarInsn(int opcode, int variable) {
    if (opcode == Opcodes.ALOAD && variable == 0) {
      stack.append('T');
    } else {
      pushOrForget(opcode >= Opcodes.ILOAD && opcode <= Opcodes.ALOAD);
    }
  }

  @Override
  public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
    pop(opcode == Opcodes.GETFIELD ? 1 : 0);
    pushOrForget(opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC);
  }

  @Override
  public void visitInsn(int opcode) {
    pushOrForget(
        opcode == Opcodes.DUP || (opcode >= Opcodes.ACONST_NULL && opcode <= Opcodes.DCONST_1));
  }

  @Override
  public void visitIntInsn(int opcode, int operand) {
    pushOrForget(opcode != Opcodes.NEWARRAY);
  }

  @Override
  public void visitLdcInsn(Object value) {
    pushOrForget(true);
  }

  @Override
  public void visitTypeInsn(int opcode, String type) {
    if (opcode != Opcodes.CHECKCAST) {
      pushOrForget(opcode == Opcodes.NEW);
    }
  }

  /** Each jump ends at a label, so no value of another branch is taken for {@code this}. */
  @Override
  public void visitLabel(Label label) {
    pushOrForget(false);
  }

  @Override
  public void visitJumpInsn(int opcode, Label label) {
    pushOrForget(false);
  }

  @Override
  public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
    pushOrForget(false);
  }
}
