package io.election.quarkus.deployment;

import io.election.api.LeaderOnly;
import java.lang.annotation.Inherited;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link LeaderOnly} that counts for a method: its own, or that of its class, which may
 * have it from a stereotype or from the class that it extends.
 */
final class LeaderOnlyGuard {

  private final IndexView index;

  LeaderOnlyGuard(IndexView index) {
    this.index = index;
  }

  @Nullable AnnotationInstance of(MethodInfo method) {
    AnnotationInstance own = method.declaredAnnotation(LeaderOnlyUses.LEADER_ONLY);
    return own == null ? of(method.declaringClass()) : own;
  }

  /** Also looks into the method's other annotations, and at the classes that inherit it. */
  Optional<AnnotationInstance> ofAnyCall(MethodInfo method) {
    Stream<AnnotationInstance> implied =
        method.declaredAnnotations().stream()
            .map(each -> index.getClassByName(each.name()))
            .filter(Objects::nonNull)
            .map(binding -> binding.declaredAnnotation(LeaderOnlyUses.LEADER_ONLY));
    return Stream.of(
            implied,
            Stream.ofNullable(of(method)),
            index.getAllKnownSubclasses(method.declaringClass().name()).stream().map(this::of))
        .flatMap(guards -> guards)
        .filter(Objects::nonNull)
        .findFirst();
  }

  private @Nullable AnnotationInstance of(ClassInfo declaring) {
    ClassInfo current = declaring;
    while (current != null) {
      AnnotationInstance own = current.declaredAnnotation(LeaderOnlyUses.LEADER_ONLY);
      AnnotationInstance guard = own == null ? ofAnnotations(current, current != declaring) : own;
      if (guard != null) {
        return guard;
      }
      current = current.superName() == null ? null : index.getClassByName(current.superName());
    }
    return null;
  }

  private @Nullable AnnotationInstance ofAnnotations(ClassInfo annotated, boolean isInherited) {
    for (AnnotationInstance each : annotated.declaredAnnotations()) {
      ClassInfo stereotype = index.getClassByName(each.name());
      if (stereotype != null
          && stereotype.hasDeclaredAnnotation(LeaderOnlyUses.LEADER_ONLY)
          && (!isInherited || stereotype.hasDeclaredAnnotation(Inherited.class))) {
        return stereotype.declaredAnnotation(LeaderOnlyUses.LEADER_ONLY);
      }
    }
    return null;
  }
}
