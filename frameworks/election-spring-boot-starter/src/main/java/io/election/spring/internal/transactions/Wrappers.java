package io.election.spring.internal.transactions;

import java.sql.SQLException;
import java.sql.Wrapper;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds Spring's own proxies among the wrappers of a data source or a connection. It asks by JDBC's
 * {@code unwrap}, so it need not know the wrappers in between, such as those that log or trace.
 */
final class Wrappers {

  /** A wrong {@code unwrap} may lead in a circle. */
  private static final int MOST = 16;

  private Wrappers() {}

  /** Returns the outermost object of a type, which may be the wrapper itself. */
  static <T> Optional<T> find(@Nullable Wrapper wrapper, Class<T> type) {
    if (type.isInstance(wrapper)) {
      return Optional.of(type.cast(wrapper));
    }
    try {
      return wrapper != null && wrapper.isWrapperFor(type)
          ? Optional.ofNullable(wrapper.unwrap(type))
          : Optional.empty();
    } catch (SQLException | RuntimeException hidden) {
      // A routing data source may have no target for this thread.
      return Optional.empty();
    }
  }

  /** Returns each proxy of a type, from the outermost one. It asks for a target only on demand. */
  static <T> Stream<T> all(Wrapper wrapper, Class<T> type, Function<T, @Nullable Wrapper> target) {
    return Stream.iterate(
            find(wrapper, type),
            Optional::isPresent,
            outer -> find(target.apply(outer.orElseThrow()), type))
        .limit(MOST)
        .map(Optional::orElseThrow);
  }
}
