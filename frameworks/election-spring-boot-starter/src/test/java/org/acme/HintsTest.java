package org.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.spring.ElectionAutoConfiguration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.annotation.ImportRuntimeHints;

/** The hints for a native image. */
class HintsTest {
  @ParameterizedTest
  @ValueSource(
      classes = {
        ApplicationRunner.class,
        CommandLineRunner.class,
        InitializingBean.class,
        DisposableBean.class
      })
  void rulesCanReadTheMethodOfEachCallback(Class<?> callback) {
    RuntimeHints hints = new RuntimeHints();
    BeanUtils.instantiateClass(
            ElectionAutoConfiguration.class.getAnnotation(ImportRuntimeHints.class).value()[0])
        .registerHints(hints, null);

    assertThat(hints.reflection().getTypeHint(callback).methods()).hasSize(1);
  }
}
