package io.election.engines;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The arrows of the backends, which are not on the class path of {@code ModuleDependenciesTest}.
 */
class BackendDependenciesTest {

  @ParameterizedTest
  @ValueSource(strings = {"io.election.jdbc", "io.election.etcd", "io.election.kubernetes"})
  void aBackendKnowsOnlyTheApiAndTheClient(String backend) {
    classes()
        .should()
        .onlyDependOnClassesThat(
            not(resideInAPackage("io.election.."))
                .or(
                    resideInAnyPackage(
                        backend + "..", "io.election.api..", "io.election.client..")))
        .check(new ClassFileImporter().importPackages(backend));
  }
}
