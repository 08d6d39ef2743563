package io.election.spring.internal.guard;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.Fenced;
import io.election.framework.ApplicationElections;
import io.election.framework.calls.internal.GuardDeclaration;
import io.election.framework.calls.internal.GuardedMethod;
import io.election.framework.fence.ApplicationFences;
import io.election.spring.internal.LibraryObjects;
import io.election.spring.internal.transactions.TransactionAdvice;
import java.lang.reflect.Method;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.core.Ordered;
import org.springframework.util.function.SingletonSupplier;

/**
 * Keeps {@code @LeaderOnly} methods from running where this replica does not lead. It stands inside
 * Spring Security's checks and outside transactions: a skipped call begins no transaction, and a
 * hand-over waits for the commit. {@code @Async} stands outside, so the lease is checked on the
 * thread that does the work.
 */
public final class LeaderOnlyAdvisor extends StaticMethodMatcherPointcutAdvisor {

  private static final long serialVersionUID = 1L;

  /** Spring Security's method interceptors have the orders 100 to 600. */
  private static final int INSIDE_SECURITY = 700;

  private static final String TRANSACTIONS =
      "org.springframework.transaction.config.internalTransactionAdvisor";

  private static final boolean HAS_JDBC =
      LibraryObjects.isPresent("org.springframework.jdbc.core.JdbcTemplate");

  private final transient GuardedMethods methods;
  private final transient ListableBeanFactory beans;
  final transient SingletonSupplier<Duration> cancelledCallTime;
  private final transient Map<GuardDeclaration, GuardedMethod> guards = new ConcurrentHashMap<>();
  private final transient MethodInterceptor advice = this::intercept;

  public LeaderOnlyAdvisor(GuardedMethods methods, ListableBeanFactory beans) {
    this.methods = methods;
    this.beans = beans;
    this.cancelledCallTime = SingletonSupplier.of(() -> methods.settings().cancelledCallTime());
    setClassFilter(type -> !methods.of(type).isEmpty());
  }

  @Override
  public boolean matches(Method method, Class<?> type) {
    return methods.find(method, type) != null;
  }

  @Override
  public Advice getAdvice() {
    return advice;
  }

  @Override
  public int getOrder() {
    int transactions =
        beans.containsBean(TRANSACTIONS) && beans.getBean(TRANSACTIONS) instanceof Ordered ordered
            ? ordered.getOrder()
            : Ordered.LOWEST_PRECEDENCE;
    return Math.min(INSIDE_SECURITY, Math.max(transactions, Integer.MIN_VALUE + 1) - 1);
  }

  /** Returns the election that guards a method. A named one is entered. */
  public Election election(GuardDeclaration use) {
    application().kinds().add(use);
    try {
      return election(use.election());
    } catch (NoUniqueBeanDefinitionException several) {
      throw GuardedMethods.refusal(
          use.description(),
          "each of the beans "
              + several.getBeanNamesFound()
              + " could decide who runs it; mark one @Primary");
    }
  }

  public Election election(String name) {
    return name.isEmpty()
        ? beans.getBean(Election.class)
        : application().declared(beans.getBean(Elections.class), name);
  }

  private ApplicationElections application() {
    return beans.getBean(RuntimeHolder.class).application();
  }

  GuardDeclaration use(MethodInvocation call) {
    Object target = Objects.requireNonNull(call.getThis());
    GuardDeclaration use =
        methods.find(call.getMethod(), AopProxyUtils.ultimateTargetClass(target));
    // A proxy may have methods that its own target lacks, as a repository of Spring Data does.
    return Objects.requireNonNull(
        use != null ? use : methods.find(call.getMethod(), target.getClass()), call::toString);
  }

  private @Nullable Object intercept(MethodInvocation call) throws Throwable {
    if (FiringAdvice.isGuarded(call)) {
      return call.proceed();
    }
    GuardDeclaration use = use(call);
    GuardedMethod guard = FiringAdvice.inTurn(call, use, guard(use));
    // Each subscription passes the rest of the chain anew.
    return switch (SpringRules.advisedType(use.method())) {
      case SpringRules.MONO ->
          ReactorCalls.mono(guard, cancelledCallTime.obtain(), () -> proceed(copy(call)));
      case SpringRules.FLUX ->
          ReactorCalls.flux(guard, cancelledCallTime.obtain(), () -> proceed(copy(call)));
      default -> guard.call(call.getArguments(), () -> proceed(call));
    };
  }

  /** Not {@code computeIfAbsent}: making the election's bean may call another guarded method. */
  public GuardedMethod guard(GuardDeclaration use) {
    GuardedMethod guard = guards.get(use);
    if (guard == null) {
      guard = application().guard(use, () -> election(use), () -> hooking(use));
      // Concurrent first calls must share one guard, which remembers what it has logged.
      guard = Objects.requireNonNullElse(guards.putIfAbsent(use, guard), guard);
    }
    return guard;
  }

  /** Refuses a method that cannot be fenced. It enters no election. */
  public void checkFence(GuardDeclaration use) {
    Fenced fenced = Objects.requireNonNull(use.fenced());
    application().fences().around(use.method(), fenced, use.election(), use.rules(), hooking(use));
  }

  private ApplicationFences.Hooking hooking(GuardDeclaration use) {
    return HAS_JDBC
        ? new TransactionAdvice(beans, use.bean(), use.method())
        : (resources, database) -> Optional.empty();
  }

  private static MethodInvocation copy(MethodInvocation call) {
    return ((ProxyMethodInvocation) call).invocableClone();
  }

  public static @Nullable Object proceed(MethodInvocation call) throws Exception {
    try {
      return call.proceed();
    } catch (Exception | Error failure) {
      throw failure;
    } catch (Throwable neither) {
      throw new UndeclaredThrowableException(neither);
    }
  }
}
