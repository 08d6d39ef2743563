package io.election.quarkus;

import io.election.framework.calls.RunningCalls;
import jakarta.inject.Singleton;

/** The running {@code @LeaderOnly} calls of the application, as a bean. */
@Singleton
class CallThreads extends RunningCalls {}
