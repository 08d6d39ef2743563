package io.election.layers;

import static io.election.fixtures.servers.LocalHost.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Elections;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Direct calls with {@code election.campaign=on-demand}, in any framework (rules O1, O5, O6). The
 * application has the {@link #KEYS}, and one bean each of {@link JobBackend} and {@link
 * OnDemandWork}.
 */
public abstract class OnDemandContract extends LockContract {
  /** The application's configuration. */
  public static final Map<String, String> KEYS =
      Map.of("election.engine", "own-jobs", "election.campaign", "on-demand");

  @Test
  public void nameThatTheApplicationEntersIsKept() {
    Election mail = bean(Elections.class).election("mail");
    await(mail::isLeader);
    work().ofOtherName(() -> {});

    assertThat(mail.isLeader()).isTrue();
  }
}
