package io.election.spring.internal.jobs;

import io.election.api.internal.LibraryMismatch;
import io.election.spring.internal.guard.GuardedMethods;
import io.election.tasks.schedule.JobSchedule;
import io.election.tasks.schedule.ZonedCron;
import java.io.IOException;
import java.io.InputStream;
import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.config.TaskSchedulerRouter;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ErrorHandler;
import org.springframework.util.ReflectionUtils;

/** Finds the method of a task and the zone of a trigger, for which Spring has no accessors. */
public final class TaskInspection {
  private static final String SCHEDULING = "org.springframework.scheduling.";
  private static final int MOST_WRAPPERS = 8;

  /** Spring's wrappers around a scheduled method. */
  private static final Pattern WRAPPERS =
      Pattern.compile(Pattern.quote(SCHEDULING) + "(config|annotation)\\.");

  /** The classes between a caller and the advice. */
  private static final Pattern PROXIES =
      Pattern.compile(
          "^(io.election.spring|org.springframework.(aop|cglib|cloud|util)|reactor.core)\\.|\\$\\$SpringCGLIB|\\$Proxy\\d");

  private TaskInspection() {}

  /** Returns the bean and the method inside a task's wrappers; empty for a lambda and its like. */
  static Optional<ScheduledMethodRunnable> method(Runnable task) {
    List<Runnable> inner = List.of(task);
    for (int depth = 0; depth < MOST_WRAPPERS && inner.size() == 1; depth++) {
      Runnable next = inner.get(0);
      if (next instanceof ScheduledMethodRunnable found) {
        return Optional.of(found);
      } else if (next.getClass().getName().startsWith(SCHEDULING)) {
        // A reactive task has both only in the lambda that describes it for observations.
        for (Object lambda : fields(next, Supplier.class)) {
          List<Object> captured = fields(lambda, Object.class);
          if (captured.size() == 2 && captured.get(1) instanceof Method method) {
            return Optional.of(new ScheduledMethodRunnable(captured.get(0), method));
          }
        }
      }
      inner = fields(next, Runnable.class);
      if (inner.size() != 1 && WRAPPERS.matcher(next.getClass().getName()).lookingAt()) {
        LibraryMismatch.warn(
            next.getClass().getName(),
            "the scheduled method",
            "a job is unknown until its first firing, and cannot be caught up or run before that");
      }
    }
    return Optional.empty();
  }

  /** Returns whether it is one of Spring's schedulers, and certainly has no error handler. */
  static boolean onlyLogsFailures(Object scheduler) {
    Class<?> type = scheduler.getClass();
    if (type == TaskSchedulerRouter.class) {
      List<?> targets = fields(scheduler, Supplier.class);
      return targets.size() == 1 && onlyLogsFailures(((Supplier<?>) targets.get(0)).get());
    }
    return type.getName().startsWith(SCHEDULING + "concurrent.")
        && ReflectionUtils.findField(type, null, ErrorHandler.class) != null
        && fields(scheduler, ErrorHandler.class).isEmpty();
  }

  private static <T> List<T> fields(Object holder, Class<T> type) {
    List<Object> values = new ArrayList<>();
    ReflectionUtils.doWithFields(
        holder.getClass(),
        field -> values.add(field.get(holder)),
        field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible());
    return values.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** A subclass may fire at any time, and so may a scheduler whose clock shows another time. */
  static JobSchedule schedule(Trigger trigger, Clock clock, Instant owedFrom) {
    if (trigger.getClass() != CronTrigger.class
        || Duration.between(clock.instant(), Instant.now()).toMinutes() != 0) {
      return new JobSchedule.Local(false);
    }
    CronExpression cron = CronExpression.parse(((CronTrigger) trigger).getExpression());
    if (ReflectionUtils.findField(CronTrigger.class, null, ZoneId.class) == null) {
      LibraryMismatch.warn(
          CronTrigger.class.getName(),
          "its zone",
          "it computes a job's due times in the scheduler's zone");
    }
    return cron(cron, statedZone(trigger).orElse(clock.getZone()), owedFrom);
  }

  /** Returns the zone of a cron trigger; empty if it follows the scheduler's clock. */
  static Optional<ZoneId> statedZone(Trigger trigger) {
    return fields(trigger, ZoneId.class).stream().findAny();
  }

  public static JobSchedule.Cron cron(CronExpression cron, ZoneId zone, Instant owedFrom) {
    return new JobSchedule.Cron(
        "cron " + cron + " " + (zone.normalized().equals(ZoneOffset.UTC) ? "UTC" : zone),
        new ZonedCron(zone, after -> Optional.ofNullable(cron.next(after))),
        owedFrom);
  }

  /** Returns whether this thread's task does nothing but make the present call of a method. */
  static boolean onlyCalls(Method method) {
    Class<?> returned = method.getReturnType();
    return method.getParameterCount() == 0
        && (returned == void.class
            || Future.class.isAssignableFrom(returned)
            || returned == CompletionStage.class
            || (!returned.isPrimitive() && GuardedMethods.isScheduled(method)))
        && StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
            .walk(TaskInspection::onlyForward);
  }

  private static boolean onlyForward(Stream<StackFrame> frames) {
    return frames
        .takeWhile(frame -> !frame.getClassName().startsWith(SCHEDULING))
        .allMatch(frame -> PROXIES.matcher(frame.getClassName()).find() || steps(frame) == 1);
  }

  /** Counts the calls, branches and writes of fields in a method; zero if it cannot be read. */
  private static int steps(StackFrame frame) {
    AtomicInteger steps = new AtomicInteger();
    MethodVisitor counter =
        new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
          @Override
          public void visitMethodInsn(
              int code, String owner, String name, String type, boolean isInterface) {
            steps.incrementAndGet();
          }

          @Override
          public void visitLabel(Label branchTarget) {
            steps.incrementAndGet();
          }

          @Override
          public void visitFieldInsn(int code, String owner, String name, String type) {
            steps.addAndGet(code == Opcodes.PUTFIELD || code == Opcodes.PUTSTATIC ? 1 : 0);
          }
        };
    ClassVisitor finder =
        new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
          @Override
          public @Nullable MethodVisitor visitMethod(
              int access, String name, String type, String signature, String[] thrown) {
            return name.equals(frame.getMethodName()) && type.equals(frame.getDescriptor())
                ? counter
                : null;
          }
        };
    Class<?> type = frame.getDeclaringClass();
    try (InputStream file = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
      new ClassReader(file).accept(finder, ClassReader.SKIP_DEBUG);
      return steps.get();
    } catch (IllegalArgumentException newerFormat) {
      LibraryMismatch.warn(
          type.getName(),
          "its class file",
          "the jobs that it calls are neither recorded nor caught up");
      return 0;
    } catch (IOException generated) {
      return 0;
    }
  }
}
