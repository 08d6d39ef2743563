package io.election.release;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What was compiled against the last release compiles and links against this one. */
class ReleasedJavaApiTest {

  @Test
  void nothingGoesAndNothingMoreMustBeImplemented() throws IOException {
    List<String> lines =
        new ClassFileImporter()
            .importPackages("io.election.api", "io.election.client").stream()
                .filter(type -> !type.getPackageName().startsWith("io.election.client."))
                .<Class<?>>map(JavaClass::reflect)
                .filter(ReleasedJavaApiTest::isVisible)
                .flatMap(ReleasedJavaApiTest::describe)
                .toList();

    Baseline.isKeptBy("java.txt", lines);
  }

  private static boolean isVisible(Class<?> type) {
    return type == null || isVisible(type.getModifiers()) && isVisible(type.getEnclosingClass());
  }

  private static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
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
    if (Modifier.isAbstract(type.getModifiers()) && !type.isSealed()) {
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
