package io.election.cdi;

import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.framework.calls.MessageRules;
import io.election.framework.internal.GuardAnnotation;
import io.election.member.keys.StartRefusedException;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.AfterTypeDiscovery;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.BeforeBeanDiscovery;
import jakarta.enterprise.inject.spi.BeforeShutdown;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.enterprise.inject.spi.ProcessInjectionPoint;
import jakarta.enterprise.inject.spi.ProcessInjectionTarget;
import jakarta.enterprise.inject.spi.ProcessManagedBean;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import jakarta.enterprise.inject.spi.ProcessProducerField;
import jakarta.enterprise.inject.spi.ProcessProducerMethod;
import jakarta.enterprise.inject.spi.WithAnnotations;
import java.lang.annotation.Retention;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds elections to a CDI application. The container finds it as a service, and applications do not
 * use this class. It is not final, because the container makes a proxy of it.
 */
public class ElectionExtension implements Extension {

  // Weld compares priorities by subtraction, so the extremes of int would overflow.
  private static final int FIRST = -1_000_000;
  private static final int LAST = 1_000_000;

  private final ClassLoader loader =
      Objects.requireNonNullElse(
          Thread.currentThread().getContextClassLoader(), ElectionExtension.class.getClassLoader());
  private final Discovery found = new Discovery();
  private volatile @Nullable CdiApplication application;
  private volatile boolean hasSkippableLocks;

  /** For the container. */
  public ElectionExtension() {}

  CdiApplication application() {
    return Objects.requireNonNull(application, "the application is not deployed yet");
  }

  void addTypes(@Observes BeforeBeanDiscovery event) {
    event.addAnnotatedType(GuardInterceptor.class, "election-interceptor");
    event.addAnnotatedType(LockInterceptor.class, "election-exclusive-interceptor");
    if (OptionalApis.HEALTH) {
      event.addAnnotatedType(ElectionReadiness.class, "election-readiness");
    }
  }

  /** A message-driven bean is not a CDI bean. */
  void noteMessageDriven(@Observes ProcessAnnotatedType<?> event, BeanManager beans) {
    if (MessageRules.isMessageDriven(event.getAnnotatedType().getJavaClass())) {
      found.addMessageDriven(event.getAnnotatedType(), beans);
    }
  }

  /** Every annotation has a retention; those of EJB cannot be named, since they may be absent. */
  void noteType(
      @Observes @Priority(LAST) @WithAnnotations({Fenced.class, Retention.class})
          ProcessAnnotatedType<?> event) {
    found.fences.noteType(event);
    AnnotatedType<?> type = event.getAnnotatedType();
    if (Stream.<Annotated>concat(Stream.of(type), type.getMethods().stream())
        .anyMatch(ElectionExtension::hasSkippableLock)) {
      hasSkippableLocks = true;
    }
  }

  private static boolean hasSkippableLock(Annotated part) {
    Exclusive lock = GuardAnnotation.find(part.getAnnotations(), Exclusive.class);
    return lock != null && lock.onBusy() == Exclusive.OnBusy.SKIP;
  }

  void addInterceptors(@Observes AfterTypeDiscovery event) {
    found.fences.addInterceptors(event);
    if (hasSkippableLocks && OptionalApis.EJB) {
      event.addAnnotatedType(TimerInterceptor.class, TimerInterceptor.class.getName());
      event.getInterceptors().add(TimerInterceptor.class);
    }
  }

  void noteBean(@Observes ProcessBean<?> event, BeanManager beans) {
    found.addBean(event.getBean());
    switch (event) {
      case ProcessManagedBean<?> managed ->
          found.addClass(event.getBean(), managed.getAnnotatedBeanClass(), beans);
      case ProcessProducerMethod<?, ?> producer ->
          found.addProducer(producer.getAnnotatedProducerMethod());
      case ProcessProducerField<?, ?> producer ->
          found.addProducer(producer.getAnnotatedProducerField());
      default -> {}
    }
  }

  void noteInjection(@Observes ProcessInjectionPoint<?, Election> event) {
    found.addInjection(event.getInjectionPoint());
  }

  void noteAnyInjection(@Observes ProcessInjectionPoint<?, ?> event) {
    InjectionPoint point = event.getInjectionPoint();

    found.addUse(point.getType(), point.getQualifiers());
  }

  /** Also reports servlets and other components that are no beans. */
  void noteComponent(@Observes ProcessInjectionTarget<?> event, BeanManager beans) {
    found.addComponent(event.getAnnotatedType(), beans);
  }

  void noteObserver(@Observes ProcessObserverMethod<? extends ElectionEvent, ?> event) {
    found.addObserver(event.getObserverMethod());
  }

  void addBeans(@Observes AfterBeanDiscovery event, BeanManager beans) {
    CdiApplication made = new CdiApplication(found, beans, loader);
    application = made;
    made.missingBeans().forEach(event::addBean);
  }

  void validate(@Observes AfterDeploymentValidation event) {
    try {
      application().refusals().throwAny();
    } catch (StartRefusedException refused) {
      event.addDeploymentProblem(refused);
    }
  }

  void startBegins(@Observes @Priority(FIRST) Startup event) {
    application().startBegins();
  }

  /** Comes last, so that the application's own observers have migrated its database. */
  void start(@Observes @Priority(LAST) Startup event) {
    application().start();
  }

  /** Comes first, so that the calls that drain still find their beans. */
  void drain(@Observes @Priority(FIRST) Shutdown event) {
    application().stopAllButLocks();
  }

  /** Comes last, so that the application's own observers can take locks. */
  void stop(@Observes @Priority(LAST) Shutdown event) {
    application().stop();
  }

  /** A deployment that fails after the start gets no {@link Shutdown}. */
  void stopAtLast(@Observes BeforeShutdown event) {
    CdiApplication made = application;
    if (made != null) {
      made.stop();
    }
  }
}
