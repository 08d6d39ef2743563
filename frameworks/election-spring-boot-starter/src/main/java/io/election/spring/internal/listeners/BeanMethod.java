package io.election.spring.internal.listeners;

import io.election.framework.calls.internal.GuardDeclaration;
import java.lang.reflect.Method;

/** A method of a bean's class, guarded or not. */
record BeanMethod(Class<?> bean, Method method) {

  static BeanMethod of(GuardDeclaration use) {
    return new BeanMethod(use.bean(), use.method());
  }
}
