package io.election.layers;

import static io.election.fixtures.servers.LocalHost.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * A method rests while the application has left its election, and runs when the name is entered
 * again. This class is the bean. A test starts an application with it on a real election.
 */
@Singleton
public class ReentryContract {

  /** The name of the election. */
  public static final String NAME = "billing";

  @LeaderOnly(value = NAME, onFollower = OnFollower.SKIP)
  public void work(List<String> log) {
    log.add("work");
  }

  /** Leaves the name, and enters it again. */
  public static void check(ReentryContract bean, Elections elections) throws InterruptedException {
    BlockingQueue<String> tasks = new LinkedBlockingQueue<>();
    elections.election(NAME).runAsLeader(leadership -> tasks.add("first"));
    assertThat(tasks.take()).isEqualTo("first");
    assertThat(runs(bean)).isTrue();

    elections.leave(NAME);
    assertThat(runs(bean)).isFalse();

    Election again = elections.election(NAME);
    await(again::isLeader);
    assertThat(runs(bean)).as("the method runs after the name is entered again").isTrue();
    again.runAsLeader(leadership -> tasks.add("second"));
    assertThat(tasks.take()).as("the first task has ended for good").isEqualTo("second");
  }

  private static boolean runs(ReentryContract bean) {
    List<String> log = new ArrayList<>();
    bean.work(log);
    return !log.isEmpty();
  }
}
