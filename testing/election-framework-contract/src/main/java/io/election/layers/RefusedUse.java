package io.election.layers;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * The uses that fail the start of every framework, with a line that names method and remedy. Each
 * framework refuses more, and Quarkus removes {@code final} instead of refusing it.
 */
public enum RefusedUse {
  STATIC(OnStatic.class, "remove static"),
  VALUE(OnValue.class, "write @LeaderOnly(onFollower = THROW)"),
  STAGE_OF_VALUE(OnStageOfValue.class, "CompletionStage<Void>"),
  VALUE_IN_ANNOTATED_CLASS(OnClassWithValue.class, "it returns int"),
  UNSTATED(Unstated.class, "write onFollower = THROW if a request"),
  UNSTATED_IN_ANNOTATED_CLASS(UnstatedOnClass.class, "onFollower = SKIP if each replica"),
  FENCED_STREAM(FencedStream.class, "Stream, whose steps would run after the call");

  private final Class<?> bean;
  private final String reason;

  RefusedUse(Class<?> bean, String reason) {
    this.bean = bean;
    this.reason = reason;
  }

  /** Returns the bean that the application must not have. */
  public Class<?> bean() {
    return bean;
  }

  /** Checks the message of a start that failed with this bean. */
  public void check(String message) {
    assertThat(message.lines())
        .anySatisfy(
            line ->
                assertThat(line)
                    .contains(bean.getName() + ".work() cannot be @LeaderOnly: ", reason));
  }

  @Singleton
  public static class OnStatic {
    @LeaderOnly
    public static void work() {}
  }

  @Singleton
  public static class OnValue {
    @LeaderOnly
    public int work() {
      return 0;
    }
  }

  @Singleton
  public static class OnStageOfValue {
    @LeaderOnly
    public CompletionStage<String> work() {
      return CompletableFuture.completedFuture("");
    }
  }

  @Singleton
  @LeaderOnly
  public static class OnClassWithValue {
    public int work() {
      return 0;
    }
  }

  @Singleton
  public static class FencedStream {
    @LeaderOnly(onFollower = OnFollower.THROW)
    @Fenced(innerTransactions = true)
    public Stream<String> work() {
      return Stream.empty();
    }
  }

  @Singleton
  public static class Unstated {
    @LeaderOnly
    public void work() {}
  }

  @Singleton
  @LeaderOnly("billing")
  public static class UnstatedOnClass {
    public CompletionStage<Void> work() {
      return CompletableFuture.completedFuture(null);
    }
  }
}
