package io.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.test.context.TestContextManager;

/** Gives each test the classes of an application in {@code release/applications}. */
final class ReleasedJar implements BeforeEachCallback, AfterEachCallback {

  private final String commit;
  private final String packageName;
  private final ClassLoader usual = Thread.currentThread().getContextClassLoader();
  private URLClassLoader classes;

  ReleasedJar(String commit, String packageName) {
    this.commit = commit;
    this.packageName = packageName;
  }

  static String newDatabase() {
    return "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    Path jar = Path.of("../../release/applications", commit, "application.jar");
    classes = new URLClassLoader(new URL[] {jar.toUri().toURL()}, usual);
    Thread.currentThread().setContextClassLoader(classes);
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    Thread.currentThread().setContextClassLoader(usual);
    classes.close();
  }

  Class<?> load(String name) throws ClassNotFoundException {
    return classes.loadClass(packageName + "." + name);
  }

  /** Runs a part of its class {@code Stories} on an empty database, and returns what that saw. */
  @SuppressWarnings("unchecked")
  String run(String part) throws ReflectiveOperationException {
    Object stories = load("Stories").getConstructor().newInstance();
    return ((BinaryOperator<String>) stories).apply(part, newDatabase());
  }

  /** Runs a test class of the application, in place of Spring's extension for JUnit. */
  void runTest(String name, int numberOfMethods) throws Exception {
    Class<?> type = load(name);
    List<Method> methods =
        Stream.of(type.getMethods()).filter(each -> each.isAnnotationPresent(Test.class)).toList();
    assertThat(methods).hasSize(numberOfMethods);
    TestContextManager spring = new TestContextManager(type);
    spring.beforeTestClass();
    try {
      for (Method method : methods) {
        Object test = type.getConstructor().newInstance();
        spring.prepareTestInstance(test);
        method.invoke(test);
      }
    } finally {
      spring.afterTestClass();
    }
  }
}
