package org.acme;

import static io.election.fixtures.servers.LocalHost.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.Leadership;
import io.election.api.NotLeaderException;
import io.election.fixtures.LogLines;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.management.AttributeChangeNotification;
import javax.management.JMException;
import javax.management.NotificationBroadcasterSupport;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application beside a stand-in for the management bean that reports WildFly's state. */
@Timeout(180)
class SuspensionTest {

  private static final String NAME = "jboss.root:type=state";

  @RegisterExtension final Deployments deployments = new Deployments();

  private final Server server = new Server();

  public interface ServerMBean {
    String getRunningState();
  }

  public static final class Server extends NotificationBroadcasterSupport implements ServerMBean {
    private volatile String state = "normal";

    @Override
    public String getRunningState() {
      return state;
    }

    void become(String next) {
      String before = state;
      state = next;
      sendNotification(
          new AttributeChangeNotification(this, 0, 0, "", "RunningState", "", before, next));
    }
  }

  @BeforeEach
  void register() throws JMException {
    ManagementFactory.getPlatformMBeanServer().registerMBean(server, new ObjectName(NAME));
  }

  @AfterEach
  void unregister() throws JMException {
    ManagementFactory.getPlatformMBeanServer().unregisterMBean(new ObjectName(NAME));
  }

  private Election deploy() {
    return deployments
        .start(List.of(ReplicasTest.Database.class), "election.engine=jdbc")
        .select(Election.class)
        .get();
  }

  @Test
  void suspendedServerLeavesAndItsWaitsLastUntilItResumes() {
    Election election = deploy();
    await(election::isLeader);

    server.become("suspending");
    assertThat(election.isLeader()).isFalse();
    CompletableFuture<Leadership> wait = election.whenLeader().toCompletableFuture();
    server.become("suspended");
    assertThat(wait).isNotDone();

    server.become("normal");
    assertThat(wait.join().term()).isPositive();
  }

  @Test
  void locksLastWhileTheServerWaitsForItsRequests() {
    Elections elections =
        deployments
            .start(
                List.of(ReplicasTest.Database.class),
                "election.engine=jdbc",
                "election.drain-timeout=3m")
            .select(Elections.class)
            .get();

    server.become("suspending");
    assertThat(elections.callExclusively("stock", () -> "sold")).isEqualTo("sold");
    server.become("suspended");
    assertThatThrownBy(() -> elections.callExclusively("stock", () -> "sold"))
        .isInstanceOf(NotLeaderException.class);

    server.become("normal");
    server.become("suspending");
    server.become("normal");
    assertThat(elections.callExclusively("stock", () -> "sold")).isEqualTo("sold");
  }

  @Test
  void serverThatIsReloadedSuspendedLeavesAndAnUndeploymentEndsItsWaits() {
    server.become("starting");
    Election election = deploy();
    await(election::isLeader);

    server.become("suspended");
    await(() -> !election.isLeader());
    CompletableFuture<Leadership> wait = election.whenLeader().toCompletableFuture();

    deployments.stopAll();
    await(wait::isCancelled);
  }

  @ParameterizedTest
  @ValueSource(strings = {"starting", "suspended"})
  void deploymentOnASuspendedServerCampaignsOnlyAfterItResumes(String state) {
    String command = System.getProperty("sun.java.command", "");
    System.setProperty("sun.java.command", "jboss-modules.jar --start-mode=suspend");
    try (LogLines log = LogLines.open()) {
      server.become(state);
      Election election = deploy();
      CompletableFuture<Leadership> wait = election.whenLeader().toCompletableFuture();
      server.become("suspended");
      assertThat(log.told()).noneMatch(line -> line.contains("keeps its leases"));

      server.become("normal");
      assertThat(wait.join().term()).isPositive();
      assertThat(log.told()).anyMatch(line -> line.contains("keeps its leases"));
    } finally {
      System.setProperty("sun.java.command", command);
    }
  }

  @Test
  void wildFlyWithoutTheBeanGetsWarning() throws JMException {
    unregister();
    try (LogLines log = LogLines.open()) {
      deploy();
      deployments.stopAll();
      assertThat(log.told()).as("on another server").noneMatch(line -> line.contains(NAME));

      System.setProperty("jboss.server.base.dir", "standalone");
      await(deploy()::isLeader);
      assertThat(log.told().toString()).containsOnlyOnce("a suspended server stays");
    } finally {
      System.clearProperty("jboss.server.base.dir");
      deployments.stopAll();
      register();
    }
  }
}
