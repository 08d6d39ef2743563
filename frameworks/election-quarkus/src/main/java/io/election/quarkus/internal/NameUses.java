package io.election.quarkus.internal;

import java.util.Map;

/**
 * The uses of names that the build has found. Each map has a place for each name as it is written.
 *
 * @param lasting the names whose election the application injects, observes or provides
 */
public record NameUses(
    Map<String, String> exclusive, Map<String, String> leaderOnly, Map<String, String> lasting) {}
