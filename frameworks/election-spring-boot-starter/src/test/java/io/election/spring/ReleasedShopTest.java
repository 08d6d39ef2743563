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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.test.context.TestContextManager;

/**
 * The classes of the application that was compiled against df2e8806 run on this version. Each part
 * reports what it saw; {@code release/applications} has the sources.
 */
@Timeout(180)
class ReleasedShopTest {

  private static final Path JAR = Path.of("../../release/applications/df2e8806/application.jar");

  private final ClassLoader usual = Thread.currentThread().getContextClassLoader();
  private URLClassLoader application;

  @BeforeEach
  void openJar() throws IOException {
    application = new URLClassLoader(new URL[] {JAR.toUri().toURL()}, usual);
    Thread.currentThread().setContextClassLoader(application);
  }

  @AfterEach
  void closeJar() throws IOException {
    Thread.currentThread().setContextClassLoader(usual);
    application.close();
  }

  private Object create(String name) throws ReflectiveOperationException {
    return application.loadClass("org.acme.refunds." + name).getConstructor().newInstance();
  }

  @SuppressWarnings("unchecked")
  private String run(String part) throws ReflectiveOperationException {
    String database = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    return ((BinaryOperator<String>) create("Stories")).apply(part, database);
  }

  @Test
  void directCallsRunWithTheirInnerCalls() throws Exception {
    assertThat(run("calls")).isEqualTo("inner=true failure=no money rises=true future=true");
  }

  @Test
  void busyNameRefusesEachEntranceOfARival() throws Exception {
    assertThat(run("rivals")).isEqualTo("ran=[] thrown=true plain=false later=true");
  }

  @Test
  void jobInCodeRunsWithItsInnerCall() throws Exception {
    assertThat(run("jobs"))
        .isEqualTo(
            "job=refunds/report-acme attempt=1 mayWork=true inner=true ids=[report-acme] cancelled=true");
  }

  /** Takes the part of Spring's extension for JUnit. */
  @Test
  void itsOwnTestPassesWithTheKit() throws Exception {
    Class<?> type = create("RefundsTest").getClass();
    List<Method> methods =
        Stream.of(type.getMethods()).filter(each -> each.isAnnotationPresent(Test.class)).toList();
    assertThat(methods).hasSize(3);
    TestContextManager spring = new TestContextManager(type);
    spring.beforeTestClass();
    try {
      for (Method method : methods) {
        Object test = create("RefundsTest");
        spring.prepareTestInstance(test);
        method.invoke(test);
      }
    } finally {
      spring.afterTestClass();
    }
  }
}
