package io.election.framework.calls;

import io.election.framework.calls.ClassFile.Member;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reports the methods that an instance method calls on the bean itself: directly, or through a
 * lambda, a method reference or an inner class. It follows the bean on the operand stack only, so
 * it misses a call on a variable, a field or a parameter that holds the bean. Chapter 6 of the JVM
 * specification has the instructions.
 */
final class ThisCallReader {

  /**
   * One call.
   *
   * @param owner the internal name of the class that the instruction names
   * @param signature the method's name and descriptor
   * @param isDeferred whether it may happen later or on another thread, as in a lambda
   */
  record Call(Kind kind, String owner, String signature, boolean isDeferred) {

    Call deferred() {
      return new Call(kind, owner, signature, true);
    }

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

  /** An array or a class in a descriptor. */
  private static final Pattern REFERENCE = Pattern.compile("\\[*L[^;]*;|\\[+.");

  private static final int ALOAD = 25;
  private static final int ALOAD_0 = 42;
  private static final int DUP = 89;
  private static final int DUP2_X2 = 94;
  private static final int SWAP = 95;
  private static final int IINC = 132;
  private static final int IFEQ = 153;
  private static final int GOTO = 167;
  private static final int TABLESWITCH = 170;
  private static final int LOOKUPSWITCH = 171;
  private static final int IRETURN = 172;
  private static final int RETURN = 177;
  private static final int GETSTATIC = 178;
  private static final int PUTSTATIC = 179;
  private static final int GETFIELD = 180;
  private static final int PUTFIELD = 181;
  private static final int INVOKEVIRTUAL = 182;
  private static final int INVOKESPECIAL = 183;
  private static final int INVOKESTATIC = 184;
  private static final int INVOKEINTERFACE = 185;
  private static final int INVOKEDYNAMIC = 186;
  private static final int ATHROW = 191;
  private static final int INSTANCEOF = 193;
  private static final int WIDE = 196;
  private static final int MULTIANEWARRAY = 197;
  private static final int IFNULL = 198;
  private static final int IFNONNULL = 199;
  private static final int GOTO_W = 200;

  // The kinds of method handles.
  private static final int HANDLE_STATIC = 6;
  private static final int HANDLE_SPECIAL = 7;

  /** The bytes of each instruction, by opcode. Those of a switch and of {@code wide} vary. */
  private static final String LENGTHS =
      "11111111111111112323322222111111111111111111111111" // 0 to 49
          + "11112222211111111111111111111111111111111111111111" // 50 to 99
          + "11111111111111111111111111111111311111111111111111" // 100 to 149
          + "11133333333333333332001111113333333553231133110433" // 150 to 199
          + "55";

  /** The height of the stack after each instruction that begins on a height of 4, by opcode. */
  private static final String HEIGHTS =
      "45555555566555665555656565555566665555666655553434" // 0 to 49
          + "33333232333332222333322223333101011113244444443232" // 50 to 99
          + "32323232323232324444333333323232454533445534344413" // 100 to 149
          + "31133333322222222444444444444444444445444444334433" // 150 to 199
          + "44";

  private final ClassFile file;
  private final String className;
  private final boolean isInner;
  private final ByteBuffer code;
  private final Set<Call> calls = new LinkedHashSet<>();

  /** The top of the operand stack, with one character for each slot. */
  private final StringBuilder stack = new StringBuilder();

  /** All paths to an instruction leave a stack of one height, so the first jump stands for all. */
  private final Map<Integer, String> stackAtJump = new HashMap<>();

  private ThisCallReader(ClassFile file, String className, boolean isInner, ByteBuffer code) {
    this.file = file;
    this.className = className;
    this.isInner = isInner;
    this.code = code;
  }

  /**
   * Returns the calls of one method.
   *
   * @param isInner whether the bean is the enclosing object, and not {@code this}
   */
  static Set<Call> read(ClassFile file, String className, boolean isInner, ByteBuffer code) {
    ThisCallReader reader = new ThisCallReader(file, className, isInner, code);
    int at = 0;
    while (at < code.limit()) {
      String jumped = reader.stackAtJump.get(at);
      if (jumped != null) {
        reader.stack.replace(0, reader.stack.length(), jumped);
      }
      at = reader.step(at);
    }
    return reader.calls;
  }

  /** Follows the instruction at this position, and returns the position of the next. */
  private int step(int at) {
    int opcode = unsigned(at);
    switch (opcode) {
      case TABLESWITCH, LOOKUPSWITCH -> {
        return branch(at, opcode == TABLESWITCH);
      }
      case WIDE -> {
        changeHeight(unsigned(at + 1));
        return at + (unsigned(at + 1) == IINC ? 6 : 4);
      }
      case ALOAD, ALOAD_0 ->
          stack.append(!isInner && (opcode == ALOAD_0 || unsigned(at + 1) == 0) ? BEAN : OTHER);
      case GETSTATIC, PUTSTATIC, GETFIELD, PUTFIELD ->
          access(opcode, file.member(code.getChar(at + 1)));
      case INVOKEVIRTUAL, INVOKESPECIAL, INVOKESTATIC, INVOKEINTERFACE ->
          call(opcode, file.member(code.getChar(at + 1)));
      case INVOKEDYNAMIC -> link(code.getChar(at + 1));
      case GOTO -> leave(at + code.getShort(at + 1));
      case GOTO_W -> leave(at + code.getInt(at + 1));
      case SWAP -> stack.append(new StringBuilder(pop(2)).reverse());
      case INSTANCEOF -> replace(1, 1);
      case MULTIANEWARRAY -> replace(unsigned(at + 3), 1);
      default -> stepInRange(at, opcode);
    }
    return at + LENGTHS.charAt(opcode) - '0';
  }

  private void stepInRange(int at, int opcode) {
    if (opcode >= DUP && opcode <= DUP2_X2) {
      String copied = pop(1 + (opcode - DUP) / 3);
      String skipped = pop((opcode - DUP) % 3);
      stack.append(copied).append(skipped).append(copied);
    } else if (opcode == ATHROW || (opcode >= IRETURN && opcode <= RETURN)) {
      stack.setLength(0);
    } else {
      changeHeight(opcode);
      if ((opcode >= IFEQ && opcode < GOTO) || opcode == IFNULL || opcode == IFNONNULL) {
        jump(at + code.getShort(at + 1));
      }
    }
  }

  /** These instructions never compute a result from the bean, so only the height changes. */
  private void changeHeight(int opcode) {
    int growth = HEIGHTS.charAt(opcode) - '4';
    replace(Math.max(0, -growth), Math.max(0, growth));
  }

  private int unsigned(int at) {
    return Byte.toUnsignedInt(code.get(at));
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
    int end = descriptor.lastIndexOf(')');
    return replace(
        slots(descriptor.substring(1, end)) + (hasReceiver ? 1 : 0),
        slots(descriptor.substring(end + 1)));
  }

  /** Counts the slots of the types in a part of a descriptor. */
  private static int slots(String types) {
    return REFERENCE
        .matcher(types)
        .replaceAll("I")
        .chars()
        .map(type -> type == 'V' ? 0 : type == 'J' || type == 'D' ? 2 : 1)
        .sum();
  }

  private void call(int opcode, Member method) {
    String operands = invoke(method.descriptor(), opcode != INVOKESTATIC);
    if (opcode != INVOKESTATIC && operands.startsWith(BEAN)) {
      report(opcode == INVOKESPECIAL ? Call.Kind.EXACT : Call.Kind.VIRTUAL, method, false);
    } else if (method.name().equals("<init>")
        && method.owner().startsWith(className + "$")
        && operands.startsWith(BEAN, 1)) {
      report(Call.Kind.NEW_INNER, method, true);
    }
  }

  private void link(int callSite) {
    if (invoke(file.descriptor(callSite), false).startsWith(BEAN)) {
      file.lambda(callSite)
          .filter(target -> target.kind() != HANDLE_STATIC)
          .ifPresent(
              target ->
                  report(
                      target.kind() == HANDLE_SPECIAL ? Call.Kind.EXACT : Call.Kind.VIRTUAL,
                      target.method(),
                      true));
    }
  }

  private void report(Call.Kind kind, Member method, boolean isDeferred) {
    calls.add(new Call(kind, method.owner(), method.name() + method.descriptor(), isDeferred));
  }

  private void access(int opcode, Member field) {
    int size = slots(field.descriptor());
    int receiver = opcode == GETFIELD || opcode == PUTFIELD ? 1 : 0;
    if (opcode == PUTFIELD || opcode == PUTSTATIC) {
      pop(receiver + size);
    } else if (isInner && field.owner().equals(className) && field.name().startsWith("this$")) {
      pop(receiver);
      stack.append(BEAN);
    } else {
      replace(receiver, size);
    }
  }

  /** Follows a switch, and returns the position after its table. */
  private int branch(int at, boolean isTable) {
    pop(1);
    int table = (at + 4) & ~3;
    int cases =
        isTable ? code.getInt(table + 8) - code.getInt(table + 4) + 1 : code.getInt(table + 4);
    int end = isTable ? table + 12 + 4 * cases : table + 8 + 8 * cases;
    for (int offset = table + 12; offset < end; offset += isTable ? 4 : 8) {
      jump(at + code.getInt(offset));
    }
    leave(at + code.getInt(table));
    return end;
  }

  private void jump(int target) {
    stackAtJump.putIfAbsent(target, stack.toString());
  }

  private void leave(int target) {
    jump(target);
    stack.setLength(0);
  }
}
