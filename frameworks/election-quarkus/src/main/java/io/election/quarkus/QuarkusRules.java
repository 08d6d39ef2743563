package io.election.quarkus;

import io.election.framework.calls.LeaderOnlyRules;
import io.election.quarkus.internal.BuildRules;

/** The result types that the interceptor and both checks of the build agree on. This is no API. */
public final class QuarkusRules {

  /** The rules for {@code @LeaderOnly} in Quarkus. */
  public static final LeaderOnlyRules LEADER_ONLY = BuildRules.GUARDED;

  private QuarkusRules() {}
}
