package io.election.spring;

import static io.election.spring.internal.guard.GuardedMethods.isJob;
import static io.election.spring.internal.jobs.SpringSchedulerHost.isSchedulingOn;

import io.election.api.Election;
import io.election.api.LeaderScheduler;
import io.election.api.log.QueuedLogger;
import io.election.framework.ApplicationElections;
import io.election.framework.ElectionRuntime;
import io.election.framework.calls.RefusedMethods;
import io.election.framework.calls.internal.GuardDeclaration;
import io.election.framework.calls.internal.NameKinds;
import io.election.framework.internal.elections.Candidacy;
import io.election.member.keys.CampaignChoice;
import io.election.spring.internal.guard.GuardedMethods;
import io.election.spring.internal.guard.LeaderOnlyAdvisor;
import io.election.spring.internal.guard.RuntimeHolder;
import io.election.spring.internal.jobs.JobBeans;
import io.election.spring.internal.jobs.ScheduledJobs;
import io.election.spring.internal.jobs.TaskInspection;
import io.election.spring.internal.listeners.LeaderConsumers;
import io.election.tasks.schedule.JobSchedule;
import io.election.tasks.schedule.JobSpec;
import java.lang.System.Logger.Level;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.CannotLoadBeanClassException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/** Enters the elections for which the beans of a context have work; see {@link Candidacy}. */
record ForeseenWork(ConfigurableListableBeanFactory beans) {

  /** Takes the guarded methods of the beans that exist, and of those that Spring may make later. */
  void enterElections(List<GuardDeclaration> present, List<GuardDeclaration> later) {
    LeaderOnlyAdvisor advisor = beans.getBean(LeaderOnlyAdvisor.class);
    LeaderConsumers consumers = beans.getBean(LeaderConsumers.class);
    ApplicationElections application = beans.getBean(RuntimeHolder.class).application();

    CampaignChoice choice =
        application.existing().map(ElectionRuntime::campaign).orElse(CampaignChoice.AUTO);
    List<GuardDeclaration> all = Stream.concat(present.stream(), later.stream()).toList();
    RefusedMethods refusals = new RefusedMethods();
    checkLocks(application, all, refusals);
    all.stream()
        .filter(GuardDeclaration::isFenced)
        .forEach(use -> refusals.attempt(() -> advisor.checkFence(use)));
    refusals.throwAny();
    beans.getBean(ScheduledJobs.class).foresee(outlines(all));
    for (GuardDeclaration use : all) {
      // A fenced method without a schedule usually serves a job or a listener, which may be absent.
      if (choice == CampaignChoice.ALWAYS
          || (isJob(use.method())
              ? present.contains(use) && fires(use)
              : !consumers.postponeCampaign(use) && !use.isFenced())) {
        Candidacy.use(advisor.election(use));
      }
    }
    Election election = beans.getBeanProvider(Election.class).getIfUnique();
    if (election != null
        && Candidacy.isIdle(election)
        && (Stream.of(beans.getBeanDefinitionNames())
                .anyMatch(name -> isUser(name, Candidacy::isUsedBy, ForeseenWork::usesElection))
            || quartzJobs().anyMatch(ForeseenWork::usesElection))) {
      Candidacy.use(election);
    }
    for (GuardDeclaration use : present) {
      // Spring declares its jobs only after the web server and the listeners have started.
      if (isJob(use.method())
          && fires(use)
          && !beans.getBean(ScheduledJobs.class).hasDeclared(use)) {
        application.foreseeJob(use.jobName(), use.election());
      }
      if (choice != CampaignChoice.NEVER && isJob(use.method()) && !isSchedulingOn(beans)) {
        QueuedLogger.create()
            .log(
                Level.WARNING,
                use.description()
                    + " never runs on this replica, because scheduling is off; add @EnableScheduling. If only other replicas should run it, set election.campaign=never here");
      }
    }
  }

  private void checkLocks(
      ApplicationElections application, List<GuardDeclaration> all, RefusedMethods refusals) {
    NameKinds names = application.kinds();
    all.forEach(use -> refusals.attempt(() -> names.add(use)));
    List<JobSpec> jobs =
        outlines(all.stream().filter(use -> names.isExclusive(use.election())).toList());
    application.checkLocks(beans.getBean(LeaderOnlyAdvisor.class)::election, jobs, refusals);
  }

  /** Describes the jobs that Spring will declare. All schedules of a method get its first id. */
  private List<JobSpec> outlines(List<GuardDeclaration> uses) {
    GuardedMethods methods = beans.getBean(GuardedMethods.class);
    JobBeans jobBeans = beans.getBean(JobBeans.class);
    List<JobSpec> jobs = new ArrayList<>();
    for (GuardDeclaration use : uses) {
      if (isJob(use.method()) && isSchedulingOn(beans)) {
        for (String qualifier : jobBeans.qualifiers(use.bean())) {
          schedules(use)
              .flatMap(this::outline)
              .forEach(times -> jobs.add(methods.declaration(use, qualifier, times)));
        }
      }
    }
    return jobs;
  }

  /** Returns the times of a schedule, which Spring itself reads only later. */
  private Stream<JobSchedule> outline(Scheduled schedule) {
    try {
      return times(schedule);
    } catch (IllegalArgumentException unreadable) {
      // Spring refuses the text, or the job is checked when Spring declares it.
      return Stream.empty();
    }
  }

  private Stream<JobSchedule> times(Scheduled schedule) {
    String cron = resolve(schedule.cron());
    if (!cron.isEmpty()) {
      return Scheduled.CRON_DISABLED.equals(cron)
          ? Stream.empty()
          : cron(cron, resolve(schedule.zone()));
    }
    long number = Math.max(schedule.fixedRate(), schedule.fixedDelay());
    String text =
        number >= 0
            ? Long.toString(number)
            : resolve(schedule.fixedRateString()) + resolve(schedule.fixedDelayString());
    if (text.isEmpty()) {
      return Stream.of(new JobSchedule.Local(true));
    }
    Duration period = DurationStyle.detectAndParse(text, schedule.timeUnit().toChronoUnit());
    boolean isDelay = schedule.fixedDelay() >= 0 || !resolve(schedule.fixedDelayString()).isEmpty();
    return Stream.of(new JobSchedule.Interval(period, isDelay, Duration.ZERO));
  }

  private static Stream<JobSchedule> cron(String cron, String zone) {
    ZoneId in =
        zone.isEmpty() ? ZoneId.systemDefault() : StringUtils.parseTimeZoneString(zone).toZoneId();
    return Stream.of(TaskInspection.cron(CronExpression.parse(cron), in, Instant.MAX));
  }

  private String resolve(String text) {
    return Objects.requireNonNullElse(
        new EmbeddedValueResolver(beans).resolveStringValue(text), "");
  }

  private static Stream<Scheduled> schedules(GuardDeclaration job) {
    return AnnotatedElementUtils.getMergedRepeatableAnnotations(
        job.method(), Scheduled.class, Schedules.class)
        .stream();
  }

  /** Returns the classes of Quartz's jobs, whose objects Spring makes only when they fire. */
  Stream<Class<?>> quartzJobs() {
    String detail = "org.quartz.JobDetail";
    if (!ClassUtils.isPresent(detail, beans.getBeanClassLoader())) {
      return Stream.empty();
    }
    Class<?> type = ClassUtils.resolveClassName(detail, beans.getBeanClassLoader());
    Method jobClass = ClassUtils.getMethod(type, "getJobClass");
    return beans.getBeansOfType(type, false, true).values().stream()
        .flatMap(job -> Stream.ofNullable((Class<?>) ReflectionUtils.invokeMethod(jobClass, job)));
  }

  private boolean fires(GuardDeclaration job) {
    return isSchedulingOn(beans)
        && schedules(job)
            .map(schedule -> resolve(schedule.cron()))
            .anyMatch(cron -> !Scheduled.CRON_DISABLED.equals(cron));
  }

  /** Returns whether a bean may schedule jobs in code. */
  boolean injectsScheduler() {
    Predicate<String> isUse = signature -> signature.contains(LeaderScheduler.class.getName());
    return beans.containsLocalBean("electionLeaderScheduler")
        && Stream.of(beans.getBeanDefinitionNames())
            .anyMatch(name -> isUser(name, isUse, type -> hasMember(type, isUse)));
  }

  private static boolean hasMember(@Nullable Class<?> bean, Predicate<String> isUse) {
    if (bean == null || !isOfApplication(bean)) {
      return false;
    }
    Class<?> type = ClassUtils.getUserClass(bean);
    return Stream.of(type.getDeclaredFields()).map(Field::toGenericString).anyMatch(isUse)
        || Stream.<Executable>concat(
                Stream.of(type.getDeclaredConstructors()),
                Stream.of(type.getDeclaredMethods())
                    .filter(method -> !method.isSynthetic())
                    .filter(method -> !AnnotatedElementUtils.hasAnnotation(method, Bean.class)))
            .map(Executable::toGenericString)
            .anyMatch(isUse)
        || hasMember(type.getSuperclass(), isUse);
  }

  /**
   * Reads signatures, since Spring does not know yet what a lazy bean or a provider will ask for.
   */
  private boolean isUser(
      String name, Predicate<String> bySignature, Predicate<@Nullable Class<?>> byClass) {
    try {
      Method factory =
          beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition root
              ? root.getResolvedFactoryMethod()
              : null;
      Object made = beans.getSingleton(name);
      return (factory != null
              && isOfApplication(factory.getDeclaringClass())
              && bySignature.test(factory.toGenericString()))
          || byClass.test(
              made == null ? beans.getType(name, false) : AopProxyUtils.ultimateTargetClass(made));
    } catch (CannotLoadBeanClassException | TypeNotPresentException | LinkageError unloadable) {
      // Its class names a missing library. Its first call still enters the election.
      return false;
    }
  }

  private static boolean usesElection(@Nullable Class<?> bean) {
    if (bean == null || !isOfApplication(bean)) {
      return false;
    }
    Class<?> type = ClassUtils.getUserClass(bean);
    return Stream.of(type.getDeclaredFields())
            .map(Field::toGenericString)
            .anyMatch(Candidacy::isUsedBy)
        || Stream.of(type.getDeclaredConstructors())
            .map(Constructor::toGenericString)
            .anyMatch(Candidacy::isUsedBy)
        || Stream.concat(
                Stream.of(type.getDeclaredMethods()),
                Stream.of(type.getMethods()).filter(Method::isDefault))
            .anyMatch(ForeseenWork::usesElection)
        || usesElection(type.getSuperclass());
  }

  /** A factory method and its lambdas count only if their bean is defined. */
  private static boolean usesElection(Method method) {
    EventListener listener =
        AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
    if (listener != null
        && Stream.of(method.getParameterTypes())
            .anyMatch(type -> type.isAssignableFrom(PayloadApplicationEvent.class))
        && Candidacy.readsEvents(method.getDeclaringClass())) {
      return true;
    }
    return !method.isSynthetic()
        && !AnnotatedElementUtils.hasAnnotation(method, Bean.class)
        && Candidacy.isUsedBy(
            method.toGenericString()
                + (listener == null ? "" : Arrays.toString(listener.classes())));
  }

  /** Returns whether a listener, which need not be a bean, handles the events of an election. */
  static boolean readsEvents(Object listener) {
    Class<?> type = listener.getClass();
    // ApplicationListener.forPayload wraps the application's consumer.
    if (type.getNestHost() == ApplicationListener.class) {
      return Stream.of(type.getDeclaredFields())
          .filter(field -> field.getType() == Consumer.class && field.trySetAccessible())
          .flatMap(field -> Stream.ofNullable(ReflectionUtils.getField(field, listener)))
          .anyMatch(ForeseenWork::readsEvents);
    }
    return isOfApplication(type) && Candidacy.readsEvents(type);
  }

  private static boolean isOfApplication(Class<?> type) {
    return !GuardedMethods.isOfLibrary(type)
        && !type.getName().matches("io\\.election\\.(api|spring|framework|member)\\..*");
  }
}
