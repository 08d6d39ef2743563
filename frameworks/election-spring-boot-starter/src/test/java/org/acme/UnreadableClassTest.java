package org.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.framework.calls.SelfCalls;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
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
}
