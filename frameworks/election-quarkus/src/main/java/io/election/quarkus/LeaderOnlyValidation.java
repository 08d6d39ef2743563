package io.election.quarkus;

import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.quarkus.internal.BuildRules;
import jakarta.enterprise.inject.build.compatible.spi.BeanInfo;
import jakarta.enterprise.inject.build.compatible.spi.BuildCompatibleExtension;
import jakarta.enterprise.inject.build.compatible.spi.Messages;
import jakarta.enterprise.inject.build.compatible.spi.Registration;
import jakarta.enterprise.lang.model.AnnotationInfo;
import jakarta.enterprise.lang.model.declarations.ClassInfo;
import jakarta.enterprise.lang.model.declarations.MethodInfo;
import jakarta.enterprise.lang.model.types.Type;
import jakarta.interceptor.Interceptor;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Warns during the build of a {@link LeaderOnly} method that returns a value, since a follower
 * could not skip it: the call throws, or its stage or {@code Uni} has the result null. The
 * extension {@code quarkus-election} checks this and more, so this class acts only without it.
 */
public class LeaderOnlyValidation implements BuildCompatibleExtension {

  private static final int SYNTHETIC = 0x1000;

  private final boolean hasExtension = BuildRules.hasExtension();

  /** Checks each bean. An interceptor carries the annotation only as its binding. */
  @Registration(types = Object.class)
  public void validate(BeanInfo bean, Messages messages) {
    if (!hasExtension
        && bean.isClassBean()
        && !bean.declaringClass().hasAnnotation(Interceptor.class)) {
      problems(bean.declaringClass()).forEach(messages::warn);
    }
  }

  private static List<String> problems(ClassInfo bean) {
    Optional<AnnotationInfo> ofTheClass = ofTheClass(bean);
    return bean.methods().stream()
        .filter(LeaderOnlyValidation::isBusinessMethod)
        .filter(method -> isSkipped(method, ofTheClass) && !canBeSkipped(method.returnType()))
        .map(method -> problem(bean, method))
        .toList();
  }

  /** A class inherits the annotation from its superclasses. */
  private static Optional<AnnotationInfo> ofTheClass(@Nullable ClassInfo bean) {
    if (bean == null) {
      return Optional.empty();
    }
    return bean.hasAnnotation(LeaderOnly.class)
        ? Optional.of(bean.annotation(LeaderOnly.class))
        : ofTheClass(bean.superClassDeclaration());
  }

  private static boolean isBusinessMethod(MethodInfo method) {
    int modifiers = method.modifiers();
    return !method.isConstructor()
        && (modifiers & SYNTHETIC) == 0
        && !Modifier.isPrivate(modifiers)
        && !method.declaringClass().name().equals(Object.class.getName());
  }

  private static boolean isSkipped(MethodInfo method, Optional<AnnotationInfo> ofTheClass) {
    Optional<AnnotationInfo> binding =
        method.hasAnnotation(LeaderOnly.class)
            ? Optional.of(method.annotation(LeaderOnly.class))
            : method.isStatic() ? Optional.empty() : ofTheClass;
    return binding
        .map(annotation -> annotation.member("onFollower").asEnumConstant())
        .filter(answer -> !answer.equals(OnFollower.THROW.name()))
        .isPresent();
  }

  private static boolean canBeSkipped(Type returned) {
    if (!returned.isParameterizedType()) {
      return returned.isVoid();
    }
    Type argument = returned.asParameterizedType().typeArguments().get(0);
    return BuildRules.GUARDED.canBeSkipped(
        returned.asParameterizedType().declaration().name(),
        argument.isClass() ? argument.asClass().declaration().name() : "");
  }

  private static String problem(ClassInfo bean, MethodInfo method) {
    return BuildRules.GUARDED.cannotBeSkipped(
        bean.name() + "." + method.name() + "()", method.returnType().toString());
  }
}
