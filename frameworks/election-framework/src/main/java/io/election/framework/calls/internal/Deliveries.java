package io.election.framework.calls.internal;

import io.election.framework.calls.MessageRules;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Finds out whether this thread handles a message that no other replica gets. A library's frames
 * look the same for a broadcast, whose copies a follower may skip. So the start notes each listener
 * of the application, and the outermost one on the stack decides. Safe for use by any thread.
 */
public final class Deliveries {

  /**
   * These deliver to listeners that the start cannot see, such as the steps of a flow. A container
   * publishes its own events outside these methods.
   */
  private static final Predicate<String> DISPATCHER =
      Pattern.compile(
              String.join(
                  "|",
                  "org\\.springframework\\.(jms|amqp\\.rabbit)\\.listener\\.AbstractMessageListenerContainer#doInvokeListener",
                  "org\\.springframework\\.kafka\\.listener\\..*#(doInvokeOnMessage|invokeBatchOnMessageWithRecordsOrList)"))
          .asMatchPredicate();

  /** Whether each listener competes with the other replicas for its messages. */
  private final Map<String, Boolean> listeners = new ConcurrentHashMap<>();

  /**
   * Notes a listener by {@link MessageRules#frameOf}. It competes if any of its subscriptions does.
   */
  public void add(String listener, boolean competes) {
    listeners.merge(listener, competes, Boolean::logicalOr);
  }

  /** Returns whether a skip of this method would lose a message. A listener has its own rules. */
  boolean needs(Method guarded) {
    // The class of a lambda is hidden.
    List<String> stack =
        StackWalker.getInstance(StackWalker.Option.SHOW_HIDDEN_FRAMES)
            .walk(
                frames ->
                    frames
                        .map(frame -> frame.getClassName() + "#" + frame.getMethodName())
                        .toList());
    return stack.reversed().stream()
        .filter(listeners::containsKey)
        .findFirst()
        .map(listeners::get)
        .orElseGet(
            () ->
                !listeners.containsKey(MessageRules.frameOf(guarded))
                    && stack.stream().anyMatch(DISPATCHER));
  }
}
