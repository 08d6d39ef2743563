package io.election.quarkus.runtime;

import java.util.Map;

/**
 * The waits that the annotations of an application state, as its build has found them.
 *
 * @param byPlace each {@code waitAtMost} as it is written, by its method or class
 */
public record CallWaits(Map<String, String> byPlace) {}
