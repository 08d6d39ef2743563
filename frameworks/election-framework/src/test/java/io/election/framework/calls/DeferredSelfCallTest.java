package io.election.framework.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Exclusive;
import io.election.api.LeaderOnly;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** O13: code that a holder passes on may run without the lock, and a self-call takes none. */
class DeferredSelfCallTest {

  static class Shop {
    @Exclusive("stock")
    public void sell() {}
  }

  static class Direct extends Shop {
    @Exclusive("stock")
    public void restock() {
      sell();
    }
  }

  static class InLambda extends Shop {
    @Exclusive("stock")
    public void restock() {
      sellOne();
      List.of(1, 2).parallelStream().forEach(item -> sellOne());
    }

    private void sellOne() {
      sell();
    }
  }

  static class AsReference extends Shop {
    @Exclusive("stock")
    public Runnable restock() {
      return this::sell;
    }
  }

  static class InInnerClass extends Shop {
    @Exclusive("stock")
    public Thread restock() {
      return new Thread() {
        @Override
        public void run() {
          sell();
        }
      };
    }
  }

  static class OfALeader {
    @LeaderOnly("stock")
    public void sell() {}

    @LeaderOnly("stock")
    public void restock() {
      List.of(1, 2).forEach(item -> sell());
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {InLambda.class, AsReference.class, InInnerClass.class})
  void aDeferredCallOfALockIsRefused(Class<?> bean) {
    assertThat(problems(bean))
        .singleElement()
        .asString()
        .contains("sell() cannot be @Exclusive: restock() calls it", "in a lambda");
  }

  @Test
  void aDirectCallAndTheReleasedFormStayAllowed() {
    assertThat(problems(Direct.class)).isEmpty();
    assertThat(problems(OfALeader.class)).isEmpty();
  }

  private static List<String> problems(Class<?> bean) {
    Map<Method, String> guarded =
        Stream.of(bean.getMethods())
            .filter(method -> method.getDeclaringClass() != Object.class)
            .collect(Collectors.toMap(method -> method, method -> "stock"));
    return SelfCalls.problems(bean, guarded, List.of());
  }
}
