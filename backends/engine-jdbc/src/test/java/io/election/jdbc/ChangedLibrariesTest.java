package io.election.jdbc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A pool or driver whose internals have changed still works, and causes one warning. */
class ChangedLibrariesTest extends DatabaseTestBase {

  private final String url = "jdbc:h2:mem:" + Servers.newName();

  @Test
  void changedPoolIsReportedOnce() throws Exception {
    Object pool = create("com.zaxxer.", "newConnection", "com.zaxxer.hikari.HikariDataSource");
    closedLater((AutoCloseable) pool);
    Reflection.call(pool, "setJdbcUrl", url);

    assertLeads(table((DataSource) pool, PATIENT));
    assertThat(KnownPool.behind((DataSource) pool)).isEmpty();

    assertThat(warnings())
        .singleElement()
        .asString()
        .contains("HikariDataSource", "newConnection", "no spare connection");
  }

  @Test
  void olderHikariOpensASpareConnection() throws Exception {
    HikariDataSource source = closedLater(new OlderHikari());

    HeldConnection spare = KnownPool.behind(source).orElseThrow().open();

    assertThat(spare.physical().isValid(0)).isTrue();
    spare.close();
    assertThat(warnings()).isEmpty();
  }

  @Test
  void changedDriverIsReported() throws Exception {
    Driver driver = (Driver) create("org.h2.", "isRemote", "org.h2.Driver");
    Connection connection = closedLater(driver.connect(url, new Properties()));

    DriverInternals.closeSocketsOfH2(connection);

    assertThat(warnings()).singleElement().asString().contains("H2", "may never end");
  }

  @ParameterizedTest
  @EnumSource
  void knownPoolIsNotReportedInAnyState(Pool kind) throws Exception {
    Pool.Opened pool = kind.open(url, 1, true);
    KnownPool.behind(pool.source());
    HeldConnection.of(pool.source().getConnection()).discard();
    KnownPool running = KnownPool.behind(pool.source()).orElseThrow();
    running.open().close();
    running.replaceConnections();
    pool.closing().run();

    assertThat(KnownPool.behind(pool.source())).isEmpty();
    assertThat(warnings()).isEmpty();
  }

  private List<String> warnings() {
    return logged().stream().filter(line -> line.matches("WARNING .*internals.*")).toList();
  }

  private static Object create(String prefix, String member, String type) throws Exception {
    return new Renaming(prefix, member).loadClass(type).getConstructor().newInstance();
  }

  /** Has the internals of HikariCP before 6.2. */
  private final class OlderHikari extends HikariDataSource {
    @SuppressWarnings("unused") // Reflection reads it.
    private final Object pool =
        new Object() {
          @SuppressWarnings("UnusedVariable")
          private final int poolState = 0;

          private Connection newConnection() throws SQLException {
            return DriverManager.getConnection(url);
          }
        };
  }

  /** Loads some classes anew, with a name in their class files spelled in capitals. */
  private static final class Renaming extends ClassLoader {
    private final String prefix;
    private final String member;

    Renaming(String prefix, String member) {
      super(Renaming.class.getClassLoader());
      this.prefix = prefix;
      this.member = member;
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolves)
        throws ClassNotFoundException {
      if (!name.startsWith(prefix) || findLoadedClass(name) != null) {
        return super.loadClass(name, resolves);
      }
      try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
        if (file == null) {
          throw new ClassNotFoundException(name);
        }
        byte[] bytes =
            new String(file.readAllBytes(), ISO_8859_1)
                .replace(member, member.toUpperCase(Locale.ROOT))
                .getBytes(ISO_8859_1);
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException unreadable) {
        throw new ClassNotFoundException(name, unreadable);
      }
    }
  }
}
