package io.election.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.release.Baseline;
import io.smallrye.config.ConfigMapping;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What was compiled against a release compiles and links against this one. */
class ReleasedJavaApiTest {

  private static final String FILE = "java.txt";
  private static final Pattern OUR_TYPE = Pattern.compile("io\\.election\\.[a-z0-9.]+[A-Z][\\w$]*");

  /** One test, so that a refused addition is never written into the baseline. */
  @Test
  void nothingGoesAndNoAdditionIsHarmful() throws IOException, ClassNotFoundException {
    assertThat(newUsesOfInternalTypes(released()))
        .as("new signatures with a type that release/stable/api.txt does not list")
        .isEmpty();
    assertThat(newKinds(released()))
        .as("new kinds of released sealed types; they would break an exhaustive switch")
        .isEmpty();

    List<String> lines =
        types(StableClasses.all()).stream().flatMap(ReleasedJavaApiTest::describe).toList();
    Baseline.ofProject().isKeptBy(FILE, lines, ReleasedJavaApiTest::promised);
  }

  @Test
  void releasedMethodsWithAnInternalTypeAreDeprecated() throws IOException, ClassNotFoundException {
    List<Class<?>> api = types(StableClasses.api());
    List<String> names = api.stream().map(Class::getName).toList();

    assertThat(
            api.stream()
                .flatMap(ReleasedJavaApiTest::visibleMethods)
                .filter(method -> !method.isAnnotationPresent(Deprecated.class))
                .map(Executable::toGenericString)
                .filter(signature -> namesOtherType(signature, names)))
        .isEmpty();
  }

  @Test
  void anInternalTypeInAnUnreleasedSignatureIsFound() throws IOException, ClassNotFoundException {
    String line =
        "io.election.client.ElectionClient: public io.election.api.internal.LeaseControl leaseControl()";
    Set<String> released = released();
    released.remove(line);

    assertThat(newUsesOfInternalTypes(released)).contains(line);
  }

  @Test
  void anUnreleasedKindIsFound() throws IOException, ClassNotFoundException {
    String line = "io.election.api.MembersChanged: extends io.election.api.ElectionEvent";
    Set<String> released = released();
    released.remove(line);

    assertThat(newKinds(released)).contains(line);
  }

  private static List<String> newUsesOfInternalTypes(Set<String> released)
      throws IOException, ClassNotFoundException {
    List<Class<?>> api = types(StableClasses.api());
    List<String> names = api.stream().map(Class::getName).toList();
    return api.stream()
        .flatMap(ReleasedJavaApiTest::describe)
        .filter(line -> !released.contains(promised(line)))
        .filter(line -> namesOtherType(line, names))
        .toList();
  }

  private static boolean namesOtherType(String line, List<String> types) {
    return OUR_TYPE.matcher(line).results().anyMatch(type -> !types.contains(type.group()));
  }

  private static List<String> newKinds(Set<String> released)
      throws IOException, ClassNotFoundException {
    List<String> added = new ArrayList<>();
    for (Class<?> type : types(StableClasses.all())) {
      if (type.isSealed()) {
        List<String> kinds =
            Stream.of(type.getPermittedSubclasses())
                .map(kind -> kind.getName() + ": extends " + type.getName())
                .toList();
        // No released switch covers a type that is new, or whose kinds are all hidden.
        if (kinds.stream().anyMatch(released::contains)) {
          kinds.stream().filter(kind -> !released.contains(kind)).forEach(added::add);
        }
      }
    }
    return added;
  }

  private static Set<String> released() throws IOException {
    return Baseline.ofProject()
        .read(FILE, "")
        .lines()
        .map(ReleasedJavaApiTest::promised)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** JLS 13.4.20: this modifier affects neither compiling nor linking. */
  private static String promised(String line) {
    return line.replace(" synchronized ", " ");
  }

  private static List<Class<?>> types(List<String> names) throws ClassNotFoundException {
    List<Class<?>> types = new ArrayList<>();
    for (String name : names) {
      withNested(Class.forName(name, false, ReleasedJavaApiTest.class.getClassLoader()))
          .forEach(types::add);
    }
    return types;
  }

  private static Stream<Class<?>> withNested(Class<?> type) {
    return Stream.concat(
        Stream.of(type),
        Stream.of(type.getDeclaredClasses())
            .filter(nested -> isVisible(nested.getModifiers()))
            .flatMap(ReleasedJavaApiTest::withNested));
  }

  private static Stream<Executable> visibleMethods(Class<?> type) {
    return Stream.<Executable>concat(
            Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()))
        .filter(method -> isVisible(method.getModifiers()) && !method.isSynthetic());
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
    visibleMethods(type).forEach(method -> facts.add(method.toGenericString()));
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
