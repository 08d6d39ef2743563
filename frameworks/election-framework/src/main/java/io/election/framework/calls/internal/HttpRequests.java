package io.election.framework.calls.internal;

import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Finds out whether a web server is dispatching a request on this thread. An active request scope
 * would be no proof, since timers, observers of the start and tests have one too. The stack needs
 * no filter in any server, and only a call that would be skipped pays for reading it.
 */
final class HttpRequests {

  private static final Predicate<String> DISPATCHER =
      Pattern.compile(
              String.join(
                  "|",
                  "jakarta\\.servlet\\.http\\.HttpServlet",
                  // Filters and other servlets, on Tomcat and Payara, WildFly, and Jetty.
                  "org\\.apache\\.catalina\\.core\\.StandardWrapperValve",
                  "io\\.undertow\\.servlet\\.handlers\\.ServletInitialHandler",
                  "org\\.eclipse\\.jetty\\.ee\\d+\\.servlet\\.ServletHandler",
                  "org\\.springframework\\.web\\.context\\.request\\.async\\.WebAsyncManager",
                  "org\\.springframework\\.web\\.reactive\\.(result|function\\.server)\\..*",
                  "io\\.vertx\\.ext\\.web\\.impl\\..*"))
          .asMatchPredicate();

  /** Tomcat's manager starts an application inside a request of its own. */
  private static final String DEPLOYMENT = "org.apache.catalina.core.StandardContext";

  private HttpRequests() {}

  static boolean isOnThisThread() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .map(StackWalker.StackFrame::getClassName)
                    .takeWhile(name -> !name.equals(DEPLOYMENT))
                    .anyMatch(DISPATCHER));
  }
}
