package io.election.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.ScriptedNodes;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A program learns that the cluster refuses it, and can tell that from a node that is down. */
@Timeout(60)
class RefusalTest {

  private final BlockingQueue<String> refusals = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> troubles = new LinkedBlockingQueue<>();

  private ElectionClient open(String urls) {
    return ElectionClient.connect(urls)
        .access(NodeAccess.ANONYMOUS.withPassword("ada", "wrong"))
        .onRefusal(refusals::add)
        .onTrouble(troubles::add)
        .open();
  }

  @Test
  void wrongPasswordIsARefusalAndTrouble() throws Exception {
    try (ScriptedNode node = new ScriptedNode().knowsOnly("Basic other");
        ElectionClient client = open(node.url())) {
      client.election("billing");

      assertThat(refusals.take()).isEqualTo(node.url() + ": log in here");
      assertThat(troubles.take()).startsWith(node.url() + ": log in here");
    }
  }

  @Test
  void nodeThatIsDownIsOnlyTrouble() throws Exception {
    try (ElectionClient client = open(ScriptedNodes.nobody())) {
      client.election("billing");

      assertThat(troubles.take()).contains("connection refused");
      assertThat(refusals).isEmpty();
    }
  }
}
