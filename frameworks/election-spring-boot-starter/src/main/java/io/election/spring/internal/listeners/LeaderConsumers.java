package io.election.spring.internal.listeners;

import io.election.api.Election;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import io.election.framework.calls.MessageRules;
import io.election.framework.calls.RefusedMethods;
import io.election.framework.calls.internal.GuardDeclaration;
import io.election.framework.calls.internal.NameKinds;
import io.election.framework.fence.ApplicationFences;
import io.election.framework.internal.elections.Candidacy;
import io.election.member.keys.StartRefusedException;
import io.election.spring.internal.TestContexts;
import io.election.spring.internal.guard.GuardedMethods;
import io.election.spring.internal.guard.LeaderOnlyAdvisor;
import io.election.spring.internal.guard.RuntimeHolder;
import io.election.spring.internal.listeners.IntegrationChannels.Source;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.ContextStartedEvent;
import org.springframework.core.Ordered;

/**
 * Gives each listener container of a guarded method to a {@link LeaderConsumer}, and refuses the
 * guarded listeners that remain, and the other methods that a follower would skip unasked. It acts
 * in the first phase of the start, when all containers exist and none runs.
 */
public final class LeaderConsumers
    implements BeanPostProcessor,
        Ordered,
        SmartLifecycle,
        ApplicationListener<ApplicationContextEvent>,
        AutoCloseable {

  private static final System.Logger LOG = QueuedLogger.create();
  private static final String MAY_DISCARD =
      "its container may discard a message that the fence refuses; use a transacted JMS session, or fence a method of another bean and have the message delivered again if that throws";
  private static final String UNKNOWN_CHANNEL =
      "Election cannot tell whether a broker's adapter feeds its channel; if one does, remove @LeaderOnly and run that adapter inside Election.runAsLeader";
  private static final long LOOK_MILLIS = 200;

  private final GuardedMethods methods;
  private final ConfigurableApplicationContext context;

  /** Each guarded method with the name of its bean, until the start has found its container. */
  private final Map<GuardDeclaration, String> unmatched = new ConcurrentHashMap<>();

  private final List<LeaderConsumer> consumers = new ArrayList<>();

  /** The listeners whose election is entered at the start, unless a consumer takes them. */
  private final Set<GuardDeclaration> postponed = new HashSet<>();

  /** The methods that a listener container calls. */
  private final Set<GuardDeclaration> fed = ConcurrentHashMap.newKeySet();

  private final Set<String> warnings = ConcurrentHashMap.newKeySet();
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile boolean hasStarted;

  public LeaderConsumers(GuardedMethods methods, ConfigurableApplicationContext context) {
    this.methods = methods;
    this.context = context;
  }

  /** After the proxy is made, and before a container is made for the bean. */
  @Override
  public int getOrder() {
    return Ordered.LOWEST_PRECEDENCE - 1;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    for (GuardDeclaration use : methods.of(AopProxyUtils.ultimateTargetClass(bean)).values()) {
      if (!hasStarted) {
        unmatched.put(use, name);
      } else if (source(use, name) != Source.LOCAL) {
        refuse(
            use,
            MessageRules.refusal(
                use.bean(),
                use.method(),
                "its bean is made after the start; make it a singleton with @Lazy(false)"));
      } else {
        requireAnswer(use);
      }
    }
    return bean;
  }

  /**
   * Takes over the campaign for a listener, whose container may be switched off. Returns false for
   * other methods.
   */
  public boolean postponeCampaign(GuardDeclaration use) {
    String name = unmatched.get(use);
    boolean isListener =
        name != null
            && !GuardedMethods.isScheduled(use.method())
            && ListenerMethods.isListener(BeanMethod.of(use), name, context);
    if (isListener) {
      postponed.add(use);
    }
    return isListener;
  }

  /** Returns the number of guarded methods that a listener container calls. */
  public int count() {
    return fed.size();
  }

  private Election election(GuardDeclaration use) {
    return context.getBean(LeaderOnlyAdvisor.class).election(use);
  }

  @Override
  public int getPhase() {
    return Integer.MIN_VALUE;
  }

  @Override
  public void start() {
    if (!unmatched.isEmpty()) {
      takeContainers();
    }
    postponed.forEach(use -> Candidacy.use(election(use)));
    hasStarted = true;
    RefusedMethods refusals = new RefusedMethods();
    unmatched.forEach(
        (use, name) -> {
          Source source = source(use, name);
          if (source != Source.LOCAL && !TestContexts.isMock(context.getBean(name))) {
            String line =
                source == Source.BROKER
                    ? MessageRules.refusal(use.bean(), use.method())
                    : MessageRules.refusal(use.bean(), use.method(), UNKNOWN_CHANNEL);
            refusals.attempt(() -> refuse(use, line));
          }
        });
    UnguardedListeners listeners = new UnguardedListeners(methods, context);
    // Lazy beans, prototypes and scoped beans are checked by their declared types.
    Stream.concat(
            listeners.beansOfApplication().values().stream()
                .flatMap(type -> methods.of(type).values().stream()),
            unmatched.keySet().stream())
        .distinct()
        .forEach(use -> refusals.attempt(() -> requireAnswer(use)));
    listeners.check(refusals);
    refusals.throwAny();
  }

  /** Only the containers show that Spring calls the delegate of an adapter. */
  private void requireAnswer(GuardDeclaration use) {
    Optional<String> problem =
        use.rules()
            .problemOfDefault(use.bean(), use.method(), use.onFollower())
            .filter(_ -> !fed.contains(use) && !ListenerMethods.isEndpoint(use, context));
    if (problem.isPresent()) {
      throw new StartRefusedException("%s", problem.get());
    }
  }

  private Source source(GuardDeclaration use, String name) {
    return ListenerMethods.source(BeanMethod.of(use), name, context);
  }

  private static boolean receivesBroadcast(GuardDeclaration use) {
    return ListenerMethods.receivesBroadcast(BeanMethod.of(use));
  }

  private void takeContainers() {
    List<ListenerContainer> all = new ArrayList<>();
    context
        .getBeansOfType(SmartLifecycle.class, false, false)
        .forEach(
            (name, bean) ->
                ListenerContainer.allOf(bean)
                    .filter(each -> !uses(each).isEmpty())
                    .forEach(
                        each -> {
                          all.add(each);
                          // Spring does not start a registry in which one container runs already.
                          context.getBeanFactory().registerDependentBean(name, "electionCampaign");
                        }));
    // A delivery does not tell its container, so all containers of a method are treated alike.
    Set<GuardDeclaration> competing = new HashSet<>();
    all.stream()
        .filter(each -> !uses(each).stream().allMatch(LeaderConsumers::receivesBroadcast))
        .filter(each -> !each.isBroadcast(new Broadcasts(context)))
        .map(this::uses)
        .forEach(competing::addAll);
    competing.removeIf(LeaderConsumers::receivesBroadcast);
    for (ListenerContainer container : all) {
      List<GuardDeclaration> uses = uses(container);
      uses.forEach(unmatched::remove);
      fed.addAll(uses);
      if (uses.stream().anyMatch(competing::contains)) {
        uses.forEach(this::refuseLock);
        problem(container, uses)
            .ifPresentOrElse(
                reason ->
                    uses.forEach(
                        use -> refuse(use, MessageRules.refusal(use.bean(), use.method(), reason))),
                () -> control(container, uses));
      } else {
        uses.forEach(
            use ->
                LOG.log(
                    Level.INFO,
                    use.description()
                        + " is treated as a broadcast: all replicas subscribe, and only the leader handles its copy"));
      }
    }
  }

  private Optional<String> problem(ListenerContainer container, List<GuardDeclaration> uses) {
    if (uses.size() < container.handlers().size()
        || uses.stream().map(GuardDeclaration::election).distinct().count() > 1) {
      return Optional.of(
          "its container also calls other handlers; give all of them the same @LeaderOnly");
    }
    return container
        .whyNotStoppable(new Broadcasts(context))
        .or(
            () ->
                uses.stream()
                    .flatMap(use -> ListenerMethods.whyDetached(use).stream())
                    .findFirst());
  }

  private void control(ListenerContainer container, List<GuardDeclaration> uses) {
    Optional<GuardDeclaration> fenced =
        uses.stream()
            .filter(use -> use.isFenced() && !container.redeliversAfterFailure())
            .findFirst();
    if (fenced.isPresent()) {
      throw ApplicationFences.refusal(fenced.get().description(), MAY_DISCARD);
    }
    uses.forEach(
        use ->
            LOG.log(
                Level.INFO,
                use.description()
                    + " is treated as a shared subscription: only the leader consumes; add @ReceivesBroadcast if each replica gets its own copy"));
    HandOverRisks.of(container)
        .ifPresent(risk -> warn(uses.get(0), "cannot hand over cleanly: " + risk));
    LeaderConsumer consumer =
        new LeaderConsumer(
            container,
            () -> election(uses.get(0)),
            uses.get(0).description(),
            methods.settings().drainTimeout());
    consumers.add(consumer);
    uses.forEach(postponed::remove);
    Advised bean = container.handlers().get(0).bean();
    MethodInterceptor delivery =
        call ->
            use(bean, call.getMethod()).anyMatch(uses::contains)
                    && consumer.mayDeliver()
                    && ListenerContainer.isDelivering()
                ? consumer.deliver(() -> LeaderOnlyAdvisor.proceed(call))
                : call.proceed();
    bean.addAdvice(0, delivery);
  }

  private List<GuardDeclaration> uses(ListenerContainer container) {
    return container.handlers().stream().flatMap(each -> use(each.bean(), each.method())).toList();
  }

  private Stream<GuardDeclaration> use(Advised bean, Method method) {
    return Stream.ofNullable(methods.find(method, AopProxyUtils.ultimateTargetClass(bean)));
  }

  /** An exception leaves the message to the application's error handling, which may keep it. */
  private void refuse(GuardDeclaration use, String line) {
    if (receivesBroadcast(use)) {
      return;
    }
    refuseLock(use);
    if (use.onFollower() != OnFollower.THROW) {
      throw new StartRefusedException("%s", line);
    } else {
      warn(
          use,
          "also receives messages on followers, and throws there; make sure that such a message is delivered again");
    }
  }

  private void refuseLock(GuardDeclaration use) {
    NameKinds locks = context.getBean(RuntimeHolder.class).application().kinds();
    if (use.isExclusive() || locks.isExclusive(use.election())) {
      throw new StartRefusedException("%s", MessageRules.refusalOfLock(use.bean(), use.method()));
    }
  }

  private void warn(GuardDeclaration use, String text) {
    String line = use.description() + " " + text;
    if (warnings.add(line)) {
      LOG.log(Level.WARNING, line);
    }
  }

  @Override
  public void onApplicationEvent(ApplicationContextEvent event) {
    if (event instanceof ContextRefreshedEvent && event.getSource().equals(context)) {
      List<LeaderConsumer> off = new ArrayList<>(consumers);
      off.removeIf(LeaderConsumer::campaignIfStarted);
      consumers.forEach(LeaderConsumer::stopOnFollower);
      if (!off.isEmpty()) {
        DaemonThreads.named("election-consumer-watch", () -> awaitStarts(off)).start();
      }
    } else if (event instanceof ContextStartedEvent) {
      // After the first start, Spring ignores autoStartup.
      consumers.forEach(LeaderConsumer::stopOnFollower);
    }
  }

  /** Polls, because a JMS container does not report its start. */
  private void awaitStarts(List<LeaderConsumer> off) {
    try {
      while (!off.isEmpty() && !closed.await(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
        List<LeaderConsumer> started =
            off.stream().filter(LeaderConsumer::campaignIfStarted).toList();
        off.removeAll(started);
        started.forEach(LeaderConsumer::stopOnFollower);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** The tasks stay registered, and follow the election through a restart of the context. */
  @Override
  public void stop() {}

  @Override
  public boolean isRunning() {
    return hasStarted;
  }

  @Override
  public void close() {
    closed.countDown();
    consumers.forEach(LeaderConsumer::withdraw);
  }
}
