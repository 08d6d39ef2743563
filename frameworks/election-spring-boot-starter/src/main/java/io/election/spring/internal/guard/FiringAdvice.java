package io.election.spring.internal.guard;

import io.election.api.LeaderCall;
import io.election.api.thread.CallScope;
import io.election.framework.calls.internal.GuardDeclaration;
import io.election.framework.calls.internal.GuardedMethod;
import io.election.framework.calls.internal.LockGuard;
import io.election.framework.jobs.CronTimer;
import io.election.framework.jobs.JobGuards;
import io.election.framework.jobs.UnrecordedCalls;
import io.election.tasks.internal.RepeatedFiring;
import io.election.tasks.internal.ScheduledJob;
import io.election.tasks.internal.calls.AsyncCall;
import io.election.tasks.internal.calls.CallNesting;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCalls;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;

/**
 * Makes a scheduler's call of one bean the run of a job (rule J5). It stands outside all other
 * advice, so that the attempts of a retry aspect are one run. The {@link LeaderOnlyAdvisor} further
 * inside lets that run pass.
 */
public final class FiringAdvice implements MethodInterceptor {

  /**
   * A guarded method of one bean.
   *
   * @param bean its name; empty if it has none that all replicas share
   * @param instance tells the objects of a prototype apart
   */
  public record JobMethod(GuardDeclaration use, String bean, Object instance, boolean isAsync) {}

  /** Claims a firing on the thread that runs it. The caller has to end the result. */
  public interface Claimer {
    Optional<GuardedCall> claim(GuardedMethod guard);
  }

  /** J24: begins a further call of a firing. */
  public record Further(RepeatedFiring calls, ScheduledJob job) implements Claimer {
    @Override
    public Optional<GuardedCall> claim(GuardedMethod guard) {
      return calls.awaitFirst() ? calls.further(job, guard.description()) : Optional.empty();
    }

    /** Such a call takes its lock like any other. */
    static @Nullable Claimer unlessLocked(@Nullable Claimer claimer, GuardedMethod guard) {
      return claimer instanceof Further further
              && guard instanceof LockGuard
              && further.calls.awaitFirst()
          ? null
          : claimer;
    }
  }

  /** Stands in the {@link CallScope} of a scheduler's task, until one of its calls takes it. */
  public static final class Offer {
    private final Function<JobMethod, @Nullable Claimer> firing;
    private boolean isTaken;

    public Offer(Function<JobMethod, @Nullable Claimer> firing) {
      this.firing = firing;
    }

    public boolean isTaken() {
      return isTaken;
    }
  }

  private static final String RUN = GuardedCall.class.getName();
  private static final String ATTRIBUTE = Claimer.class.getName();
  private static final String ADVICE = FiringAdvice.class.getName();
  private static final String FIRING = CronTimer.class.getName();
  private static final String PART = AsyncCall.class.getName();

  private final LeaderOnlyAdvisor advisor;
  private final String bean;
  private final @Nullable PointcutAdvisor async;

  /** Null until the bean has a job. */
  private volatile @Nullable JobGuards jobs;

  private FiringAdvice(LeaderOnlyAdvisor advisor, String bean, @Nullable PointcutAdvisor async) {
    this.advisor = advisor;
    this.bean = bean;
    this.async = async;
  }

  /** Of several proxies around each other, returns the first that guards or changes the thread. */
  public static @Nullable Advised proxyOf(@Nullable Object bean) {
    if (!(bean instanceof Advised proxy)) {
      return null;
    }
    return Arrays.stream(proxy.getAdvisors())
            .anyMatch(
                other ->
                    other instanceof AsyncAnnotationAdvisor || other instanceof LeaderOnlyAdvisor)
        ? proxy
        : proxyOf(AopProxyUtils.getSingletonTarget(bean));
  }

  public static void addTo(Advised proxy, String bean, LeaderOnlyAdvisor advisor) {
    PointcutAdvisor async = null;
    for (Advisor other : proxy.getAdvisors()) {
      if (other.getAdvice() instanceof FiringAdvice) {
        // The same object is a bean under two names.
        return;
      } else if (other instanceof AsyncAnnotationAdvisor found) {
        async = found;
      }
    }
    FiringAdvice advice = new FiringAdvice(advisor, bean, async);
    if (async != null) {
      MethodInterceptor onExecutor = advice::runOnExecutor;
      proxy.addAdvisor(proxy.indexOf(async) + 1, new DefaultPointcutAdvisor(advisor, onExecutor));
    }
    proxy.addAdvisor(0, new DefaultPointcutAdvisor(advisor, advice));
  }

  public static JobMethod describe(Object bean, GuardDeclaration use) {
    Advised proxy = proxyOf(bean);
    for (Advisor other : proxy != null ? proxy.getAdvisors() : new Advisor[0]) {
      if (other.getAdvice() instanceof FiringAdvice advice) {
        return advice.describe(use);
      }
    }
    return new JobMethod(use, "", new Object(), false);
  }

  private JobMethod describe(GuardDeclaration use) {
    return new JobMethod(
        use,
        bean,
        this,
        async != null && async.getPointcut().getMethodMatcher().matches(use.method(), use.bean()));
  }

  /** Says where the direct calls of a method find its job. */
  public static void findJobsIn(JobGuards guards, JobMethod method) {
    if (method.instance() instanceof FiringAdvice advice) {
      advice.jobs = guards;
    }
  }

  /**
   * J23: returns the guard of a call, which takes the turn of its bean's job unless it is a run.
   */
  static GuardedMethod inTurn(MethodInvocation call, GuardDeclaration use, GuardedMethod guard) {
    ProxyMethodInvocation passed = (ProxyMethodInvocation) call;
    return passed.getUserAttribute(RUN) == null
            && passed.getUserAttribute(ADVICE) instanceof FiringAdvice advice
        ? guard.ofJob(
            () ->
                Optional.ofNullable(advice.jobs)
                    .flatMap(guards -> guards.ofMethod(advice.describe(use))))
        : guard;
  }

  private @Nullable Claimer take(GuardDeclaration use) {
    Offer offer = CallScope.all(Offer.class).stream().findFirst().orElse(null);
    if (offer == null || offer.isTaken) {
      return null;
    }
    Claimer claimer = offer.firing.apply(describe(use));
    offer.isTaken = claimer != null;
    return claimer;
  }

  /** Returns whether this advice has guarded the call already, on this thread, and it may go on. */
  static boolean isGuarded(MethodInvocation call) {
    return ((ProxyMethodInvocation) call).getUserAttribute(RUN) instanceof GuardedCall run
        && CallNesting.ofThisThread().contains(run)
        && run.mayWork();
  }

  @Override
  public @Nullable Object invoke(MethodInvocation call) throws Exception {
    GuardDeclaration use = advisor.use(call);
    ((ProxyMethodInvocation) call).setUserAttribute(ADVICE, this);
    CronTimer.Firing firing =
        CronTimer.current()
            .filter(_ -> advisor.guard(use) instanceof LockGuard lock && lock.claimsFiring())
            .orElse(null);
    if (firing != null) {
      ((ProxyMethodInvocation) call).setUserAttribute(FIRING, firing);
    } else if (use.key() == null) {
      UnrecordedCalls.note(use.method());
    }
    if (List.of(SpringRules.MONO, SpringRules.FLUX)
        .contains(SpringRules.advisedType(use.method()))) {
      return ReactorCalls.firings(
          LeaderOnlyAdvisor.proceed(call),
          advisor.guard(use),
          advisor.cancelledCallTime.obtain(),
          () -> Further.unlessLocked(take(use), advisor.guard(use)));
    }
    Claimer claimer = take(use);
    if (claimer != null && describe(use).isAsync()) {
      ((ProxyMethodInvocation) call).setUserAttribute(ATTRIBUTE, claimer);
      return LeaderOnlyAdvisor.proceed(call);
    }
    if (async != null && describe(use).isAsync()) {
      advisor.guard(use).checkBeforeHandOff();
    }
    AsyncCall part =
        async != null
                && LeaderCall.find().isPresent()
                && describe(use).isAsync()
                && advisor.guard(use) instanceof LockGuard lock
            ? lock.asyncCall().orElse(null)
            : null;
    if (part == null) {
      return run(call, claimer);
    }
    ((ProxyMethodInvocation) call).setUserAttribute(PART, part);
    return part.<@Nullable Object>submit(() -> LeaderOnlyAdvisor.proceed(call));
  }

  /** O7: under a lock, an {@code @Async} call is a part of the call that has made it. */
  private @Nullable Object runOnExecutor(MethodInvocation call) throws Exception {
    ProxyMethodInvocation passed = (ProxyMethodInvocation) call;
    Object firing = passed.getUserAttribute(FIRING);
    try (CallScope _ = firing == null ? null : CallScope.enter(firing)) {
      return passed.getUserAttribute(PART) instanceof AsyncCall part
          ? part.<@Nullable Object>run(() -> LeaderOnlyAdvisor.proceed(call))
          : run(call, (Claimer) passed.getUserAttribute(ATTRIBUTE));
    }
  }

  private @Nullable Object run(MethodInvocation call, @Nullable Claimer claimer) throws Exception {
    if (claimer == null) {
      return LeaderOnlyAdvisor.proceed(call);
    }
    GuardedMethod guard = advisor.guard(advisor.use(call));
    if (Further.unlessLocked(claimer, guard) == null) {
      return LeaderOnlyAdvisor.proceed(call);
    }
    Optional<GuardedCall> run = claimer.claim(guard);
    GuardedCalls.start(
        run,
        GuardedCall.Work.of(
            () -> {
              run.ifPresent(RunObservations::name);
              ((ProxyMethodInvocation) call).setUserAttribute(RUN, run.orElse(null));
            }));
    return run.isPresent()
        ? guard.call(run.get(), () -> LeaderOnlyAdvisor.proceed(call))
        : guard.skipped();
  }
}
