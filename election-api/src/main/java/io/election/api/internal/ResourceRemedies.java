package io.election.api.internal;

import io.election.api.lease.ApplicationResources;
import java.util.Optional;

/** The resources of an application implement this if its framework makes them from keys. */
public interface ResourceRemedies {

  /** Returns how the user adds a missing resource, such as "set quarkus.datasource.jdbc.url". */
  Optional<String> remedy(Class<?> type, Optional<String> name);

  /** Returns nothing if these resources know no remedy. */
  static Optional<String> of(ApplicationResources resources, Class<?> type, Optional<String> name) {
    return resources instanceof ResourceRemedies known
        ? known.remedy(type, name)
        : Optional.empty();
  }
}
