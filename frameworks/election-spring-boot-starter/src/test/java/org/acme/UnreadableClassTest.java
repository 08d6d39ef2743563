package org.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.log.LogQueue;
import io.election.framework.calls.SelfCalls;
import io.election.framework.internal.elections.Candidacy;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.OverridingClassLoader;

/** A class whose file the check for self-calls cannot read. */
class UnreadableClassTest {
  @RegisterExtension final Contexts contexts = new Contexts();

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void lostCheckIsReported(CapturedOutput output) throws Exception {
    // A start connects the log to the captured output.
    contexts.start(List.of(Contexts.Fake.class));
    ClassLoader encrypting =
        new OverridingClassLoader(getClass().getClassLoader()) {
          @Override
          public InputStream getResourceAsStream(String name) {
            return new ByteArrayInputStream(new byte[3]);
          }
        };
    Class<?> bean = encrypting.loadClass(TestSupportTest.Billing.class.getName());

    assertThat(SelfCalls.problems(bean, Map.of(bean.getDeclaredMethod("send"), ""), List.of()))
        .isEmpty();

    Contexts.await("the warning", () -> output.getAll().contains("Billing cannot be read"));
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void onlyANativeImageIsWarnedOfMissingFilesAndOnlyOnce(CapturedOutput output) throws Exception {
    contexts.start(List.of(Contexts.Fake.class));
    ClassLoader withoutFiles =
        new OverridingClassLoader(getClass().getClassLoader()) {
          @Override
          public @Nullable InputStream getResourceAsStream(String name) {
            return null;
          }
        };
    Class<?> bean = withoutFiles.loadClass(TestSupportTest.Billing.class.getName());
    Map<Method, String> guarded = Map.of(bean.getDeclaredMethod("send"), "");
    SelfCalls.problems(bean, guarded, List.of());
    assertThat(written(output)).doesNotContain("native images");

    System.setProperty("org.graalvm.nativeimage.imagecode", "runtime");
    try {
      SelfCalls.problems(bean, guarded, List.of());
      assertThat(written(output)).contains("native images are unsupported");
      assertThat(Candidacy.readsEvents(bean)).isFalse();
    } finally {
      System.clearProperty("org.graalvm.nativeimage.imagecode");
    }
    assertThat(written(output)).containsOnlyOnce("native images are unsupported");
  }

  private static String written(CapturedOutput output) {
    assertThat(LogQueue.shared().flush(Duration.ofMinutes(1))).isTrue();
    return output.getAll();
  }
}
