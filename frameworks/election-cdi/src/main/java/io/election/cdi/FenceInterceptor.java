package io.election.cdi;

import io.election.framework.fence.FencedScope;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import java.io.Serializable;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.Nullable;

/**
 * Reports each transaction that the container begins, since JTA has no portable event for that. It
 * stands inside {@code @Transactional} and each session bean, and is enabled only in an application
 * with a fenced method.
 */
abstract class FenceInterceptor implements Serializable {

  private static final long serialVersionUID = 1;

  @AroundInvoke
  @Nullable Object enlist(InvocationContext context) throws Exception {
    FencedScope.enlistTransaction();
    return context.proceed();
  }

  @Interceptor
  @Transactional(Transactional.TxType.REQUIRED)
  static class OfRequired extends FenceInterceptor {
    private static final long serialVersionUID = 1;
  }

  @Interceptor
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  static class OfRequiresNew extends FenceInterceptor {
    private static final long serialVersionUID = 1;
  }

  @Interceptor
  @SessionBeanBinding
  static class OfSessionBean extends FenceInterceptor {
    private static final long serialVersionUID = 1;
  }

  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE)
  @interface SessionBeanBinding {}
}
