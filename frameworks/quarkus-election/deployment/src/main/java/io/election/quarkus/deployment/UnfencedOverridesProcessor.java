package io.election.quarkus.deployment;

import io.election.api.Fenced;
import io.election.quarkus.runtime.ElectionRecorder;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem;
import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.Consume;
import io.quarkus.deployment.annotations.ExecutionTime;
import io.quarkus.deployment.annotations.Record;
import io.quarkus.deployment.builditem.ApplicationStartBuildItem;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;
import org.jboss.jandex.Type;

/**
 * Warns of a bean's method that overrides a {@link Fenced} one without the annotation. Only Quarkus
 * needs this: in Spring the method inherits it, and in Jakarta EE it fails the start.
 */
class UnfencedOverridesProcessor {

  @BuildStep
  @Record(ExecutionTime.RUNTIME_INIT)
  @Consume(ApplicationStartBuildItem.class)
  void warn(
      ValidationPhaseBuildItem validation,
      CombinedIndexBuildItem combined,
      ElectionRecorder recorder) {
    IndexView index = combined.getIndex();
    List<DotName> beans =
        validation.getContext().beans().classBeans().stream().map(BeanInfo::getBeanClass).toList();
    Set<String> overrides = new TreeSet<>();
    for (AnnotationInstance use : index.getAnnotations(Fenced.class)) {
      MethodInfo fenced = use.target().asMethod();
      index.getAllKnownSubclasses(fenced.declaringClass().name()).stream()
          .filter(type -> beans.contains(type.name()))
          .flatMap(bean -> implementation(fenced, bean, index).stream())
          .filter(
              method ->
                  !Modifier.isStatic(method.flags()) && !method.hasDeclaredAnnotation(Fenced.class))
          .forEach(method -> overrides.add(method.declaringClass().name() + "." + method.name()));
    }
    for (String method : overrides) {
      recorder.warn(
          method
              + "() overrides a @Fenced method, but is not fenced itself; repeat @LeaderOnly and @Fenced on it");
    }
  }

  /** For a generic method it finds the bridge, which has the annotations of the override. */
  private static Optional<MethodInfo> implementation(
      MethodInfo fenced, ClassInfo type, IndexView index) {
    return type.methods().stream()
        .filter(
            method ->
                method.name().equals(fenced.name()) && erasure(method).equals(erasure(fenced)))
        .findFirst()
        .or(
            () ->
                Optional.ofNullable(type.superName())
                    .map(index::getClassByName)
                    .flatMap(parent -> implementation(fenced, parent, index)));
  }

  private static List<DotName> erasure(MethodInfo method) {
    return method.parameterTypes().stream().map(Type::name).toList();
  }
}
