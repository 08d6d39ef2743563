package io.election.layers;

import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import jakarta.inject.Singleton;
import java.util.List;

/** A bean of {@link FrameworkContract} whose class is annotated. */
@Singleton
@LeaderOnly(onFollower = OnFollower.SKIP)
public class WholeClassWork {

  public void covered(List<String> log) {
    log.add("covered");
  }

  @LeaderOnly(onFollower = OnFollower.THROW)
  public int own() {
    return 1;
  }
}
