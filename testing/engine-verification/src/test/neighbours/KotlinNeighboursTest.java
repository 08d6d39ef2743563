package org.acme;

import static io.election.layers.calls.NeighbourTable.KEY;

import io.election.layers.calls.NeighbourTable;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

/** O13: Kotlin's forms of a call, which are in {@code KotlinShop.kt}. */
@ExtendWith(OutputCaptureExtension.class)
class KotlinNeighboursTest {

  @RegisterExtension final Contexts contexts = new Contexts();

  private ApplicationContext start(List<Class<?>> beans) {
    return contexts.start(
        Stream.concat(
                Stream.of(Contexts.Real.class, SpringNeighboursTest.Infrastructure.class),
                beans.stream())
            .toList(),
        "election.engine=jdbc",
        "election.campaign=always",
        "election.client.ttl=" + NeighbourTable.TTL,
        "election.call-wait=60s");
  }

  @Test
  void correctCallsNeverOverlapAndGetNoWarning(CapturedOutput output) {
    ApplicationContext context =
        start(List.of(KotlinHolder.class, KotlinImplementation.class, KotlinCustomer.class));
    KotlinHolder holder = context.getBean(KotlinHolder.class);
    NeighbourTable table =
        new NeighbourTable()
            .excludes("a default argument", body -> holder.withDefault(body, ""))
            .excludes("scope functions", holder::inScopeFunctions)
            .excludes("a local function and an extension", holder::inLocalFunction)
            .excludes("a method of an interface", context.getBean(KotlinSeller.class)::sellTwo)
            .excludes("a lambda of another bean", context.getBean(KotlinCustomer.class)::order);

    table.assertBodiesNeverOverlap();
    table.assertWarnings(
        SpringNeighboursTest.warnings(output).stream()
            .filter(line -> !line.contains("scheduling is off"))
            .toList());
  }

  @Test
  void eachFormOfKeyTakesTheLockThatJavaNames(CapturedOutput output) {
    ApplicationContext context = start(List.of(KotlinAccounts.class));
    KotlinAccounts accounts = context.getBean(KotlinAccounts.class);
    KotlinTeller teller = new KotlinTeller(accounts);
    NeighbourTable table =
        new NeighbourTable()
            .blocksKey("a property of a data class", "kotlin-property", teller::pay)
            .blocksKey("a value class as a property", "kotlin-value-property", teller::receive)
            .blocksKey("a value class", "kotlin-value", teller::deposit)
            .blocksKey("a value class of a text", "kotlin-text-value", teller::transfer)
            .blocksKey("a nullable value class", "kotlin-boxed-value", teller::close)
            .blocksKey("a default argument", "kotlin-default", teller::audit)
            .blocksKey("each value class", "kotlin-each", teller::move)
            .blocksKey("a list of value classes", "kotlin-elements", teller::closeAll)
            .blocksKey("a vararg", "kotlin-vararg", body -> accounts.auditAll(body, -KEY, KEY))
            .blocksKey("an interface's mark", "kotlin-mark", body -> accounts.charge(KEY, body))
            .blocksKey(
                "a default method", "kotlin-default-method", body -> accounts.refund(KEY, body));

    table.assertBodiesNeverOverlap(SpringNeighboursTest.callers(context));
    table.assertWarnings(SpringNeighboursTest.warnings(output));
  }

  @Test
  void doubtfulCallsGetAWarning(CapturedOutput output) {
    start(List.of(LambdaOfHolder.class, HelperOfHolder.class));

    new NeighbourTable()
        .warns("a lambda of the holder", "LambdaOfHolder.sell()", "plain loop")
        .warns("a public helper of the holder", "HelperOfHolder.sell()", "annotate the caller")
        .assertWarnings(SpringNeighboursTest.warnings(output));
  }

  @Test
  void callsPastTheLockAreRefused() {
    NeighbourTable table = new NeighbourTable();
    for (Class<?> bean :
        List.of(
            WithDefault.class,
            OfALeader.class,
            InLambda.class,
            InRunCatching.class,
            InScopeFunction.class,
            AsReference.class,
            InObject.class,
            InCoroutine.class,
            InExtension.class,
            WithDefaultOfInterface.class)) {
      table.refuses(bean.getSimpleName(), bean.getName() + ".sell()", "annotate the caller", bean);
    }

    table
        .refuses("suspend with a key", "WithKey.deposit()", "blocking", SuspendingWithKey.class)
        .refuses("another key", "ByDefault.deposit()", "another bean", OtherKeyByDefault.class)
        .assertRefusals(beans -> SpringNeighboursTest.refusal(() -> start(beans)));
  }
}
