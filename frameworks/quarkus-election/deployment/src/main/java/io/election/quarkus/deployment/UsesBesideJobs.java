package io.election.quarkus.deployment;

import io.election.api.Fenced;
import io.election.framework.internal.elections.Candidacy;
import io.quarkus.arc.deployment.BeanDiscoveryFinishedBuildItem;
import io.quarkus.arc.processor.DotNames;
import io.quarkus.arc.processor.InjectionPointInfo;
import io.quarkus.arc.processor.ObserverInfo;
import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;

/** Finds the elections that a replica uses even if its scheduler is off. */
record UsesBesideJobs(BeanDiscoveryFinishedBuildItem beans, IndexView index) {

  private static final String NOT_LEADER = "io.election.quarkus.runtime.NotLeader";

  /** Returns those of these names, and the empty one, that have no such use. */
  Set<String> missingAmong(Set<String> names) {
    Set<String> unused = new TreeSet<>(names);
    unused.add("");
    for (InjectionPointInfo point : beans.getInjectionPoints()) {
      if (Candidacy.isUsedBy(point.getRequiredType().name().toString())
          && !point.isSynthetic()
          && !isOurs(point.getTargetInfo())) {
        unused.remove(NamedElectionUses.nameAmong(point.getRequiredQualifiers()));
      }
    }
    for (ObserverInfo observer : beans.getObservers()) {
      DotName type = observer.getObservedType().name();
      boolean hearsAll =
          type.equals(DotName.OBJECT_NAME)
              && observer.getQualifiers().stream()
                  .map(AnnotationInstance::name)
                  .allMatch(Set.of(DotNames.ANY, DotNames.NAMED)::contains);
      if ((Candidacy.isUsedBy(type.toString()) || hearsAll)
          && !isOurs(observer.getBeanClass().toString())) {
        unused.remove(NamedElectionUses.nameAmong(observer.getQualifiers()));
      }
    }
    for (AnnotationInstance use : index.getAnnotations(LeaderOnlyUses.LEADER_ONLY)) {
      if (use.target() instanceof MethodInfo method
          ? isCalled(method)
          : isCalled(use.target().asClass())) {
        unused.remove(NamedElectionUses.nameIn(use));
      }
    }
    // A job that names NotLeader itself would enter only at its first firing.
    if (Stream.of(ElectionProcessor.SCHEDULED, ElectionProcessor.SCHEDULES)
            .flatMap(kind -> index.getAnnotations(kind).stream())
            .anyMatch(schedule -> schedule.toString().contains(NOT_LEADER))
        || index.getKnownUsers(NOT_LEADER).stream()
            .anyMatch(user -> !isOurs(user.name().toString()))) {
      unused.remove("");
    }
    return unused;
  }

  /** Health, metrics and the endpoints inject the election in every application. */
  private static boolean isOurs(String place) {
    return place.matches(
        "(.* )?io\\.(quarkus\\.arc|election\\.(http|transport|quarkus(?!\\.deployment)))\\..*");
  }

  private boolean isCalled(ClassInfo type) {
    return !isOurs(type.name().toString())
        && (type.isAnnotation()
            || !DotName.OBJECT_NAME.equals(type.superName())
            || !index.getAllKnownSubclasses(type.name()).isEmpty()
            || type.methods().stream()
                .filter(
                    method -> !method.name().startsWith("<") && !Modifier.isPrivate(method.flags()))
                .anyMatch(this::isCalled));
  }

  /** A build profile may have left the bean out. A fenced method usually serves a job. */
  private boolean isCalled(MethodInfo method) {
    DotName owner = method.declaringClass().name();
    return new CarriedAnnotations(index).on(method, Fenced.class) == null
        && !method.hasAnnotation(ElectionProcessor.SCHEDULED)
        && !method.hasAnnotation(ElectionProcessor.SCHEDULES)
        && (Modifier.isStatic(method.flags())
            || beans.getBeans().stream()
                .anyMatch(bean -> bean.hasType(owner) || owner.equals(bean.getBeanClass())));
  }
}
