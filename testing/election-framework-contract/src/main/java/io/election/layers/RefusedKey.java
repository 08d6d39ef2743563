package io.election.layers;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Exclusive;
import io.election.api.LeaderOnly;
import io.election.api.LockKey;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The methods that no framework accepts with a {@code @LockKey}. */
public enum RefusedKey {
  STAGE(Stage.class, "it is asynchronous; let it call a blocking method"),
  SEVERAL(Several.class, "it has several", "sorted order"),
  ENTITY(OfEntity.class, "its parameter has the type Entity", "pass its id and load it inside"),
  UNKNOWN_PROPERTY(UnknownProperty.class, "Entity has no property 'owner.id'"),
  PROPERTY_TYPE(PropertyType.class, "the property 'amount' has the type double"),
  LEADER_ONLY(OfLeader.class, "it is not @Exclusive"),
  DIFFERING(Differing.class, "$Differing and ", "$Marked differ"),
  LOCK_NAME(LockName.class, "the name of a lock with keys must have"),
  UNGUARDED(Unguarded.class, "it is not @Exclusive"),
  OF_INTERFACE(OfInterface.class, "it is not @Exclusive");

  private final Class<?> bean;

  @SuppressWarnings("ImmutableEnumChecker") // List.of makes it.
  private final List<String> reason;

  RefusedKey(Class<?> bean, String... reason) {
    this.bean = bean;
    this.reason = List.of(reason);
  }

  /** Returns the uses that have a guard, or those that have none. One failure names all of each. */
  public static List<RefusedKey> of(boolean isGuarded) {
    return Stream.of(values())
        .filter(use -> isGuarded == (use != UNGUARDED && use != OF_INTERFACE))
        .toList();
  }

  /** Returns the beans of these uses. */
  public static List<Class<?>> beans(List<RefusedKey> uses) {
    return uses.stream().<Class<?>>map(use -> use.bean).toList();
  }

  /** Checks the message of a start that failed with these uses. */
  public static void check(List<RefusedKey> uses, String message) {
    for (RefusedKey use : uses) {
      String start = use.bean.getName() + ".work() cannot have a @LockKey: ";
      assertThat(message.lines())
          .anySatisfy(line -> assertThat(line).contains(start).contains(use.reason));
    }
  }

  /** Checks the message of a start that failed with {@link Mixed}. */
  public static void checkMixed(String message) {
    assertThat(message.lines().filter(line -> line.contains("would not exclude each other")))
        .satisfiesExactlyInAnyOrder(
            line -> assertThat(line).contains("the lock account", "no key", "a key of one part"),
            line -> assertThat(line).contains("the lock payment", "one part", "a key of 2 parts"));
  }

  @Singleton
  public static class Stage {
    @Exclusive("stage")
    public CompletionStage<Void> work(@LockKey long id) {
      return CompletableFuture.completedFuture(null);
    }
  }

  @Singleton
  public static class Several {
    @Exclusive("several")
    public void work(@LockKey long from, @LockKey long to) {}
  }

  @Singleton
  public static class OfEntity {
    @Exclusive("entity")
    public void work(@LockKey KeyWork.Entity entity) {}
  }

  @Singleton
  public static class UnknownProperty {
    @Exclusive("unknown")
    public void work(@LockKey("owner.id") KeyWork.Entity entity) {}
  }

  @Singleton
  public static class PropertyType {
    @Exclusive("property")
    public void work(@LockKey("amount") KeyWork.Payment payment) {}
  }

  @Singleton
  public static class OfLeader {
    @LeaderOnly("leader")
    public void work(@LockKey long id) {}
  }

  public interface Marked {
    void work(@LockKey long from, long to);
  }

  @Singleton
  public static class Differing implements Marked {
    @Override
    @Exclusive("differing")
    public void work(long from, @LockKey long to) {}
  }

  @Singleton
  public static class LockName {
    @Exclusive("shop/account")
    public void work(@LockKey long id) {}
  }

  @Singleton
  public static class Unguarded {
    public void work(@LockKey long id) {}
  }

  @Singleton
  public static class OfInterface implements Marked {
    @Override
    public void work(long from, long to) {}
  }

  /** Uses each of two locks with two kinds of key. */
  @Singleton
  public static class Mixed {
    @Exclusive("account")
    public void one(@LockKey long id) {}

    @Exclusive("${lock.of.accounts:account}")
    public void all() {}

    @Exclusive("payment")
    public void ofShop(@LockKey("shopId") KeyWork.Payment payment) {}

    @Exclusive("payment")
    public void ofOrder(@LockKey({"shopId", "orderNo"}) KeyWork.Payment payment) {}
  }
}
