package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import io.election.api.JobOptions;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Stereotype;
import jakarta.inject.Singleton;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An application is not built in which {@code @LeaderOnly} would keep nobody from anything. */
class LeaderOnlyRefusalTest {

  private static final Pattern PROBLEM =
      Pattern.compile("[\\w.$()]+ cannot be @LeaderOnly.*|[\\w.$#]+ cannot be used.*");

  private static final String WAY_OUT =
      ", so a call could not be skipped where this node does not lead; let it return void, Uni<Void> or CompletionStage<Void>, or write @LeaderOnly(onFollower = THROW), or use @Exclusive to run it on any replica under a lock";

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes ->
                  classes.addClasses(
                      Fine.class,
                      Returning.class,
                      ForTheLeader.class,
                      Inheriting.class,
                      Job.class,
                      Marked.class,
                      Contract.class,
                      Implementing.class,
                      MarkedContract.class,
                      Helper.class,
                      Stationary.class,
                      Template.class,
                      Overriding.class))
          .assertException(
              refusal ->
                  assertThat(linesOf(refusal))
                      .containsExactlyInAnyOrder(
                          "Returning#count cannot be used: the method must be scheduled and @LeaderOnly",
                          "Returning.count() cannot be @LeaderOnly: it returns int" + WAY_OUT,
                          "Returning.nothing() cannot be @LeaderOnly: it returns java.lang.Void"
                              + WAY_OUT,
                          "Returning.later() cannot be @LeaderOnly: it returns io.smallrye.mutiny.Uni<java.lang.String>"
                              + WAY_OUT,
                          "Returning.somewhere() cannot be @LeaderOnly: it returns java.util.concurrent.CompletionStage<?>"
                              + WAY_OUT,
                          "Returning.future() cannot be @LeaderOnly: it returns java.util.concurrent.CompletableFuture<java.lang.Void>"
                              + WAY_OUT,
                          "Inheriting.own() cannot be @LeaderOnly: it returns int" + WAY_OUT,
                          "Inheriting.inherited() cannot be @LeaderOnly: it returns java.lang.String"
                              + WAY_OUT,
                          "Marked.count() cannot be @LeaderOnly: it returns int" + WAY_OUT,
                          "Contract.sweep() cannot be @LeaderOnly: beans do not inherit it from here; write it on the method of the class that does the work",
                          "Contract.tidy() cannot be @LeaderOnly: beans do not inherit it from here; write it on the method of the class that does the work",
                          "MarkedContract cannot be @LeaderOnly: beans do not inherit it from an interface; write it on the class that does the work",
                          "Helper.sweep() cannot be @LeaderOnly: Helper is not a bean, so calls to it are not intercepted; give it a scope such as @ApplicationScoped, and inject it",
                          "Stationary.sweep() cannot be @LeaderOnly: it is static, so calls to it are not intercepted; remove static",
                          "Template.sweep() cannot be @LeaderOnly: every bean overrides it; write it on the methods that do"));

  @Test
  void isNotBuilt() {
    fail("it was built");
  }

  /**
   * What the build says about {@code @LeaderOnly}, without the names of packages and this class.
   */
  private static List<String> linesOf(Throwable refusal) {
    return Stream.concat(
            Stream.iterate(refusal, failure -> failure != null, Throwable::getCause),
            Stream.of(refusal.getSuppressed()))
        .flatMap(failure -> PROBLEM.matcher(String.valueOf(failure.getMessage())).results())
        .map(MatchResult::group)
        .map(line -> line.replaceFirst("^[\\w.]+\\$", ""))
        .distinct()
        .toList();
  }

  @Singleton
  static class Fine {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    void sweep() {}

    @LeaderOnly(onFollower = OnFollower.SKIP)
    Uni<Void> later() {
      return Uni.createFrom().voidItem();
    }

    @LeaderOnly(onFollower = OnFollower.THROW)
    int count() {
      return 0;
    }
  }

  @Singleton
  static class Returning {
    @LeaderOnly
    @JobOptions
    int count() {
      return 0;
    }

    @LeaderOnly
    Void nothing() {
      return null;
    }

    @LeaderOnly
    Uni<String> later() {
      return null;
    }

    @LeaderOnly
    CompletionStage<?> somewhere() {
      return null;
    }

    @LeaderOnly
    CompletableFuture<Void> future() {
      return null;
    }
  }

  @LeaderOnly(onFollower = OnFollower.SKIP)
  abstract static class ForTheLeader {
    void sweep() {}

    String inherited() {
      return "";
    }
  }

  @Singleton
  static class Inheriting extends ForTheLeader {
    int own() {
      return 0;
    }
  }

  @Stereotype
  @LeaderOnly(onFollower = OnFollower.SKIP)
  @ApplicationScoped
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE)
  @interface Job {}

  @Job
  static class Marked {
    void sweep() {}

    int count() {
      return 0;
    }
  }

  interface Contract {
    @LeaderOnly
    void sweep();

    @LeaderOnly
    default void tidy() {}
  }

  @Singleton
  static class Implementing implements Contract, MarkedContract {
    @Override
    public void sweep() {}
  }

  @LeaderOnly
  interface MarkedContract {}

  static class Helper {
    @LeaderOnly
    void sweep() {}
  }

  @Singleton
  static class Stationary {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    static void sweep() {}
  }

  abstract static class Template {
    @LeaderOnly
    void sweep() {}
  }

  @Singleton
  static class Overriding extends Template {
    @Override
    void sweep() {}
  }
}
