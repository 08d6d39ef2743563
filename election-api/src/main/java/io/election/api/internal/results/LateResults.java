package io.election.api.internal.results;

import io.election.api.thread.CallScope;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.stream.BaseStream;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the work of a result under its lock, if no declared type shows that work (rule O15). */
public final class LateResults {

  /** Stands in the {@link CallScope} of a thread that holds a lock. */
  public interface Holder {
    /** Keeps the lock until a stage has ended, and returns a copy that completes after that. */
    CompletionStage<?> holdUntil(CompletionStage<?> stage);
  }

  /** The work of these types, and of their subtypes, begins with a subscription. */
  public static final Set<String> PUBLISHERS =
      Set.of(
          "java.util.concurrent.Flow$Publisher",
          "org.reactivestreams.Publisher",
          "io.smallrye.mutiny.Uni");

  /** These results work only when the caller asks for it. */
  public static final Set<String> LAZY_TYPES =
      Stream.concat(
              PUBLISHERS.stream(),
              Stream.of(
                  "java.util.stream.BaseStream",
                  "io.reactivex.rxjava3.core.CompletableSource",
                  "io.reactivex.rxjava3.core.MaybeSource",
                  "io.reactivex.rxjava3.core.ObservableSource",
                  "io.reactivex.rxjava3.core.SingleSource",
                  "kotlin.sequences.Sequence",
                  "kotlinx.coroutines.flow.Flow"))
          .collect(Collectors.toUnmodifiableSet());

  /** These results usually work after the call too. */
  public static final Set<String> LATE_TYPES =
      Set.of(
          "java.util.concurrent.Callable",
          "jakarta.ws.rs.core.StreamingOutput",
          "org.springframework.web.context.request.async.DeferredResult",
          "org.springframework.web.context.request.async.WebAsyncTask",
          "org.springframework.web.servlet.mvc.method.annotation.ResponseBodyEmitter",
          "org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody");

  private static final String HTTP_ENTITY = "org.springframework.http.HttpEntity";

  /** The supertype of a class that is lazy, late or an HTTP entity. */
  private static final ClassValue<Optional<Class<?>>> KINDS =
      new ClassValue<>() {
        @Override
        protected Optional<Class<?>> computeValue(Class<?> type) {
          String name = type.getName();
          return LAZY_TYPES.contains(name) || LATE_TYPES.contains(name) || name.equals(HTTP_ENTITY)
              ? Optional.of(type)
              : Stream.concat(
                      Stream.<Class<?>>ofNullable(type.getSuperclass()),
                      Stream.of(type.getInterfaces()))
                  .flatMap(parent -> get(parent).stream())
                  .findFirst();
        }
      };

  private LateResults() {}

  /** Returns whether this declared type can hide a result that works after the call. */
  public static boolean canHide(Class<?> returned) {
    return returned == Object.class
        || KINDS.get(returned).filter(LateResults::isEntity).isPresent();
  }

  /**
   * Returns what the caller gets for a body's result. To be called while the thread has the lock,
   * which then follows a stage. A stream is collected.
   *
   * @param description names the call in the message
   * @throws IllegalStateException if the result would work later in another way
   */
  public static @Nullable Object underLock(String description, @Nullable Object result) {
    if (result instanceof CompletionStage<?> stage) {
      CompletionStage<?> copy =
          CallScope.innermost(Holder.class)
              .<CompletionStage<?>>map(holder -> holder.holdUntil(stage))
              .orElse(stage);
      // The caller may expect its own class of stage.
      return stage.getClass().isInstance(copy) ? copy : stage;
    }
    Object given = result instanceof BaseStream<?, ?> stream ? collected(stream) : null;
    Optional<Class<?>> late = given == null ? latePartOf(result) : Optional.empty();
    if (late.isPresent()) {
      throw new IllegalStateException(
          description
              + " has run, but its result is refused: it returned a "
              + late.get().getSimpleName()
              + ", whose steps would run without the lock; do the work under the lock and return its result, such as a List, or make the "
              + late.get().getSimpleName()
              + " after the call");
    }
    return given == null ? result : given;
  }

  private static @Nullable BaseStream<?, ?> collected(BaseStream<?, ?> stream) {
    try (stream) {
      BaseStream<?, ?> copy =
          switch (stream) {
            case Stream<?> objects -> objects.toList().stream();
            case IntStream ints -> Arrays.stream(ints.toArray());
            case LongStream longs -> Arrays.stream(longs.toArray());
            case DoubleStream doubles -> Arrays.stream(doubles.toArray());
            default -> null;
          };
      return copy != null && stream.isParallel() ? copy.parallel() : copy;
    }
  }

  /** Returns the type of a result, or of its HTTP body, that may work after the call. */
  private static Optional<Class<?>> latePartOf(@Nullable Object result) {
    if (result == null) {
      return Optional.empty();
    } else if (result instanceof CompletionStage<?>
        || (result instanceof Future<?> future && !future.isDone())) {
      // The lock can follow only a stage that is the result itself.
      return Optional.of(Future.class);
    }
    // A named class that implements Callable may be data, such as a task that the call has claimed.
    Class<?> type = result.getClass();
    Optional<Class<?>> kind =
        KINDS
            .get(type)
            .filter(
                found -> found != Callable.class || type.isSynthetic() || type.isAnonymousClass());
    try {
      return kind.filter(LateResults::isEntity).isPresent()
          ? latePartOf(kind.get().getMethod("getBody").invoke(result))
          : kind;
    } catch (ReflectiveOperationException unreadable) {
      // A native image may lack the method, and the usual body is finished.
      return Optional.empty();
    }
  }

  private static boolean isEntity(Class<?> kind) {
    return kind.getName().equals(HTTP_ENTITY);
  }
}
