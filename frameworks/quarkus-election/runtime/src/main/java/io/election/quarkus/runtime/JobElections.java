package io.election.quarkus.runtime;

import java.util.Set;

/**
 * The elections that nothing but scheduled methods use, as written; the default one has an empty
 * name.
 */
public record JobElections(Set<String> names) {}
