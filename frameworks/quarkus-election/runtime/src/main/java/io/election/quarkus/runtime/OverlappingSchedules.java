package io.election.quarkus.runtime;

import java.util.Set;

/** The schedules that state {@code PROCEED}. Only the build can tell that from the default. */
public record OverlappingSchedules(Set<String> writtenIdentities) {}
