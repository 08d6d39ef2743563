package io.election.quarkus;

import io.election.framework.calls.LeaderOnlyRules;
import io.smallrye.mutiny.Uni;
import java.util.concurrent.CompletionStage;

/** The result types that the interceptor and both checks of the build agree on. This is no API. */
public final class QuarkusRules {

  /** The rules for {@code @LeaderOnly} in Quarkus. */
  public static final LeaderOnlyRules LEADER_ONLY =
      new LeaderOnlyRules(Uni.class.getName(), CompletionStage.class.getName());

  private QuarkusRules() {}

  /** Returns whether the application that is being built has the extension. */
  public static boolean hasExtension() {
    return Thread.currentThread()
            .getContextClassLoader()
            .getResource("io/election/quarkus/runtime/ElectionRecorder.class")
        != null;
  }
}
