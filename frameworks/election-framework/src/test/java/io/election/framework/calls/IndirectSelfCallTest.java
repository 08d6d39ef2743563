package io.election.framework.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.Elections;
import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LeaderScheduler;
import io.election.fixtures.LogLines;
import io.election.framework.internal.GuardAnnotation;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * O13: self-calls through a variable or a static method, which is how Kotlin compiles default
 * arguments, lambdas and scope functions.
 */
class IndirectSelfCallTest {

  static class Shop {
    Shop next = this;

    @Exclusive("stock")
    public void sell() {}

    static void sellWithDefaults(long mask, Shop shop) {
      shop.sell();
    }
  }

  static class InVariable extends Shop {
    public void order() {
      var self = this;
      self.sell();
    }
  }

  static class InStaticMethod extends Shop {
    public void order() {
      Shop.sellWithDefaults(1, this);
    }
  }

  static class InParameter extends Shop {
    public void order() {
      sellAt(this);
    }

    private void sellAt(Shop shop) {
      shop.sell();
    }
  }

  static class InLambda extends Shop {
    public Runnable order(long count) {
      var self = this;
      return () -> sellWithDefaults(count, self);
    }
  }

  static class InInnerClass extends Shop {
    public Thread order() {
      var self = this;
      return new Thread() {
        @Override
        public void run() {
          self.sell();
        }
      };
    }
  }

  static class AfterChainedConstructors extends Shop {
    class Clerk implements Runnable {
      Clerk() {
        this(1L);
      }

      Clerk(long count) {
        this(count, "each");
      }

      Clerk(long count, String unit) {}

      @Override
      public void run() {
        sell();
      }
    }

    public void order() {
      new Clerk().run();
    }
  }

  static class InReusedSlot extends Shop {
    public void order() {
      for (Shop other : List.of(next)) {
        other.sell();
      }
      var self = this;
      try {
        next.sell();
      } catch (IllegalStateException failed) {
        self.sell();
      }
    }
  }

  enum Reset implements Order {
    ALL
  }

  sealed interface Order {}

  record Buy(int count) implements Order {}

  static class InPatternSwitch extends Shop {
    public void order(Order order) {
      switch (order) {
        case Buy(int count) when count > 0 -> sell();
        case Buy _ -> {}
        case Reset.ALL -> next.sell();
      }
    }
  }

  static class AsSelectorOfSwitch extends Shop {
    public void order() {
      switch ((Object) this) {
        case Runnable task -> task.run();
        case Shop self -> self.sell();
        default -> {}
      }
    }
  }

  static class UnderAnotherLock extends Shop {
    @Exclusive("prices")
    public void order() {
      Shop.sellWithDefaults(1, this);
    }
  }

  static class BesideAnExclusiveTask extends Shop {
    public void order() {
      Shop.sellWithDefaults(1, this);
    }

    public boolean report(Elections elections) {
      return elections.runExclusively("reports", () -> {});
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        InVariable.class,
        InStaticMethod.class,
        InParameter.class,
        InLambda.class,
        InInnerClass.class,
        AfterChainedConstructors.class,
        InReusedSlot.class,
        InPatternSwitch.class,
        AsSelectorOfSwitch.class,
        UnderAnotherLock.class,
        BesideAnExclusiveTask.class
      })
  void aCallThatSurelyBypassesALockIsRefused(Class<?> bean) {
    assertThat(findings(bean))
        .singleElement()
        .asString()
        .contains("sell() cannot be @Exclusive: order() calls it", "without the lock");
  }

  static class OnOnePath extends Shop {
    public void order(boolean isNext) {
      (isNext ? next : this).sell();
    }
  }

  static class OnTheFirstPath extends Shop {
    public void order(boolean isOwn) {
      Shop shop = isOwn ? this : next;
      shop.sell();
    }
  }

  static class InFirstRound extends Shop {
    public void order(int rounds) {
      Shop shop = this;
      for (int round = 0; round < rounds; round++) {
        shop.sell();
        shop = next;
      }
    }
  }

  static class ChangedBeforeFailure extends Shop {
    public void order() {
      Shop shop = this;
      try {
        shop = next;
        shop.sell();
        shop = this;
      } catch (IllegalStateException failed) {
        shop.sell();
      }
    }
  }

  static class HelperOfHolder extends Shop {
    @Exclusive("stock")
    public void restock() {
      order();
    }

    public void order() {
      Shop.sellWithDefaults(1, this);
    }
  }

  static class LambdaOfHolder extends Shop {
    @Exclusive("stock")
    public void order() {
      var self = this;
      List.of(1, 2).forEach(item -> self.sell());
    }
  }

  static class ChainedConstructorsOfHolder extends AfterChainedConstructors {
    @Override
    @Exclusive("stock")
    public void order() {
      super.order();
    }
  }

  static class InExclusiveTask extends Shop {
    public boolean order(Elections elections) {
      return elections.runExclusively("stock", () -> sellWithDefaults(1, this));
    }
  }

  static class HelperOfExclusiveTask extends Shop {
    public void order() {
      Shop.sellWithDefaults(1, this);
    }

    public boolean restock(Elections elections) {
      return elections.runExclusively("stock", this::order);
    }
  }

  static class InExclusiveTaskOfInnerClass extends Shop {
    public Thread order(Elections elections) {
      var self = this;
      return new Thread() {
        @Override
        public void run() {
          elections.callExclusively(
              "stock",
              () -> {
                self.sell();
                return true;
              });
        }
      };
    }
  }

  static class OfALeader {
    @LeaderOnly(onFollower = OnFollower.THROW)
    public void sell() {}

    public void order() {
      var self = this;
      self.sell();
    }
  }

  static class BesideAnEvent extends OfALeader {
    public void hear(ElectionEvent event) {}
  }

  @ParameterizedTest
  @ValueSource(classes = {OfALeader.class, BesideAnEvent.class})
  void aCallThatSurelyRunsOnEveryReplicaIsRefused(Class<?> bean) {
    assertThat(findings(bean))
        .singleElement()
        .asString()
        .contains("sell() cannot be @LeaderOnly: order() calls it", "on every replica");
  }

  static class AfterAskingWhoLeads extends OfALeader {
    boolean leads(Election election) {
      return election.isLeader();
    }
  }

  static class InheritsItsElection extends AfterAskingWhoLeads {}

  static class WithNamedElections extends OfALeader {
    void enter(Elections elections) {}
  }

  static class InJobInCode extends OfALeader {
    void schedule(LeaderScheduler scheduler) {}
  }

  static class InsideACall extends OfALeader {
    boolean isInCall() {
      return LeaderCall.find().isPresent();
    }
  }

  static class HelperOfALeader extends OfALeader {
    @LeaderOnly(onFollower = OnFollower.THROW)
    public void restock() {
      order();
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        OnOnePath.class,
        OnTheFirstPath.class,
        InFirstRound.class,
        ChangedBeforeFailure.class,
        HelperOfHolder.class,
        LambdaOfHolder.class,
        ChainedConstructorsOfHolder.class,
        InExclusiveTask.class,
        HelperOfExclusiveTask.class,
        InExclusiveTaskOfInnerClass.class,
        AfterAskingWhoLeads.class,
        InheritsItsElection.class,
        WithNamedElections.class,
        InJobInCode.class,
        InsideACall.class,
        HelperOfALeader.class
      })
  void anyOtherCallGetsAWarning(Class<?> bean) {
    assertThat(findings(bean))
        .singleElement()
        .asString()
        .contains("sell() may run unguarded: order() calls it", "move the method to another bean");
  }

  static class PastAFence {
    @Exclusive("stock")
    @Fenced
    public void sell() {}

    @Exclusive("stock")
    public void order() {
      var self = this;
      self.sell();
    }
  }

  static class PastTheFenceOfALeader {
    @LeaderOnly(value = "stock", onFollower = OnFollower.THROW)
    @Fenced
    public void sell() {}

    @LeaderOnly(value = "stock", onFollower = OnFollower.THROW)
    public void order() {
      var self = this;
      self.sell();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {PastAFence.class, PastTheFenceOfALeader.class})
  void aCallThatSurelyBypassesAFenceIsRefused(Class<?> bean) throws Exception {
    Map<Method, String> guarded =
        Map.of(bean.getMethod("sell"), "stock", bean.getMethod("order"), "stock");

    assertThat(SelfCalls.problems(bean, guarded, List.of()))
        .singleElement()
        .asString()
        .contains("sell() cannot be fenced", "add @Fenced to the caller");
  }

  static class Holder extends Shop {
    @Exclusive("stock")
    public void order() {
      var self = this;
      self.sell();
      Shop.sellWithDefaults(1, this);
    }
  }

  static class Reassigned extends Shop {
    public void order() {
      Shop shop = this;
      shop = shop.next;
      shop.sell();
      Shop.sellWithDefaults(1, next);
    }
  }

  static class CapturesAnother extends Shop {
    public Thread order() {
      Shop other = next;
      return new Thread() {
        @Override
        public void run() {
          other.sell();
          next.sell();
        }
      };
    }
  }

  static class InElementOfArray extends Shop {
    public void order() {
      sellAtFirst(this);
    }

    private static void sellAtFirst(Object shops) {
      if (shops instanceof Shop[] array) {
        array[0].sell();
      }
    }
  }

  static class InComponentOfRecord extends Shop {
    record Branch(Shop shop) {}

    public void order(Object place) {
      switch (place) {
        case Branch(Shop shop) when !equals(shop) -> shop.sell();
        default -> {}
      }
    }
  }

  static class LambdaOfALeader {
    @LeaderOnly
    public void sell() {}

    @LeaderOnly
    public void order() {
      var self = this;
      List.of(1, 2).forEach(item -> self.sell());
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Holder.class,
        Reassigned.class,
        CapturesAnother.class,
        InElementOfArray.class,
        InComponentOfRecord.class,
        LambdaOfALeader.class
      })
  void aGuardedCallStaysSilent(Class<?> bean) {
    assertThat(findings(bean)).isEmpty();
  }

  /** Returns the refusals and the warnings. */
  private static List<String> findings(Class<?> bean) {
    Map<Method, String> guarded = new HashMap<>();
    for (Method method : bean.getMethods()) {
      Stream.of(method.getAnnotations())
          .flatMap(annotation -> GuardAnnotation.of(annotation).stream())
          .forEach(guard -> guarded.put(method, guard.name()));
    }
    try (LogLines log = LogLines.open()) {
      List<String> refusals = SelfCalls.problems(bean, guarded, List.of());
      return Stream.concat(refusals.stream(), log.told().stream())
          .filter(line -> line.contains(bean.getName()))
          .toList();
    }
  }
}
