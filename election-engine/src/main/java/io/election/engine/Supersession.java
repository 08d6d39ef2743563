package io.election.engine;

import io.election.api.Configuration;

/**
 * A cluster has met another with the same id, which goes on in its place (rule B2).
 *
 * @param birth that of the cluster that has stopped
 * @param winner the list of the cluster that goes on
 */
public record Supersession(long birth, Configuration winner) {}
