package io.election.spring.internal.guard;

import io.election.api.LeaderOnly.OnFollower;
import io.election.framework.calls.LeaderOnlyRules;
import io.election.framework.internal.GuardAnnotation;
import io.election.framework.internal.KeyMark;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.ContextStartedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Async;
import org.springframework.stereotype.Controller;
import org.springframework.util.ClassUtils;

/** Adds Spring's own reasons to the {@link LeaderOnlyRules}. */
public final class SpringRules {

  public static final String MONO = "reactor.core.publisher.Mono";
  public static final String FLUX = "reactor.core.publisher.Flux";

  public static final String CALLBACK =
      "Spring calls it on every replica, past the proxy, when it makes or destroys the bean; use Election.runAsLeader";

  private static final LeaderOnlyRules PLAIN =
      new LeaderOnlyRules(
          CompletableFuture.class.getName(), CompletionStage.class.getName(), MONO, FLUX);

  /** The work of an {@code @Async} method has ended when it returns its future. */
  private static final LeaderOnlyRules ASYNC =
      new LeaderOnlyRules(CompletableFuture.class.getName(), Future.class.getName());

  /** O10: Spring publishes these while locks are granted. */
  private static final List<Class<?>> EVENTS_WITH_LOCKS =
      List.of(
          ContextRefreshedEvent.class,
          ContextStartedEvent.class,
          ApplicationStartedEvent.class,
          ApplicationReadyEvent.class,
          ContextClosedEvent.class);

  private static final List<String> MAPPINGS =
      List.of(
          "org.springframework.web.bind.annotation.RequestMapping",
          "org.springframework.web.service.annotation.HttpExchange");

  private SpringRules() {}

  static LeaderOnlyRules of(Class<?> bean, Method method) {
    boolean isAsync =
        AnnotatedElementUtils.hasAnnotation(method, Async.class)
            || AnnotatedElementUtils.hasAnnotation(bean, Async.class);
    return isAsync ? ASYNC : PLAIN;
  }

  /** Returns the line that refuses this use, if it is refused. */
  static Optional<String> problem(Class<?> bean, Method method, GuardAnnotation annotation) {
    // A suspending function is declared to return an Object.
    GuardAnnotation checked =
        suspendsFor(method, "kotlin.Unit")
            ? new GuardAnnotation(annotation.name(), OnFollower.THROW, annotation.isExclusive())
            : annotation;
    return whyNotProxied(bean, method)
        .or(() -> whyNotCovered(bean, method))
        .or(() -> annotation.isExclusive() ? whyNotLocked(bean, method) : Optional.empty())
        .or(() -> whyNeverLeading(bean, method, annotation.isExclusive()))
        .map(why -> LeaderOnlyRules.refusal(bean, method, why))
        .or(() -> of(bean, method).problemOfLock(bean, method, checked))
        .or(
            () ->
                of(bean, method)
                    .problem(
                        bean,
                        method,
                        KotlinDetector.isSuspendingFunction(method)
                            ? OnFollower.THROW
                            : onFollower(bean, method, annotation)));
  }

  /** Returns how a follower answers a direct call. */
  static OnFollower onFollower(Class<?> bean, Method method, GuardAnnotation annotation) {
    return GuardedMethods.isJob(method) && !suspendsFor(method, "kotlin.Unit")
        ? of(bean, method).ofScheduled(method, annotation.onFollower())
        : annotation.onFollower();
  }

  /** Returns the type of the result that advice sees. A proxy turns a coroutine into a Mono. */
  static String advisedType(Method method) {
    return KotlinDetector.isSuspendingFunction(method) ? MONO : method.getReturnType().getName();
  }

  /** The result type of a suspending function stands in its last parameter. */
  private static boolean suspendsFor(Method method, String result) {
    return KotlinDetector.isSuspendingFunction(method)
        && ResolvableType.forMethodParameter(method, method.getParameterCount() - 1)
            .getGeneric(0)
            .toClass()
            .getName()
            .equals(result);
  }

  /** Whether Spring itself calls the method on the bare object. */
  static boolean isCallback(Class<?> bean, Method method) {
    return Arrays.stream(method.getAnnotations())
            .map(annotation -> annotation.annotationType().getName())
            .anyMatch(
                List.of("jakarta.annotation.PostConstruct", "jakarta.annotation.PreDestroy")
                    ::contains)
        || implementsMethod(bean, method, InitializingBean.class)
        || implementsMethod(bean, method, DisposableBean.class);
  }

  private static boolean implementsMethod(Class<?> bean, Method method, Class<?> callback) {
    Method only = callback.getDeclaredMethods()[0];
    return callback.isAssignableFrom(bean)
        && method.getName().equals(only.getName())
        && Arrays.equals(method.getParameterTypes(), only.getParameterTypes());
  }

  private static Optional<String> whyNotProxied(Class<?> bean, Method method) {
    int modifiers = method.getModifiers();
    if (isCallback(bean, method) || AnnotatedElementUtils.hasAnnotation(method, Bean.class)) {
      return Optional.of(CALLBACK);
    }
    if (Modifier.isFinal(bean.getModifiers()) && !method.getDeclaringClass().isInterface()) {
      return Optional.of("its class is final, so Spring cannot make a proxy of it; remove final");
    }
    if ((modifiers & (Modifier.PUBLIC | Modifier.PROTECTED | Modifier.PRIVATE)) == 0
        && !method.getDeclaringClass().getPackageName().equals(bean.getPackageName())) {
      return Optional.of(
          "it is package-private in another package, so calls to it are not intercepted; make it protected");
    }
    return Optional.empty();
  }

  /** The work of such a method begins or ends at a time that the advice does not learn. */
  private static Optional<String> whyNotCovered(Class<?> bean, Method method) {
    Class<?> returned = method.getReturnType();
    if (KotlinDetector.isSuspendingFunction(method)) {
      return whyNotSuspending(bean, method);
    }
    if (returned == void.class || of(bean, method).covers(returned.getName())) {
      return Optional.empty();
    }
    boolean isAsynchronous =
        Future.class.isAssignableFrom(returned)
            || Flow.Publisher.class.isAssignableFrom(returned)
            || ReactiveAdapterRegistry.getSharedInstance().getAdapter(returned) != null;
    return isAsynchronous
        ? Optional.of(
            "it returns "
                + returned.getName()
                + ", whose work is not checked against the lease; return a CompletableFuture, a Mono or a Flux")
        : Optional.empty();
  }

  private static Optional<String> whyNotLocked(Class<?> bean, Method method) {
    boolean isRunLater =
        Callable.class.isAssignableFrom(method.getReturnType())
            && AnnotatedElementUtils.hasAnnotation(bean, Controller.class)
            && MAPPINGS.stream().anyMatch(mapping -> find(method, mapping).isPresent());
    return isRunLater
        ? Optional.of(
            "it returns a "
                + method.getReturnType().getSimpleName()
                + ", which Spring MVC would run after the call and without the lock; remove the annotation, and let that task call an @Exclusive method of another bean")
        : Optional.empty();
  }

  /** Finds an annotation by its name, since its library may be absent. */
  static MergedAnnotation<Annotation> find(AnnotatedElement element, String annotation) {
    return MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY).get(annotation);
  }

  /** The check for calls past the proxy cannot follow a coroutine, so only jobs may suspend. */
  private static Optional<String> whyNotSuspending(Class<?> bean, Method method) {
    if (!KeyMark.of(bean, method).isEmpty()) {
      // The rules of keys refuse it, and a Mono would be no remedy.
      return Optional.empty();
    } else if (!GuardedMethods.isJob(method)) {
      return Optional.of(
          "it is a suspending function without @Scheduled; let it block, or return a Mono");
    } else if (of(bean, method).equals(ASYNC)
        || suspendsFor(method, "kotlinx.coroutines.flow.Flow")) {
      return Optional.of(
          "its work would outlast the suspending function; use neither @Async nor a Flow as its result");
    }
    return ClassUtils.isPresent("kotlinx.coroutines.reactor.MonoKt", bean.getClassLoader())
        ? Optional.empty()
        : Optional.of("it is a suspending function; add kotlinx-coroutines-reactor");
  }

  private static Optional<String> whyNeverLeading(Class<?> bean, Method method, boolean isLock) {
    EventListener listener =
        AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
    List<Class<?>> events =
        listener == null
            ? List.of()
            : Arrays.stream(
                    listener.classes().length > 0 ? listener.classes() : method.getParameterTypes())
                .filter(
                    event ->
                        SpringApplicationEvent.class.isAssignableFrom(event)
                            || ApplicationContextEvent.class.isAssignableFrom(event))
                .toList();
    boolean isOfStartOrStop =
        !events.isEmpty()
            || implementsMethod(bean, method, ApplicationRunner.class)
            || implementsMethod(bean, method, CommandLineRunner.class);
    return isOfStartOrStop && !(EVENTS_WITH_LOCKS.containsAll(events) && isLock)
        ? Optional.of(
            "it is called once when the application starts or stops, and this replica rarely leads then; use Election.runAsLeader, or an @EventListener for LeadershipAcquired")
        : Optional.empty();
  }
}
