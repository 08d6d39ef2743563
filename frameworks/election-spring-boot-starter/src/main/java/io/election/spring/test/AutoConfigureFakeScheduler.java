package io.election.spring.test;

import io.election.spring.ElectionAutoConfiguration;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/**
 * Lets a test decide when jobs run. The context gets the bean {@code FakeScheduler}, and no timer
 * runs a {@code @LeaderOnly} method or a job in code. It works with and without {@link
 * AutoConfigureFakeElection}. The test needs {@code io.election:election-test} on its class path.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ImportAutoConfiguration({FakeSchedulerConfiguration.class, ElectionAutoConfiguration.class})
public @interface AutoConfigureFakeScheduler {}
