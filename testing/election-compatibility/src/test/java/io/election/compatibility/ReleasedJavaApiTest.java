package io.election.compatibility;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.election.fixtures.release.Baseline;
import io.smallrye.config.ConfigMapping;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What was compiled against a release compiles and links against this one. */
class ReleasedJavaApiTest {

  /** The packages and classes that docs/reference/versions.md calls stable. */
  private static final Pattern STABLE =
      Pattern.compile(
          "io\\.election\\.("
              + "(api|etcd|jdbc|kubernetes|test|contracts|storage\\.tck|spring\\.test)\\..*"
              + "|(client|member|quarkus|quarkus\\.runtime)\\.[A-Z].*"
              + "|client\\.lease\\.(RecordBackend|LeaseRecord).*"
              + "|engine\\.loop\\.Container)");

  @Test
  void nothingGoesAndNothingMoreMustBeImplemented() throws IOException {
    // The importer only lists the classes.
    ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
    List<String> lines =
        new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("io.election")
                .stream()
                .filter(type -> STABLE.matcher(type.getName()).matches())
                .filter(
                    type ->
                        type.getModifiers().contains(JavaModifier.PUBLIC)
                            || type.getModifiers().contains(JavaModifier.PROTECTED))
                .<Class<?>>map(JavaClass::reflect)
                .filter(ReleasedJavaApiTest::isVisible)
                .flatMap(ReleasedJavaApiTest::describe)
                .toList();

    Baseline.ofProject().isKeptBy("java.txt", lines);
  }

  private static boolean isVisible(Class<?> type) {
    return type == null || (isVisible(type.getModifiers()) && isVisible(type.getEnclosingClass()));
  }

  private static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }

  /** Quarkus implements these interfaces, so each new key may add a method. */
  private static boolean isConfigMapping(Class<?> type) {
    return type.getNestHost().isAnnotationPresent(ConfigMapping.class);
  }

  private static Stream<String> describe(Class<?> type) {
    List<String> facts = new ArrayList<>();
    facts.add("is " + Modifier.toString(type.getModifiers()) + (type.isSealed() ? " sealed" : ""));
    Stream.concat(
            Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
        .forEach(parent -> facts.add("extends " + parent.getTypeName()));
    Stream.of(type.getDeclaredFields())
        .filter(field -> isVisible(field.getModifiers()))
        .forEach(field -> facts.add(field.toGenericString()));
    Stream.<Executable>concat(
            Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()))
        .filter(method -> isVisible(method.getModifiers()) && !method.isSynthetic())
        .forEach(method -> facts.add(method.toGenericString()));
    if (Modifier.isAbstract(type.getModifiers()) && !type.isSealed() && !isConfigMapping(type)) {
      // One line, so that one more is a change.
      facts.add(
          "must implement "
              + Stream.of(type.getMethods())
                  .filter(
                      method ->
                          Modifier.isAbstract(method.getModifiers())
                              && method.getDefaultValue() == null)
                  .map(Method::getName)
                  .sorted()
                  .toList());
    }
    return facts.stream()
        .map(fact -> type.getName() + ": " + fact.replace(type.getName() + ".", ""));
  }
}
