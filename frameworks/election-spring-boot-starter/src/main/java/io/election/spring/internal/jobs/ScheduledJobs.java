package io.election.spring.internal.jobs;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.internal.TestKit;
import io.election.api.thread.CallScope;
import io.election.framework.ApplicationElections;
import io.election.framework.calls.internal.GuardDeclaration;
import io.election.framework.calls.internal.GuardedMethod;
import io.election.framework.internal.elections.Candidacy;
import io.election.framework.internal.elections.ElectionHealth;
import io.election.framework.jobs.CodeScheduler;
import io.election.framework.jobs.CronTimer;
import io.election.framework.jobs.JobGuards;
import io.election.framework.jobs.UnrecordedCalls;
import io.election.spring.internal.guard.FiringAdvice;
import io.election.spring.internal.guard.FiringAdvice.JobMethod;
import io.election.spring.internal.guard.GuardedMethods;
import io.election.spring.internal.guard.LeaderOnlyAdvisor;
import io.election.spring.internal.guard.RuntimeHolder;
import io.election.tasks.internal.JobTimer;
import io.election.tasks.internal.ScheduledJob;
import io.election.tasks.schedule.JobSchedule;
import io.election.tasks.schedule.JobSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ClassUtils;

/**
 * Puts a {@link GuardingScheduler} in front of the application's scheduler, and declares its jobs.
 * Spring asks it after the application's own configurers, which may choose another scheduler.
 */
public final class ScheduledJobs implements SchedulingConfigurer, AutoCloseable {

  private final GuardedMethods methods;
  private final JobBeans jobBeans;
  private final LeaderOnlyAdvisor advisor;
  private final ApplicationElections application;
  private final JobGuards guards;
  private final SpringSchedulerHost host;
  private final boolean isChild;

  public final CodeScheduler inCode;
  final UnrecordedCalls unrecorded = new UnrecordedCalls();

  /** Whether the application's code sees each task, and may call it several times (rule J24). */
  volatile boolean hasOwnScheduler;

  /** The method and the qualifier of each job. */
  private final Map<List<String>, GuardedTask> declared;

  private final ConfigurableListableBeanFactory beans;
  private volatile List<JobSpec> foreseen = List.of();

  public ScheduledJobs(ConfigurableListableBeanFactory beans, RuntimeHolder holder) {
    this.beans = beans;
    this.methods = beans.getBean(GuardedMethods.class);
    this.jobBeans = beans.getBean(JobBeans.class);
    this.advisor = beans.getBean(LeaderOnlyAdvisor.class);
    // A child context uses its parent's election, and so its job store.
    BeanFactory above = beans.getParentBeanFactory();
    ScheduledJobs parent =
        above == null ? null : above.getBeanProvider(ScheduledJobs.class).getIfUnique();
    this.isChild = parent != null;
    this.application = parent == null ? holder.application() : parent.application;
    this.declared = parent == null ? new ConcurrentHashMap<>() : parent.declared;
    if (beans.getBeanNamesForType(TestKit.class, false, false).length > 0) {
      holder.application().fences().serveTest();
      beans.getBeanProvider(TestKit.Scheduler.class).ifUnique(application::steerBy);
      beans.getBeanProvider(TestKit.Jobs.class).forEach(application::shareEventsWith);
    }
    this.guards = application.jobs(methods.settings(), holder::metrics);
    this.host = new SpringSchedulerHost(beans);
    this.inCode = application.scheduler(methods.settings(), guards, host);
  }

  public void foresee(List<JobSpec> jobs) {
    foreseen = jobs;
  }

  /** To be called before the application campaigns. Spring declares its jobs only after that. */
  public void check(BooleanSupplier injectsScheduler) {
    if (SpringSchedulerHost.isSchedulingOn(beans)) {
      application.checkJobs(foreseen, injectsScheduler);
    }
  }

  /** To be called after the runners, which may migrate the database. */
  public void checkStore() {
    if (SpringSchedulerHost.isSchedulingOn(beans)) {
      application.checkJobStore(foreseen);
    }
  }

  /** See {@link ApplicationElections#logStart}. Its parent's line stands for a child context. */
  public void logStart(int listeners, Optional<String> dashboard) {
    if (!isChild) {
      application.logStart(foreseen, listeners, dashboard);
    }
  }

  @Override
  public void configureTasks(ScheduledTaskRegistrar registrar) {
    TaskScheduler scheduler = registrar.getScheduler();
    if (scheduler != null) {
      hasOwnScheduler =
          Stream.concat(Stream.of(scheduler), beans.getBeanProvider(TaskScheduler.class).stream())
              .anyMatch(each -> !each.getClass().getName().startsWith("org.springframework."));
      registrar.setTaskScheduler(new GuardingScheduler(scheduler, this));
      guards.start();
      host.use(scheduler, registrar::getObservationRegistry);
      inCode.start();
    }
  }

  /** Returns null for a method that runs on every replica. */
  @Nullable GuardedTask guard(Runnable task, TaskScheduler scheduler) {
    ScheduledMethodRunnable found = TaskInspection.method(task).orElse(null);
    if (found == null || found.getTarget() instanceof AopInfrastructureBean) {
      return new GuardedTask(task, null, scheduler, this);
    }
    Object bean = found.getTarget();
    GuardDeclaration use = methods.find(found.getMethod(), AopProxyUtils.ultimateTargetClass(bean));
    if (use == null) {
      return null;
    }
    GuardedTask guarded = new GuardedTask(task, FiringAdvice.describe(bean, use), scheduler, this);
    jobBeans.add(guarded, bean);
    return guarded;
  }

  /**
   * Lets a method that runs on every replica warn of its guarded calls. Another library's
   * annotation may guard it, as ShedLock's does, so such a task stays as it is.
   */
  Runnable watch(Runnable task) {
    ScheduledMethodRunnable found = TaskInspection.method(task).orElseThrow();
    if (!Stream.of(found.getMethod().getAnnotations())
        .allMatch(each -> each.annotationType().getName().startsWith("org.springframework."))) {
      return task;
    }
    return new ShownMethod(
        found,
        task,
        () -> {
          try (CallScope watched = CallScope.enter(unrecorded)) {
            task.run();
          }
        });
  }

  /**
   * J27: only a singleton has a name on which all replicas agree. Several child contexts may use
   * one name, so their timers have none. A method's only cron schedule is no part of the name, so
   * that it can change in a rolling update.
   */
  CronTimer cronTimer(ScheduledMethodRunnable task, CronTrigger trigger) {
    Object bean = task.getTarget();
    Class<?> type = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
    String method = type.getName() + "#" + task.getMethod().getName();
    long crons =
        AnnotatedElementUtils.getMergedRepeatableAnnotations(
                AopUtils.getMostSpecificMethod(task.getMethod(), type), Scheduled.class)
            .stream()
            .filter(each -> !each.cron().isEmpty())
            .count();
    String zone = TaskInspection.statedZone(trigger).map(stated -> " " + stated).orElse("");
    String schedule = crons == 1 ? "" : " at " + trigger.getExpression() + zone;
    return application.cronTimer(
        () ->
            Stream.of(beans.getSingletonNames())
                .filter(name -> !isChild && standsFor(beans.getSingleton(name), bean))
                .min(Comparator.naturalOrder())
                .map(name -> method + "/" + name + schedule));
  }

  @SuppressWarnings("ReferenceEquality") // Only the same object counts.
  private static boolean standsFor(@Nullable Object singleton, Object bean) {
    return singleton != null
        && (singleton == bean || standsFor(AopProxyUtils.getSingletonTarget(singleton), bean));
  }

  GuardedMethod guard(JobMethod method) {
    return advisor.guard(method.use());
  }

  /**
   * Further schedules of a method, and further objects of a prototype, get the next free number.
   */
  ScheduledJob declare(
      GuardedTask task, JobMethod method, String detail, JobSchedule schedule, JobTimer timer) {
    GuardDeclaration use = method.use();
    String first = (jobBeans.qualifier(method) + " " + detail).strip();
    String qualifier = first;
    for (int number = 2;
        declared.putIfAbsent(List.of(use.jobName(), qualifier), task) != null;
        number++) {
      qualifier = (first + " " + number).strip();
    }
    if (schedule.isLocal() && !schedule.countsFromStart()) {
      unrecorded.warn(use.description(), "has a custom trigger");
    }
    Election election = advisor.election(use);
    ScheduledJob job =
        guards.job(
            methods.declaration(use, qualifier, schedule),
            methods.retryDelay(use),
            () -> election,
            timer);
    FiringAdvice.findJobsIn(guards, method);
    application.declaredJob(use.jobName());
    return job;
  }

  public boolean hasDeclared(GuardDeclaration use) {
    return declared.keySet().stream().anyMatch(key -> key.get(0).equals(use.jobName()));
  }

  void forget(GuardedTask task, @Nullable ScheduledJob job) {
    if (job != null) {
      guards.cancel(job);
    }
    declared.values().remove(task);
    jobBeans.remove(task);
  }

  public ElectionHealth health(ElectionMonitor monitor) {
    return ElectionHealth.of(Candidacy.passive(monitor)).withOverdueJobs(application.overdueJobs());
  }

  @Override
  public void close() {
    inCode.stop();
    guards.close();
  }
}
