package io.election.layers;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Exclusive;
import io.election.api.LeaderOnly;
import io.election.api.LockEach;
import io.election.api.LockKey;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The methods that no framework accepts with a {@code @LockKey} or a {@code @LockEach}. */
public enum RefusedKey {
  STAGE(Stage.class, "it is asynchronous; let it call a blocking method"),
  SEVERAL(Several.class, "it has several", "write @LockEach on each key"),
  LIST(OfList.class, "its parameter has the type List; write @LockEach"),
  OWN_NAME(OwnName.class, "long has no property 'id'", "remove the value"),
  EXPRESSION(Expression.class, "long has no property '#id'", "remove the value"),
  EXPRESSION_OF_PROPERTY(ExpressionOfProperty.class, "the value is no expression"),
  EACH_BESIDE_KEY(BothMarks.class, "it has both @LockKey and @LockEach"),
  EACH_ENTITY(EachEntity.class, "its elements have the type Entity", "@LockEach(\"orderNo\")"),
  EACH_PROPERTY(EachProperty.class, "the parts of one key", "pass each key as a parameter"),
  EACH_OTHER_PARTS(OtherParts.class, "different numbers of parts"),
  EACH_STAGE(EachStage.class, "it is asynchronous"),
  EACH_UNGUARDED(EachUnguarded.class, "it is not @Exclusive"),
  ENTITY(OfEntity.class, "its parameter has the type Entity", "pass its id and load it inside"),
  UNKNOWN_PROPERTY(UnknownProperty.class, "Entity has no property 'owner'"),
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
        .filter(use -> isGuarded == !List.of(UNGUARDED, EACH_UNGUARDED, OF_INTERFACE).contains(use))
        .toList();
  }

  /** Returns the beans of these uses. */
  public static List<Class<?>> beans(List<RefusedKey> uses) {
    return uses.stream().<Class<?>>map(use -> use.bean).toList();
  }

  /** Checks the message of a start that failed with these uses. */
  public static void check(List<RefusedKey> uses, String message) {
    for (RefusedKey use : uses) {
      String mark = use.name().startsWith("EACH_") ? "@LockEach" : "@LockKey";
      String start = use.bean.getName() + ".work() cannot have a " + mark + ": ";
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

  /** Checks the message of a start that failed with {@link KeyInName}. */
  public static void checkNames(String message) {
    for (String method : List.of("byExpression", "byConcatenation", "byTemplate")) {
      assertThat(message.lines())
          .anySatisfy(
              line ->
                  assertThat(line)
                      .contains(method + "() cannot be @Exclusive", "taken literally", "@LockKey"));
    }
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
  public static class OfList {
    @Exclusive("list")
    public void work(@LockKey List<Long> ids) {}
  }

  @Singleton
  public static class OwnName {
    @Exclusive("own-name")
    public void work(@LockKey("id") long id) {}
  }

  @Singleton
  public static class Expression {
    @Exclusive("expression")
    public void work(@LockKey("#id") long id) {}
  }

  @Singleton
  public static class ExpressionOfProperty {
    @Exclusive("expression-of-property")
    public void work(@LockKey("#entity.id") KeyWork.Entity entity) {}
  }

  @Singleton
  public static class BothMarks {
    @Exclusive("both")
    public void work(@LockEach long from, @LockKey long to) {}
  }

  @Singleton
  public static class EachEntity {
    @Exclusive("each-entity")
    public void work(@LockEach List<KeyWork.Entity> entities) {}
  }

  @Singleton
  public static class EachProperty {
    @Exclusive("each-property")
    public void work(@LockEach({"shopId", "orderNo"}) KeyWork.Payment payment) {}
  }

  @Singleton
  public static class OtherParts {
    @Exclusive("other-parts")
    public void work(@LockEach({"shopId", "orderNo"}) KeyWork.Payment one, @LockEach long other) {}
  }

  @Singleton
  public static class EachStage {
    @Exclusive("each-stage")
    public CompletionStage<Void> work(@LockEach long[] ids) {
      return CompletableFuture.completedFuture(null);
    }
  }

  @Singleton
  public static class EachUnguarded {
    public void work(@LockEach long from, @LockEach long to) {}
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
    @LeaderOnly(value = "leader", onFollower = LeaderOnly.OnFollower.THROW)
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

  /** Its names look as if they read an argument. */
  @Singleton
  public static class KeyInName {
    @Exclusive("#id")
    public void byExpression(long id) {}

    @Exclusive("'account:' + #id")
    public void byConcatenation(long id) {}

    @Exclusive("account-{id}")
    public void byTemplate(long id) {}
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
