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
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.test.context.TestContextManager;

/**
 * The jar in {@code release/applications}, which was compiled against 2.0.0, runs on this version.
 * On an empty database, each part must print what it printed on that release.
 */
@Timeout(180)
class PinnedApplicationTest {

  private static final Path JAR = Path.of("../../release/applications/184e38417/application.jar");

  private final ClassLoader usual = Thread.currentThread().getContextClassLoader();
  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  private URLClassLoader classes;

  @BeforeEach
  void loadJar() throws IOException {
    classes = new URLClassLoader(new URL[] {JAR.toUri().toURL()}, usual);
    Thread.currentThread().setContextClassLoader(classes);
  }

  @AfterEach
  void closeJar() throws IOException {
    Thread.currentThread().setContextClassLoader(usual);
    classes.close();
  }

  /** Runs a part of its class {@code Stories}, and returns what that saw. */
  @SuppressWarnings("unchecked")
  private String run(String part) throws ReflectiveOperationException {
    Object stories = classes.loadClass("org.acme.bank.Stories").getConstructor().newInstance();
    return ((BinaryOperator<String>) stories).apply(part, url);
  }

  @Test
  void jobsAreRetriedAndNotRepeatedByASuccessor() throws Exception {
    assertThat(run("jobs"))
        .isEqualTo(
            "jobs=[bank/interest, bank/statement-acme, books/closing] interest=[FAILED, SUCCEEDED] runs=[closing/1, interest/2, statement/1]");
  }

  @Test
  void lockAdmitsOnlyItsHolder() throws Exception {
    assertThat(run("locks")).isEqualTo("[inner call, ran=false, second booking] tokens=[2]");
  }

  @Test
  void keysLoseNoUpdateOfTheirEntities() throws Exception {
    assertThat(run("keys")).isEqualTo("[BUSY, another account, a payment] balances=[166, 154]");
  }

  @Test
  void transferHoldsBothKeys() throws Exception {
    assertThat(run("several keys"))
        .isEqualTo(
            "[BUSY, BUSY, third=100, ran=false, held=[election-key/account=1, election-key/account=2]] balances=[93, 107, 100]");
  }

  @Test
  void lockReadsTheCallersEntityAgain() throws Exception {
    assertThat(run("entities")).isEqualTo("held=123 balances=[123]");
  }

  @Test
  void fenceRollsBackAfterASuccessor() throws Exception {
    assertThat(run("fence")).isEqualTo("LEASE_LOST LEASE_LOST entries=[booking, correction]");
  }

  /** The rows are from 1.1.0. A deposit fails if its token is below the last one of its account. */
  @Test
  void continuesOnTheRowsOfItsCrashedPredecessor() throws Exception {
    // The day moves back, also in the epoch milliseconds, so the rows are old on every machine.
    // The ttl shrinks to a second, since StoredKeysTest checks the wait for the stored one.
    new JdbcTemplate(new DriverManagerDataSource(url))
        .execute(
            StoredRowsTest.dump("4445392c")
                .replace("'2027-01-05 ", "'2021-01-05 ")
                .replace("\":17991702", "\":16098678")
                .replace(", 10000, ", ", 1000, "));

    assertThat(run("keys")).endsWith("balances=[333, 309]");
    assertThat(run("jobs"))
        .contains("interest=[FAILED, SUCCEEDED]")
        .endsWith("closing/1, closing/1, interest/2, statement/1]");
  }

  /** It takes the place of Spring's extension for JUnit. */
  @Test
  void itsOwnTestPassesWithTheFakes() throws Exception {
    Class<?> type = classes.loadClass("org.acme.bank.BankTest");
    List<Method> methods =
        Stream.of(type.getMethods()).filter(each -> each.isAnnotationPresent(Test.class)).toList();
    assertThat(methods).hasSize(4);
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
