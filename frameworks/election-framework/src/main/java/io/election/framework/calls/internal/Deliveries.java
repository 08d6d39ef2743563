package io.election.framework.calls.internal;

import io.election.framework.calls.MessageRules;
import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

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
  private static final Predicate<StackFrame> DISPATCHER =
      CallStack.inMethod(
              "org\\.springframework\\.(jms|amqp\\.rabbit)\\.listener\\.AbstractMessageListenerContainer",
              "doInvokeListener")
          .or(
              CallStack.inMethod(
                  "org\\.springframework\\.kafka\\.listener\\..*",
                  "doInvokeOnMessage|invokeBatchOnMessageWithRecordsOrList"));

  /** Whether each listener competes with the other replicas for its messages. */
  private final Map<String, Boolean> listeners = new ConcurrentHashMap<>();

  private final Set<String> listenerClasses = ConcurrentHashMap.newKeySet();

  /**
   * Notes a listener by {@link MessageRules#frameOf}. It competes if any of its subscriptions does.
   */
  public void add(String listener, boolean competes) {
    listeners.merge(listener, competes, Boolean::logicalOr);
    listenerClasses.add(listener.substring(0, listener.indexOf('#')));
  }

  /** Returns whether a skip of this method would lose a message. A listener has its own rules. */
  boolean needs(Method guarded, CallStack stack) {
    return stack.frames().reversed().stream()
        .filter(frame -> listenerClasses.contains(frame.getClassName()))
        .map(frame -> frame.getClassName() + "#" + frame.getMethodName())
        .filter(listeners::containsKey)
        .findFirst()
        .map(listeners::get)
        .orElseGet(
            () ->
                !listeners.containsKey(MessageRules.frameOf(guarded))
                    && stack.frames().stream().anyMatch(DISPATCHER));
  }
}
