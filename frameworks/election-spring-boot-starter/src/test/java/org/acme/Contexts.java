package org.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.election.api.log.LogQueue;
import io.election.member.keys.StartRefusedException;
import io.election.spring.ElectionAutoConfiguration;
import io.election.spring.test.AutoConfigureFakeElection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;

/** Starts small applications, and closes them after each test. */
public final class Contexts implements AfterEachCallback {

  /** Limits how long a failure takes. */
  public static final Duration PATIENCE = Duration.ofSeconds(60);

  @ImportAutoConfiguration({AopAutoConfiguration.class, ElectionAutoConfiguration.class})
  static class Real {}

  @ImportAutoConfiguration(AopAutoConfiguration.class)
  @AutoConfigureFakeElection
  static class Fake {}

  private final List<ConfigurableApplicationContext> started = new ArrayList<>();

  /** Starts an application of these beans, with keys like {@code a=b}. */
  public ConfigurableApplicationContext start(List<Class<?>> beans, String... keys) {
    // A start resets the log's handlers, which would lose the queued lines of an earlier context.
    LogQueue.shared().flush(PATIENCE);
    SpringApplication application = new SpringApplication(beans.toArray(Class<?>[]::new));
    application.setWebApplicationType(WebApplicationType.NONE);
    application.setBannerMode(Banner.Mode.OFF);
    application.setLogStartupInfo(false);
    application.setRegisterShutdownHook(false);
    ConfigurableApplicationContext context =
        application.run(List.of(keys).stream().map(key -> "--" + key).toArray(String[]::new));
    started.add(context);
    return context;
  }

  /** Returns the reason for which the start is refused. */
  String refusal(List<Class<?>> beans, String... keys) {
    Throwable failure = catchThrowable(() -> start(beans, keys));
    assertThat(failure).as("the start fails").isNotNull();
    Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
    assertThat(cause).isInstanceOf(StartRefusedException.class);
    return ((StartRefusedException) cause).reason();
  }

  /** Returns the lines of the log so far that contain a text. */
  static List<String> logged(CapturedOutput output, String text) {
    assertThat(LogQueue.shared().flush(PATIENCE)).as("the log is written").isTrue();
    return output.getAll().lines().filter(line -> line.contains(text)).toList();
  }

  static void await(String what, BooleanSupplier condition) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(deadline - System.nanoTime()).as(what).isPositive();
      LockSupport.parkNanos(5_000_000);
    }
  }

  @Override
  public void afterEach(ExtensionContext test) {
    started.forEach(ConfigurableApplicationContext::close);
    // The next test must not capture the lines of this one.
    LogQueue.shared().flush(PATIENCE);
  }
}
