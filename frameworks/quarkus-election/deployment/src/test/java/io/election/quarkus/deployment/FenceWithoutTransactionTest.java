package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.quarkus.arc.Unremovable;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.enterprise.inject.Stereotype;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.regex.Pattern;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** X6: the start refuses each fenced method to which Quarkus gives no transaction, and no other. */
@Tag("long")
class FenceWithoutTransactionTest {

  private static final Pattern REFUSED =
      Pattern.compile("(\\w+)\\(\\) cannot be fenced: it has no transaction");

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      DataSourceContract.application("")
          .withApplicationRoot(
              root ->
                  root.addClasses(
                      Service.class, Base.class, Inheriting.class, Stereotyped.class, Plain.class))
          .assertException(
              failure ->
                  assertThat(
                          REFUSED
                              .matcher(Throwables.getStackTrace(failure))
                              .results()
                              .map(method -> method.group(1)))
                      .as(Throwables.getStackTrace(failure))
                      .containsOnly("supports", "plain"));

  @Stereotype
  @Transactional
  @Retention(RetentionPolicy.RUNTIME)
  @interface Service {}

  @Transactional
  static class Base {}

  @Singleton
  @Unremovable
  @LeaderOnly(onFollower = OnFollower.SKIP)
  static class Inheriting extends Base {
    @Fenced
    void ofClass() {}

    @Fenced
    @Transactional(Transactional.TxType.SUPPORTS)
    void supports() {}
  }

  @Singleton
  @Unremovable
  @Service
  @LeaderOnly(onFollower = OnFollower.SKIP)
  static class Stereotyped {
    @Fenced
    void ofStereotype() {}
  }

  @Singleton
  @Unremovable
  static class Plain {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Fenced
    void plain() {}

    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Fenced(innerTransactions = true)
    void inner() {}
  }

  @Test
  void methodWithoutATransactionFailsTheStart() {
    throw new AssertionError("the application has started");
  }
}
