package io.election.api.lease;

import java.util.Optional;

/** Finds the objects of an application that a backend builds on, such as its data source. */
public interface ApplicationResources {

  /** An application that offers nothing. */
  ApplicationResources NONE =
      new ApplicationResources() {
        @Override
        public <T> Optional<T> find(Class<T> type, Optional<String> name) {
          return Optional.empty();
        }
      };

  /**
   * Returns the object of this type, or nothing if the application has none.
   *
   * @param name as the framework names such objects; empty for the default one
   */
  <T> Optional<T> find(Class<T> type, Optional<String> name);
}
