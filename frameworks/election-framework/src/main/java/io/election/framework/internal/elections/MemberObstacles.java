package io.election.framework.internal.elections;

import io.election.api.Registration;
import io.election.framework.admin.LeaderAdmin;
import io.election.member.runtime.HealthWatch;
import io.election.tasks.internal.GivesWay;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Lets a member give way in the default election. A node knows which peers can take over, so it
 * pauses as it does for a failing health check, and needs no offers.
 */
public final class MemberObstacles implements GivesWay, AutoCloseable {

  private final LeaderAdmin.OwnNode node;
  private final List<Obstacle> obstacles = new CopyOnWriteArrayList<>();

  // Guarded by this.
  private @Nullable HealthWatch watch;
  private boolean isClosed;

  public MemberObstacles(LeaderAdmin.OwnNode node) {
    this.node = node;
  }

  @Override
  public synchronized Registration giveWay(Obstacle obstacle) {
    obstacles.add(obstacle);
    if (watch == null && !isClosed) {
      watch =
          new HealthWatch(
              node.monitor(), node.control(), obstacles::isEmpty, "some of its work has stopped");
      watch.start();
    }
    return () -> obstacles.remove(obstacle);
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (watch != null) {
      watch.close();
    }
  }
}
