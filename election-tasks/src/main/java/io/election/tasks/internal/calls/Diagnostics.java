package io.election.tasks.internal.calls;

import io.election.api.Registration;
import io.election.api.internal.LibraryMismatch;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reaches the MDC of SLF4J and the current span of OpenTelemetry, if the application has them.
 * Neither is a dependency, and no failure of theirs affects a run.
 */
public final class Diagnostics {

  private static final Pattern TRACE_ID = Pattern.compile("(?!0+$)\\p{XDigit}{16,32}");

  private record Mdc(Method get, Method put, Method remove) {}

  private record Spans(Method current, Method setAttribute, Method context, Method traceId) {}

  private record Contexts(Method current, Method wrap) {}

  private static final @Nullable Mdc MDC = findMdc();
  private static final @Nullable Spans SPANS = findSpans();
  private static final @Nullable Contexts CONTEXTS = findContexts();

  private Diagnostics() {}

  private static @Nullable Mdc findMdc() {
    try {
      Class<?> mdc = Class.forName("org.slf4j.MDC");
      return new Mdc(
          mdc.getMethod("get", String.class),
          mdc.getMethod("put", String.class, String.class),
          mdc.getMethod("remove", String.class));
    } catch (ReflectiveOperationException | LinkageError missing) {
      return null;
    }
  }

  private static @Nullable Spans findSpans() {
    try {
      Class<?> span = Class.forName("io.opentelemetry.api.trace.Span");
      return new Spans(
          span.getMethod("current"),
          span.getMethod("setAttribute", String.class, String.class),
          span.getMethod("getSpanContext"),
          Class.forName("io.opentelemetry.api.trace.SpanContext").getMethod("getTraceId"));
    } catch (ReflectiveOperationException | LinkageError missing) {
      return null;
    }
  }

  private static @Nullable Contexts findContexts() {
    try {
      Class<?> context = Class.forName("io.opentelemetry.context.Context");
      return new Contexts(context.getMethod("current"), context.getMethod("wrap", Executor.class));
    } catch (ReflectiveOperationException | LinkageError missing) {
      return null;
    }
  }

  /** Returns an executor whose tasks run in the span that is current now. */
  public static Executor inPresentSpan(Executor executor) {
    Contexts contexts = CONTEXTS;
    Object context = contexts == null ? null : call(contexts.current(), null);
    return contexts != null
            && context != null
            && call(contexts.wrap(), context, executor) instanceof Executor wrapped
        ? wrapped
        : executor;
  }

  /** Closing the result restores the earlier values of these keys, and touches no other. */
  static Registration putIntoMdc(Map<String, String> entries) {
    Mdc mdc = MDC;
    if (mdc == null) {
      return () -> {};
    }
    Map<String, @Nullable Object> before = new HashMap<>();
    entries.forEach(
        (key, value) -> {
          before.put(key, call(mdc.get(), null, key));
          call(mdc.put(), null, key, value);
        });
    return () ->
        before.forEach(
            (key, value) -> {
              if (value == null) {
                call(mdc.remove(), null, key);
              } else {
                call(mdc.put(), null, key, value);
              }
            });
  }

  static void addToSpan(Map<String, String> attributes) {
    Spans spans = SPANS;
    Object span = spans == null ? null : call(spans.current(), null);
    if (spans != null && span != null) {
      attributes.forEach((key, value) -> call(spans.setAttribute(), span, key, value));
    }
  }

  /** Returns the id of the thread's trace; empty if it has none. */
  static String traceId() {
    String id = "";
    if (SPANS != null) {
      Object span = call(SPANS.current(), null);
      Object context = span == null ? null : call(SPANS.context(), span);
      id = context == null ? "" : asTraceId(call(SPANS.traceId(), context));
    }
    // Brave and Micrometer Tracing write this key.
    return id.isEmpty() && MDC != null ? asTraceId(call(MDC.get(), null, "traceId")) : id;
  }

  private static String asTraceId(@Nullable Object value) {
    return value instanceof String id && TRACE_ID.matcher(id).matches() ? id : "";
  }

  private static @Nullable Object call(Method method, @Nullable Object target, Object... values) {
    try {
      return method.invoke(target, values);
    } catch (ReflectiveOperationException failure) {
      LibraryMismatch.warn(
          method.getDeclaringClass().getName(),
          method.getName(),
          "logs or traces may not name the runs of jobs");
      return null;
    }
  }
}
