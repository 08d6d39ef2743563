package io.election.api.internal;

import java.util.Optional;

/** The names that the application around a node lets no client lead. */
public interface ReservedNames {

  /** Returns why no client may lead this name, or nothing if one may. Never blocks. */
  Optional<String> refusal(String name);
}
