package io.election.cdi;

import io.election.api.internal.IsolationListener;
import io.election.api.lease.ApplicationResources;
import io.election.framework.internal.ApplicationBeans;
import io.election.framework.internal.DatabaseUrl;
import io.election.member.keys.KeySource;
import io.election.member.keys.StartRefusedException;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.annotation.Annotation;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** Finds the application's name, and the objects that a backend needs: beans first, then JNDI. */
record ServerResources(BeanManager beans, KeySource keys, IntConsumer isolation)
    implements ApplicationResources, ApplicationBeans, IsolationListener {

  private static final String DEFAULT_DATA_SOURCE = "java:comp/DefaultDataSource";

  /** Returns the name of the default election. */
  String applicationName() {
    return text("cdi.application.name")
        .or(
            () ->
                OptionalApis.lookUp("java:app/AppName", String.class)
                    .map(ServerResources::withoutVersion))
        .orElse("application");
  }

  /** {@code orders-1.1.war} and {@code orders-1.2.war} must not both lead in a rolling update. */
  static String withoutVersion(String archive) {
    return archive.replaceFirst("(?<=.)([-_]v?[0-9]|##|:).*", "");
  }

  private Optional<String> text(String key) {
    return Optional.ofNullable(keys.value(key)).map(String::strip).filter(text -> !text.isEmpty());
  }

  boolean hasDataSource() {
    return text("election.jdbc.datasource").isPresent()
        || !beans.getBeans(DataSource.class).isEmpty()
        || OptionalApis.lookUp(DEFAULT_DATA_SOURCE, DataSource.class).isPresent();
  }

  @Override
  public void sawIsolation(int level) {
    isolation.accept(level);
  }

  @Override
  public <T> Stream<T> all(Class<T> type) {
    return beans.createInstance().select(type, Any.Literal.INSTANCE).stream();
  }

  @Override
  public <T> Optional<T> find(Class<T> type, Optional<String> name) {
    Instance<T> candidates =
        beans
            .createInstance()
            .select(type, name.<Annotation>map(NamedLiteral::of).orElse(Default.Literal.INSTANCE));
    if (candidates.isAmbiguous()) {
      throw new StartRefusedException(
          "several beans are of type %s; name one with @Named, and a data source also in election.jdbc.datasource",
          type.getSimpleName());
    }
    if (candidates.isResolvable()) {
      return Optional.of(candidates.get());
    }
    if (name.isPresent()) {
      return OptionalApis.lookUp(name.get(), type);
    }
    if (type != DataSource.class) {
      return Optional.empty();
    }
    Optional<DataSource> ofServer = OptionalApis.lookUp(DEFAULT_DATA_SOURCE, DataSource.class);
    if (text("election.engine").isEmpty()) {
      ofServer.ifPresent(ServerResources::requireShared);
    }
    return ofServer.map(type::cast);
  }

  /** Each WildFly and each Payara comes with an H2 database of its own, in memory or in a file. */
  private static void requireShared(DataSource ofServer) {
    String url = DatabaseUrl.of(ofServer);
    if (url.startsWith("jdbc:h2:") && !url.matches("jdbc:h2:(tcp|ssl):.*")) {
      throw new StartRefusedException(
          "%s is the server's own H2 database, so every replica would lead; set election.jdbc.datasource to the JNDI name of a database that the replicas share, or write election.engine=jdbc to run a single replica",
          DEFAULT_DATA_SOURCE);
    }
  }
}
