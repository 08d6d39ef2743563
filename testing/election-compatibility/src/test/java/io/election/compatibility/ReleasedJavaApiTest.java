package io.election.compatibility;

import io.election.fixtures.release.Baseline;
import io.smallrye.config.ConfigMapping;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What was compiled against a release compiles and links against this one. */
class ReleasedJavaApiTest {

  @Test
  void nothingGoesAndNothingMoreMustBeImplemented() throws IOException, ClassNotFoundException {
    List<String> lines = new ArrayList<>();
    for (String name : StableClasses.all()) {
      withNested(Class.forName(name, false, getClass().getClassLoader()))
          .flatMap(ReleasedJavaApiTest::describe)
          .forEach(lines::add);
    }

    // JLS 13.4.20: this modifier affects neither compiling nor linking.
    Baseline.ofProject().isKeptBy("java.txt", lines, line -> line.replace(" synchronized ", " "));
  }

  private static Stream<Class<?>> withNested(Class<?> type) {
    return Stream.concat(
        Stream.of(type),
        Stream.of(type.getDeclaredClasses())
            .filter(nested -> isVisible(nested.getModifiers()))
            .flatMap(ReleasedJavaApiTest::withNested));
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
    Stream.of(type.getDeclaredMethods())
        .filter(element -> element.getDefaultValue() != null)
        .forEach(
            element ->
                facts.add(
                    element.getName()
                        + " defaults to "
                        + Arrays.deepToString(new Object[] {element.getDefaultValue()})));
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
