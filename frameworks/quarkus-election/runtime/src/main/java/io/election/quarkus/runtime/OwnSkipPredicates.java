package io.election.quarkus.runtime;

import java.util.List;
import java.util.Map;

/**
 * The {@code skipExecutionIf} that the application wrote, where the build put {@link NotLeader}.
 *
 * @param byMethod for each scheduled method that is {@code @LeaderOnly}, by {@code class#method},
 *     one class name for each of its schedules; empty text where the application named none
 */
public record OwnSkipPredicates(Map<String, List<String>> byMethod) {}
