package io.election.framework.entities;

import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import org.hibernate.Version;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.AbstractEvent;
import org.hibernate.event.spi.AbstractPreDatabaseOperationEvent;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.LoadEventListener;
import org.hibernate.integrator.spi.Integrator;
import org.hibernate.service.spi.SessionFactoryServiceRegistry;

/**
 * Passes Hibernate's events to the {@link HeldSession} that they concern. Hibernate finds it as a
 * service. Until a session meets a lock, the listeners only take notes.
 */
public final class HibernateEvents implements Integrator {

  private static final boolean IS_6_6_OR_LATER =
      Entities.has("org.hibernate.annotations.ConcreteProxy");

  private static final Set<Object> HEARD =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  /** For the service loader. */
  public HibernateEvents() {}

  @Override
  public void integrate(
      Metadata metadata, BootstrapContext bootstrap, SessionFactoryImplementor factory) {
    // Hibernate Reactive accepts only its own listeners, and binds no session to a thread.
    if (!factory.getClass().getName().startsWith("org.hibernate.reactive.")) {
      listenTo(factory);
    }
  }

  @Override
  public void disintegrate(
      SessionFactoryImplementor factory, SessionFactoryServiceRegistry services) {}

  /** It may be repeated, for a factory that has not found the service. */
  static void listenTo(SessionFactoryImplementor factory) {
    if (!IS_6_6_OR_LATER) {
      throw new IllegalStateException(
          "Election needs Hibernate ORM 6.6 or later, but the application has "
              + Version.getVersionString()
              + "; upgrade Hibernate");
    }
    EventListenerRegistry events = factory.getEventEngine().getListenerRegistry();
    if (HEARD.add(events)) {
      listenToEntities(events);
      listenToLoads(events);
      listenToWrites(events);
    }
  }

  private static void listenToEntities(EventListenerRegistry events) {
    events
        .getEventListenerGroup(EventType.POST_LOAD)
        .appendListener(
            event -> {
              // A stateless session gives its events no session.
              if (event.getSession() != null) {
                HeldSession.of(event.getSession()).loaded(event.getEntity());
              }
            });
  }

  private static void listenToLoads(EventListenerRegistry events) {
    events
        .getEventListenerGroup(EventType.LOAD)
        .prependListener((event, kind) -> HeldSession.of(event.getSession()).whole.loadBegins());
    events
        .getEventListenerGroup(EventType.LOAD)
        .appendListener(
            (event, kind) -> {
              HeldSession held = HeldSession.of(event.getSession());
              held.whole.loadEnds();
              Object found = event.getResult();
              if (found != null
                  && !held.bodyGets(found, LoadEventListener.GET.equals(kind))
                  && kind.isAllowNulls()) {
                event.setResult(null);
              }
            });
    events
        .getEventListenerGroup(EventType.INIT_COLLECTION)
        .prependListener(
            event -> HeldSession.of(event.getSession()).whole.loadBegins(event.getCollection()));
    events
        .getEventListenerGroup(EventType.INIT_COLLECTION)
        .appendListener(
            event -> {
              HeldSession held = HeldSession.of(event.getSession());
              held.whole.loadEnds().forEach(held::bodyGetsElements);
            });
    events
        .getEventListenerGroup(EventType.AUTO_FLUSH)
        .prependListener(
            event ->
                HeldSession.find(event.getSession())
                    .ifPresent(held -> held.bodyQueries(event.getQuerySpaces())));
  }

  private static void listenToWrites(EventListenerRegistry events) {
    events
        .getEventListenerGroup(EventType.POST_COLLECTION_RECREATE)
        .appendListener(
            event -> {
              if (event.getSession() != null) {
                HeldSession.of(event.getSession()).whole.add(event.getCollection());
              }
            });
    events
        .getEventListenerGroup(EventType.FLUSH)
        .prependListener(
            event -> HeldSession.find(event.getSession()).ifPresent(HeldSession::beforeFlush));
    events
        .getEventListenerGroup(EventType.FLUSH)
        .appendListener(
            event -> HeldSession.find(event.getSession()).ifPresent(HeldSession::afterFlush));
    events
        .getEventListenerGroup(EventType.AUTO_FLUSH)
        .appendListener(
            event -> HeldSession.find(event.getSession()).ifPresent(HeldSession::afterFlush));
    events
        .getEventListenerGroup(EventType.PRE_UPDATE)
        .appendListener(
            event -> vetoes(event, held -> held.beforeUpdate(event.getEntity(), event.getState())));
    events
        .getEventListenerGroup(EventType.PRE_DELETE)
        .appendListener(event -> vetoes(event, held -> held.beforeDelete(event.getEntity())));
    events
        .getEventListenerGroup(EventType.PRE_COLLECTION_UPDATE)
        .appendListener(
            event ->
                HeldSession.find(event.getSession())
                    .ifPresent(held -> held.beforeWriteOf(event.getCollection())));
  }

  private static boolean vetoes(
      AbstractPreDatabaseOperationEvent event, Consumer<HeldSession> step) {
    try {
      // The method's return type differs between Hibernate 6 and 7.
      Object session = AbstractEvent.class.getMethod("getSession").invoke(event);
      HeldSession.find(session).ifPresent(step);
      return false;
    } catch (ReflectiveOperationException unknown) {
      throw new LinkageError("Hibernate's events have no session", unknown);
    }
  }
}
