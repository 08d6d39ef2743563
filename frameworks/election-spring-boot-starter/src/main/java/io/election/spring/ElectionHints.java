package io.election.spring;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.util.ReflectionUtils;

/** Lists the resources and members that a native image needs. It finds the services by itself. */
final class ElectionHints implements RuntimeHintsRegistrar {

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader loader) {
    hints
        .resources()
        .registerPattern("io/election/api/version.properties")
        .registerPattern("io/election/framework/dashboard/page/*")
        .registerPattern("io/election/framework/dashboard/page/dashboard/*")
        .registerPattern("io/election/jdbc/schema/*.sql");
    // SpringRules reads them.
    for (Class<?> type :
        List.of(
            ApplicationRunner.class,
            CommandLineRunner.class,
            InitializingBean.class,
            DisposableBean.class)) {
      ReflectionUtils.doWithLocalMethods(
          type, method -> hints.reflection().registerMethod(method, ExecutableMode.INVOKE));
    }
    // TaskInspection and BusyExecutors read them.
    for (Class<?> type :
        List.of(
            CronTrigger.class,
            new Task(() -> {}).getRunnable().getClass(),
            DefaultSingletonBeanRegistry.class,
            ExecutorConfigurationSupport.class,
            SimpleAsyncTaskExecutor.class)) {
      ReflectionUtils.doWithLocalFields(type, hints.reflection()::registerField);
    }
  }
}
