package io.election.framework.calls;

import io.election.framework.calls.ClassFile.Code;
import io.election.framework.calls.ClassFile.Member;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reports the calls to which a method passes the bean itself, as the receiver or to a static
 * method, a lambda or an inner class. It follows the bean through the operand stack, variables and
 * captured variables, so it misses a call on a field that holds the bean. Chapter 6 of the JVM
 * specification has the instructions.
 *
 * <p>Each slot is a digit, whose bits say what it may hold. Where paths meet, the bits add up.
 */
final class ThisCallReader {

  /**
   * One call.
   *
   * @param owner the internal name of the class that the instruction names
   * @param signature the method's name and descriptor
   * @param arguments the slots with which that method begins
   * @param isDeferred whether it may happen later or on another thread, as in a lambda
   * @param isPlain whether the bean has passed no variable and no static method
   */
  record Call(
      Kind kind,
      String owner,
      String signature,
      String arguments,
      boolean isDeferred,
      boolean isPlain) {

    /** Returns this call as a consequence of an earlier one. */
    Call after(Call earlier) {
      return new Call(
          kind,
          owner,
          signature,
          arguments,
          isDeferred || earlier.isDeferred,
          isPlain && earlier.isPlain);
    }

    boolean isAlwaysOnBean() {
      return arguments.charAt(0) == BEAN;
    }

    enum Kind {
      VIRTUAL,
      /** A call through {@code super}, or of a constructor. */
      EXACT,
      STATIC,
      /** The creation of an inner class, any of whose methods may then run. */
      NEW_INNER
    }
  }

  private static final char UNREACHED = '0';
  static final char BEAN = '1';
  private static final char OTHER = '2';

  /** The bit of a {@code this} that the code has just loaded. */
  private static final int PLAIN = 4;

  /** An array or a class in a descriptor. */
  private static final Pattern REFERENCE = Pattern.compile("\\[*L[^;]*;|\\[+.");

  private static final int ALOAD = 25;
  private static final int ALOAD_0 = 42;
  private static final int IALOAD = 46;
  private static final int SALOAD = 53;
  private static final int ASTORE = 58;
  private static final int ASTORE_0 = 75;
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
  private static final int ARRAYLENGTH = 190;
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
  private final ByteBuffer code;
  private final Set<Call> calls = new LinkedHashSet<>();
  private final int plain;

  /** The fields of an inner class that hold the bean; empty in any other class. */
  private final Map<String, Character> captured;

  private boolean isCapturing;
  private final StringBuilder locals = new StringBuilder();

  /** The top of the operand stack. */
  private final StringBuilder stack = new StringBuilder();

  /** The variables and the stack with which the known paths reach each target of a jump. */
  private final Map<Integer, String> frames = new HashMap<>();

  private ThisCallReader(ClassFile file, Code method, Map<String, Character> captured) {
    this.file = file;
    this.code = method.instructions();
    this.plain = Modifier.isStatic(method.access()) ? 0 : PLAIN;
    this.captured = captured;
  }

  /** Returns the calls of one method that begins with these slots. */
  static Set<Call> read(ClassFile file, Code method, String arguments) {
    return new ThisCallReader(file, method, Map.of()).read(method, arguments);
  }

  /** Returns the calls of all methods of an inner class. */
  static Set<Call> readInner(ClassFile file, Call creation) {
    Set<Call> calls = new LinkedHashSet<>();
    // Such a class only resumes a suspending function, within the same call.
    if (file.superclass.equals("kotlin/coroutines/jvm/internal/ContinuationImpl")) {
      return calls;
    }
    Map<String, Character> captured = new HashMap<>();
    if (file.superclass.startsWith("kotlin/jvm/internal/")) {
      // The superclass of a function reference keeps its object.
      captured.put("receiver", creation.arguments().charAt(1));
    }
    for (Code method : file.methods()) {
      if (method.signature().equals(creation.signature())) {
        ThisCallReader constructor = new ThisCallReader(file, method, captured);
        constructor.isCapturing = true;
        calls.addAll(constructor.read(method, creation.arguments()));
      }
    }
    for (Code method : file.methods()) {
      calls.addAll(new ThisCallReader(file, method, captured).read(method, ""));
    }
    return calls;
  }

  /** A loop can change what its first instructions get, so this reads until nothing changes. */
  private Set<Call> read(Code method, String arguments) {
    Map<Integer, String> before;
    do {
      before = Map.copyOf(frames);
      calls.clear();
      enter(arguments + others(method.locals() - arguments.length()), method.locals());
      for (int at = 0; at < code.limit(); at = step(at)) {
        if (frames.containsKey(at)) {
          enter(jump(at), method.locals());
        }
        for (ClassFile.Handler handler : method.handlers()) {
          if (handler.start() <= at && at < handler.end()) {
            frames.merge(handler.target(), locals.toString() + OTHER, ThisCallReader::merge);
          }
        }
      }
    } while (!before.equals(frames));
    return calls;
  }

  private void enter(String frame, int variables) {
    locals.replace(0, locals.length(), frame.substring(0, variables));
    stack.replace(0, stack.length(), frame.substring(variables));
  }

  /** All paths to an instruction leave a stack of one height. The first decides what is plain. */
  private static String merge(String first, String further) {
    char[] slots = first.toCharArray();
    for (int slot = 0; slot < Math.min(slots.length, further.length()); slot++) {
      slots[slot] = (char) (slots[slot] | stored(further.charAt(slot)));
    }
    return new String(slots);
  }

  private static char stored(int slot) {
    return (char) (slot & ~PLAIN);
  }

  private static boolean mayBeBean(int slot) {
    return (slot & BEAN) == BEAN;
  }

  private static String others(int slots) {
    return String.valueOf(OTHER).repeat(Math.max(0, slots));
  }

  /** Follows the instruction at this position, and returns the position of the next. */
  private int step(int at) {
    int opcode = unsigned(at);
    switch (opcode) {
      case TABLESWITCH, LOOKUPSWITCH -> {
        return branch(at, opcode == TABLESWITCH);
      }
      case WIDE -> {
        move(unsigned(at + 1), code.getChar(at + 2));
        return at + (unsigned(at + 1) == IINC ? 6 : 4);
      }
      case ALOAD, ASTORE -> move(opcode, unsigned(at + 1));
      case ALOAD_0, ALOAD_0 + 1, ALOAD_0 + 2, ALOAD_0 + 3 -> move(ALOAD, opcode - ALOAD_0);
      case ASTORE_0, ASTORE_0 + 1, ASTORE_0 + 2, ASTORE_0 + 3 -> move(ASTORE, opcode - ASTORE_0);
      case GETSTATIC, PUTSTATIC, GETFIELD, PUTFIELD ->
          access(opcode, file.member(code.getChar(at + 1)));
      case INVOKEVIRTUAL, INVOKESPECIAL, INVOKESTATIC, INVOKEINTERFACE ->
          call(opcode, file.member(code.getChar(at + 1)));
      case INVOKEDYNAMIC -> link(code.getChar(at + 1));
      case GOTO -> leave(at + code.getShort(at + 1));
      case GOTO_W -> leave(at + code.getInt(at + 1));
      case SWAP -> stack.append(new StringBuilder(pop(2)).reverse());
      case INSTANCEOF, ARRAYLENGTH -> replace(1, 1);
      case MULTIANEWARRAY -> replace(unsigned(at + 3), 1);
      default -> stepInRange(at, opcode);
    }
    return at + LENGTHS.charAt(opcode) - '0';
  }

  private void move(int opcode, int variable) {
    switch (opcode) {
      case ALOAD -> stack.append((char) (locals.charAt(variable) | (variable == 0 ? plain : 0)));
      case ASTORE -> locals.setCharAt(variable, stored(pop(1).charAt(0)));
      default -> changeHeight(opcode);
    }
  }

  private void stepInRange(int at, int opcode) {
    if (opcode >= DUP && opcode <= DUP2_X2) {
      String copied = pop(1 + (opcode - DUP) / 3);
      String skipped = pop((opcode - DUP) % 3);
      stack.append(copied).append(skipped).append(copied);
    } else if (opcode >= IALOAD && opcode <= SALOAD) {
      replace(2, HEIGHTS.charAt(opcode) - '2');
    } else if (opcode == ATHROW || (opcode >= IRETURN && opcode <= RETURN)) {
      endPath();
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
    stack.insert(0, others(slots - stack.length()));
    String popped = stack.substring(stack.length() - slots);
    stack.setLength(stack.length() - slots);
    return popped;
  }

  private String replace(int slots, int results) {
    String popped = pop(slots);
    stack.append(others(results));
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
    if (opcode == INVOKESTATIC) {
      report(Call.Kind.STATIC, method, operands, false);
    } else if (!method.name().equals("<init>") || mayBeBean(operands.charAt(0))) {
      report(
          opcode == INVOKESPECIAL ? Call.Kind.EXACT : Call.Kind.VIRTUAL, method, operands, false);
    } else if (method.owner().startsWith(file.name + "$")
        // After this(...), the other constructor stores the bean.
        || (isCapturing && method.owner().equals(file.name))) {
      report(Call.Kind.NEW_INNER, method, operands, true);
    }
  }

  private void link(int callSite) {
    String operands = invoke(file.descriptor(callSite), false);
    file.lambda(callSite)
        .ifPresent(target -> report(kind(target.kind()), target.method(), operands, true));
  }

  private static Call.Kind kind(int handle) {
    return switch (handle) {
      case HANDLE_STATIC -> Call.Kind.STATIC;
      case HANDLE_SPECIAL -> Call.Kind.EXACT;
      default -> Call.Kind.VIRTUAL;
    };
  }

  private void report(Call.Kind kind, Member method, String operands, boolean isDeferred) {
    boolean needsReceiver = kind == Call.Kind.VIRTUAL || kind == Call.Kind.EXACT;
    if (operands.chars().limit(needsReceiver ? 1 : 255).anyMatch(ThisCallReader::mayBeBean)) {
      int object = operands.charAt(kind == Call.Kind.NEW_INNER ? 1 : 0);
      calls.add(
          new Call(
              kind,
              method.owner(),
              method.name() + method.descriptor(),
              merge(String.valueOf(UNREACHED).repeat(operands.length()), operands),
              isDeferred,
              kind != Call.Kind.STATIC && mayBeBean(object) && (object & PLAIN) != 0));
    }
  }

  private void access(int opcode, Member field) {
    int size = slots(field.descriptor());
    int receiver = opcode == GETFIELD || opcode == PUTFIELD ? 1 : 0;
    boolean isOwn = field.owner().equals(file.name);
    if (opcode == PUTFIELD || opcode == PUTSTATIC) {
      char value = pop(receiver + size).charAt(receiver);
      // The compiler's fields have a dollar sign, and never change.
      if (isCapturing && isOwn && field.name().contains("$") && mayBeBean(value)) {
        captured.put(field.name(), stored(value));
      }
    } else if (isOwn && size == 1 && captured.containsKey(field.name())) {
      pop(receiver);
      char value = captured.getOrDefault(field.name(), OTHER);
      stack.append((char) (value | (field.name().startsWith("this$") ? plain : 0)));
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
    if (end <= at) {
      throw new IllegalArgumentException("a switch has a negative length");
    }
    for (int offset = table + 12; offset < end; offset += isTable ? 4 : 8) {
      jump(at + code.getInt(offset));
    }
    leave(at + code.getInt(table));
    return end;
  }

  private String jump(int target) {
    return frames.merge(target, locals.toString() + stack, ThisCallReader::merge);
  }

  private void leave(int target) {
    jump(target);
    endPath();
  }

  private void endPath() {
    enter(String.valueOf(UNREACHED).repeat(locals.length()), locals.length());
  }
}
