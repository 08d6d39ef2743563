package org.acme;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.MessageListener;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.adapter.MessageListenerAdapter;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.test.util.ReflectionTestUtils;

/** A class of Spring whose internals have changed causes one warning. */
@ExtendWith(OutputCaptureExtension.class)
class ChangedLibrariesTest extends ListenerTestBase {

  static class ChangedAdapter {
    @Bean
    DefaultMessageListenerContainer own(Ledger ledger) throws Exception {
      String type = MessageListenerAdapter.class.getName();
      Object adapter =
          new Renaming(type, "delegate")
              .loadClass(type)
              .getConstructor(Object.class)
              .newInstance(ledger);
      return containerOf((MessageListener) adapter, "orders");
    }
  }

  @Test
  void adapterThatHidesItsListenerIsReportedOnce(CapturedOutput output) {
    start(Adapted.class);
    assertThat(logged(output, "internals")).isEmpty();

    start(ChangedAdapter.class);
    start(ChangedAdapter.class);

    assertThat(logged(output, "internals"))
        .singleElement()
        .asString()
        .contains("MessageListenerAdapter", "drops messages");
  }

  @EnableScheduling
  static class ChangedWrapper implements SchedulingConfigurer {
    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
      Runnable wrapper = new Task(() -> {}).getRunnable();
      ReflectionTestUtils.setField(wrapper, "runnable", null);
      tasks.addTriggerTask(wrapper, never -> null);
    }
  }

  @Test
  void wrapperThatHidesItsTaskIsReported(CapturedOutput output) {
    start(ChangedWrapper.class);

    assertThat(logged(output, "internals"))
        .singleElement()
        .asString()
        .contains("until its first firing");
  }

  /** Loads some classes anew, with a name in their class files spelled in capitals. */
  private static final class Renaming extends ClassLoader {
    private final String prefix;
    private final String member;

    Renaming(String prefix, String member) {
      super(Renaming.class.getClassLoader());
      this.prefix = prefix;
      this.member = member;
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolves)
        throws ClassNotFoundException {
      if (!name.startsWith(prefix) || findLoadedClass(name) != null) {
        return super.loadClass(name, resolves);
      }
      try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
        if (file == null) {
          throw new ClassNotFoundException(name);
        }
        byte[] bytes =
            new String(file.readAllBytes(), ISO_8859_1)
                .replace(member, member.toUpperCase(Locale.ROOT))
                .getBytes(ISO_8859_1);
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException unreadable) {
        throw new ClassNotFoundException(name, unreadable);
      }
    }
  }
}
