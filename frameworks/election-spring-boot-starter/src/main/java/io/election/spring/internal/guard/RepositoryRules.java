package io.election.spring.internal.guard;

import io.election.framework.calls.internal.GuardDeclaration;
import io.election.framework.internal.GuardAnnotation;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Refuses a locked method of a Spring Data repository whose work other methods do unlocked. */
final class RepositoryRules {

  private static final String REPOSITORY = "org.springframework.data.repository.Repository";

  /** Spring Data's own object does the work of each key for these methods, behind the proxy. */
  private static final Map<String, List<String>> BYPASSES =
      Map.of(
          "save",
          List.of("saveAll", "saveAndFlush", "saveAllAndFlush"),
          "saveAll",
          List.of("saveAllAndFlush"),
          "saveAndFlush",
          List.of("saveAllAndFlush"),
          "delete",
          List.of("deleteById", "deleteAll", "deleteAllById"),
          "deleteById",
          List.of("deleteAllById"));

  private RepositoryRules() {}

  /** Returns one line for each refused method among the guarded ones of a bean. */
  static Stream<String> problems(Class<?> bean, Collection<GuardDeclaration> uses) {
    return uses.stream()
        .filter(use -> use.isExclusive() && isOfSpringData(bean, use.method()))
        .flatMap(use -> problem(use, uses))
        .distinct();
  }

  private static boolean isOfSpringData(Class<?> bean, Method method) {
    return method.getParameterCount() == 1
        && GuardAnnotation.supertypes(bean).anyMatch(type -> type.getName().equals(REPOSITORY));
  }

  private static Stream<String> problem(GuardDeclaration use, Collection<GuardDeclaration> uses) {
    List<String> names = BYPASSES.getOrDefault(use.method().getName(), List.of());
    List<String> unlocked =
        GuardAnnotation.supertypes(use.bean())
            .filter(Class::isInterface)
            .flatMap(type -> Stream.of(type.getDeclaredMethods()))
            .filter(method -> names.contains(method.getName()))
            .filter(method -> uses.stream().noneMatch(other -> locks(other, method, use)))
            .map(method -> method.getName() + "()")
            .distinct()
            .sorted()
            .toList();
    return unlocked.isEmpty()
        ? Stream.empty()
        : Stream.of(
            use.refusal(
                "Spring Data does the same work without the lock in "
                    + String.join(" and ", unlocked)
                    + "; move @Exclusive to a method of another bean that calls the repository"
                    + (use.key() == null ? ", or declare those methods with the same lock" : "")));
  }

  /** By name, since the parameters of a generic method differ from those of its override. */
  private static boolean locks(GuardDeclaration other, Method method, GuardDeclaration use) {
    return other.election().equals(use.election())
        && other.method().getName().equals(method.getName())
        && other.method().getParameterCount() == method.getParameterCount();
  }
}
