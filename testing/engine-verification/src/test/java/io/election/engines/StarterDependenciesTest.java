package io.election.engines;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

/**
 * The arrows in the Spring starter, which is not on the class path of {@code
 * ModuleDependenciesTest}.
 */
class StarterDependenciesTest {

  @Test
  void arrowsRunOneWay() {
    layeredArchitecture()
        .consideringOnlyDependenciesInLayers()
        .ensureAllClassesAreContainedInArchitecture()
        .layer("helpers")
        .definedBy("io.election.spring.internal")
        .layer("transactions")
        .definedBy("io.election.spring.internal.transactions")
        .layer("guard")
        .definedBy("io.election.spring.internal.guard")
        .layer("jobs")
        .definedBy("io.election.spring.internal.jobs")
        .layer("listeners")
        .definedBy("io.election.spring.internal.listeners")
        .layer("actuator")
        .definedBy("io.election.spring.internal.actuator")
        .layer("start")
        .definedBy("io.election.spring", "io.election.spring.test")
        .whereLayer("helpers")
        .mayNotAccessAnyLayer()
        .whereLayer("transactions")
        .mayOnlyAccessLayers("helpers")
        .whereLayer("guard")
        .mayOnlyAccessLayers("helpers", "transactions")
        .whereLayer("jobs")
        .mayOnlyAccessLayers("helpers", "guard")
        .whereLayer("listeners")
        .mayOnlyAccessLayers("helpers", "guard")
        .whereLayer("actuator")
        .mayOnlyAccessLayers("helpers", "guard", "jobs")
        .check(new ClassFileImporter().importPackages("io.election.spring"));
  }
}
