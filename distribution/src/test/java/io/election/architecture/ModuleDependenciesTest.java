package io.election.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.election.engine.loop.Container;
import io.election.engine.loop.GrantedCall;
import io.election.member.metrics.Instruments;

/** Arrows run one way, between modules and between packages. */
@AnalyzeClasses(
    packages = "io.election",
    importOptions = {ImportOption.DoNotIncludeTests.class, ModuleDependenciesTest.NoCopies.class})
class ModuleDependenciesTest {

  /** The copies of libraries in our jars. {@code mvn test} has the originals instead. */
  private static final String COPIES = "io.election.internal.shaded..";

  static final class NoCopies implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return !location.contains("/internal/shaded/");
    }
  }

  /** They belong to the tasks, and keep the package that released builders take. */
  private static final DescribedPredicate<JavaClass> CONTAINER =
      belongToAnyOf(Container.class, GrantedCall.class);

  @ArchTest
  static final ArchRule ARROWS_RUN_ONE_WAY =
      layeredArchitecture()
          .consideringOnlyDependenciesInAnyPackage("io.election..")
          .layer("api")
          .definedBy("io.election.api..")
          .layer("tasks")
          .definedBy(resideInAPackage("io.election.tasks..").or(CONTAINER))
          .layer("engine")
          .definedBy(resideInAPackage("io.election.engine..").and(not(CONTAINER)))
          .layer("simulator")
          .definedBy("io.election.simulator..")
          .layer("file store")
          .definedBy("io.election.storage.file")
          .layer("record file")
          .definedBy("io.election.storage.file.internal..")
          .layer("H2 store")
          .definedBy("io.election.storage.h2..")
          .layer("HTTP")
          .definedBy("io.election.http..")
          .layer("stream transport")
          .definedBy("io.election.transport.stream..")
          .layer("REST transport")
          .definedBy("io.election.transport.rest..")
          .layer("member")
          .definedBy("io.election.member..")
          .layer("framework")
          .definedBy("io.election.framework..")
          .layer("Quarkus")
          .definedBy("io.election.quarkus..")
          .layer("node")
          .definedBy("io.election.node..")
          .layer("command line")
          .definedBy("io.election.cli..")
          .layer("client")
          .definedBy("io.election.client..")
          .ignoreDependency(alwaysTrue(), resideInAPackage(COPIES))
          .whereLayer("api")
          .mayNotAccessAnyLayer()
          .whereLayer("tasks")
          .mayOnlyAccessLayers("api")
          .whereLayer("engine")
          .mayOnlyAccessLayers("api")
          .whereLayer("simulator")
          .mayOnlyAccessLayers("api", "engine", "record file")
          .whereLayer("record file")
          .mayOnlyAccessLayers("api")
          .whereLayer("file store")
          .mayOnlyAccessLayers("api", "record file")
          .whereLayer("H2 store")
          .mayOnlyAccessLayers("api", "record file")
          .whereLayer("HTTP")
          .mayOnlyAccessLayers("api")
          .whereLayer("stream transport")
          .mayOnlyAccessLayers("api")
          .whereLayer("REST transport")
          .mayOnlyAccessLayers("api", "HTTP", "stream transport")
          .whereLayer("member")
          .mayOnlyAccessLayers("api", "tasks", "engine", "client", "record file")
          .whereLayer("framework")
          .mayOnlyAccessLayers("api", "tasks", "client", "member")
          .whereLayer("Quarkus")
          .mayOnlyAccessLayers("framework", "member", "api", "tasks", "engine", "client")
          .whereLayer("client")
          .mayOnlyAccessLayers("api", "tasks")
          .whereLayer("node")
          .mayOnlyAccessLayers("api", "Quarkus", "HTTP", "command line", "file store", "H2 store")
          .whereLayer("command line")
          .mayOnlyAccessLayers("api", "tasks", "client", "engine", "simulator");

  /** Only the framework's root joins the elections that beans hold with a mode. */
  @ArchTest
  static final ArchRule ELECTIONS_AND_MODES_KNOW_NOTHING_OF_EACH_OTHER =
      slices()
          .matching("io.election.framework.internal.(elections|modes)")
          .should()
          .notDependOnEachOther();

  /** The work that a hand-over drains knows no lock, and the rules for jobs know no call. */
  @ArchTest
  static final ArchRule THE_TASKS_HAVE_LAYERS =
      layeredArchitecture()
          .consideringOnlyDependenciesInLayers()
          .layer("work")
          .definedBy("io.election.tasks.internal.work..")
          .layer("rules for jobs")
          .definedBy("io.election.tasks.schedule..")
          .layer("calls")
          .definedBy("io.election.tasks.internal.calls..")
          .layer("jobs")
          .definedBy("io.election.tasks.internal")
          .whereLayer("work")
          .mayNotAccessAnyLayer()
          .whereLayer("rules for jobs")
          .mayNotAccessAnyLayer()
          .whereLayer("calls")
          .mayOnlyAccessLayers("work", "rules for jobs");

  @ArchTest
  static final ArchRule A_MEMBER_NEEDS_NO_LIBRARY =
      classes()
          .that(
              resideInAPackage("io.election.member..")
                  .and(not(resideInAPackage("io.election.member.metrics")))
                  .or(belongToAnyOf(Instruments.class)))
          .should()
          .onlyDependOnClassesThat()
          .resideInAnyPackage("io.election..", "java..", "javax.net..", "org.jspecify..");

  /** The reactor shows these libraries to all modules, but the published POMs do not. */
  @ArchTest
  static final ArchRule SHADED_LIBRARIES_STAY_IN_THEIR_CLASSES =
      noClasses()
          .that()
          .haveNameNotMatching(
              ".*\\.(json\\.JsonReader|calls\\.(ClassFile|ListenerCalls|PersistentTimers|SelfCalls|ThisCallReader))\\b.*")
          .and()
          .resideOutsideOfPackages(
              "io.election.http..",
              "io.election.transport.rest..",
              "io.election.cli..",
              "io.election.node..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(COPIES, "com.fasterxml.jackson.core..", "org.objectweb.asm..");

  @ArchTest
  static final ArchRule NO_CIRCLE_BETWEEN_PACKAGES =
      slices().matching("io.election.(**)").should().beFreeOfCycles();
}
