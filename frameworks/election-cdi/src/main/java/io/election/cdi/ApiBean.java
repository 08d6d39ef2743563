package io.election.cdi;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.PassivationCapable;
import jakarta.inject.Named;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A bean of our API with exactly one qualifier besides {@code @Any}. A configurator would add
 * {@code @Default} to a named election, and make the default election ambiguous.
 */
final class ApiBean<T> implements Bean<T>, PassivationCapable {

  private final Class<T> type;
  private final Annotation qualifier;
  private final Supplier<T> instance;

  ApiBean(Class<T> type, Annotation qualifier, Supplier<T> instance) {
    this.type = type;
    this.qualifier = qualifier;
    this.instance = instance;
  }

  @Override
  public T create(CreationalContext<T> context) {
    return instance.get();
  }

  @Override
  public void destroy(T destroyed, CreationalContext<T> context) {
    context.release();
  }

  @Override
  public Class<?> getBeanClass() {
    return ElectionExtension.class;
  }

  @Override
  public Set<InjectionPoint> getInjectionPoints() {
    return Set.of();
  }

  @Override
  public Set<Type> getTypes() {
    return Set.of(type, Object.class);
  }

  @Override
  public Set<Annotation> getQualifiers() {
    return Set.of(qualifier, Any.Literal.INSTANCE);
  }

  @Override
  public Class<? extends Annotation> getScope() {
    return ApplicationScoped.class;
  }

  /** The name of an election need not be a valid name for the expression language. */
  @Override
  public @Nullable String getName() {
    return null;
  }

  @Override
  public Set<Class<? extends Annotation>> getStereotypes() {
    return Set.of();
  }

  @Override
  public boolean isAlternative() {
    return false;
  }

  @Override
  public String getId() {
    return type.getName() + (qualifier instanceof Named named ? ":" + named.value() : "");
  }

  @Override
  public String toString() {
    return getId();
  }
}
