package io.election.framework.calls.internal;

import java.lang.StackWalker.Option;
import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds out on whose behalf a thread works. An active request scope would be no proof of a request,
 * since timers, observers of the start and tests have one too. The stack needs no filter in any
 * server, and only a call that would be skipped pays for reading it.
 *
 * @param frames the innermost first
 */
record CallStack(List<StackFrame> frames) {

  /** The class of a lambda is hidden. */
  private static final StackWalker WALKER =
      StackWalker.getInstance(Set.of(Option.RETAIN_CLASS_REFERENCE, Option.SHOW_HIDDEN_FRAMES));

  private static final Predicate<StackFrame> REQUEST =
      inClass(
          String.join(
              "|",
              "jakarta\\.servlet\\.http\\.HttpServlet",
              // Filters and other servlets, on Tomcat and Payara, WildFly, and Jetty.
              "org\\.apache\\.catalina\\.core\\.StandardWrapperValve",
              "io\\.undertow\\.servlet\\.handlers\\.ServletInitialHandler",
              "org\\.eclipse\\.jetty\\.ee\\d+\\.servlet\\.ServletHandler",
              "org\\.springframework\\.web\\.context\\.request\\.async\\.WebAsyncManager",
              "org\\.springframework\\.web\\.reactive\\.(result|function\\.server)\\..*",
              "io\\.vertx\\.ext\\.web\\.impl\\..*"));

  private static final Predicate<StackFrame> START_UP =
      // Tomcat's manager starts an application inside a request of its own.
      inClass("org\\.apache\\.catalina\\.core\\.StandardContext")
          .or(inMethod("jakarta\\.servlet\\.(Generic|http\\.Http)Servlet", "init"))
          .or(inMethod("org\\.apache\\.catalina\\.core\\.StandardWrapper", "initServlet"))
          .or(inMethod("org\\.eclipse\\.jetty\\.ee\\d+\\.servlet\\.ServletHandler", "initialize"))
          .or(inMethod("org\\.springframework\\..*\\.AbstractApplicationContext", "refresh"))
          // These make the beans that all requests share.
          .or(inMethod("org\\.springframework\\..*\\.DefaultSingletonBeanRegistry", "getSingleton"))
          .or(inMethod("io\\.quarkus\\.arc\\..*\\.AbstractSharedContext", "createInstanceHandle"))
          .or(inMethod("org\\.jboss\\.weld\\..*\\$ApplicationScoped\\w+Strategy", "get"))
          .or(inMethod("org\\.jboss\\.as\\.ejb3\\..*\\.SingletonComponent", "getComponentInstance"))
          .or(inMethod("com\\.sun\\.ejb\\..*SingletonContainer", "instantiateSingletonInstance"));

  static CallStack ofThisThread() {
    return new CallStack(WALKER.walk(Stream::toList));
  }

  /** Takes patterns. A method's name is slow to read, so the class is compared first. */
  static Predicate<StackFrame> inMethod(String type, String method) {
    Predicate<String> isNamed = Pattern.compile(method).asMatchPredicate();
    return inClass(type).and(frame -> isNamed.test(frame.getMethodName()));
  }

  private static Predicate<StackFrame> inClass(String pattern) {
    Predicate<String> isNamed = Pattern.compile(pattern).asMatchPredicate();
    ClassValue<Boolean> matches =
        new ClassValue<>() {
          @Override
          protected Boolean computeValue(Class<?> type) {
            return isNamed.test(type.getName());
          }
        };
    return frame -> matches.get(frame.getDeclaringClass());
  }

  boolean isInRequest() {
    return frames.stream().anyMatch(REQUEST);
  }

  /**
   * Returns whether it is in code that each replica runs once. The first request or message may
   * cause that, as with a lazy bean, but loses nothing by a skip there.
   */
  boolean isInStartUp() {
    return frames.stream().anyMatch(START_UP);
  }
}
