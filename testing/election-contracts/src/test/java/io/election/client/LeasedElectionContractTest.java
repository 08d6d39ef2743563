package io.election.client;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Leader;
import io.election.api.internal.Draining;
import io.election.api.named.Client;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.client.internal.elections.LeasedElection;
import io.election.client.internal.elections.SessionKeeper;
import io.election.contracts.ElectionContract;
import io.election.engine.loop.Container;
import io.election.fixtures.nodes.ScriptedLeader;
import java.util.Optional;

/** An election that a cluster decides for a client keeps what a node's election promises. */
class LeasedElectionContractTest extends ElectionContract {

  @Override
  protected Subject start() {
    ScriptedLeader leader = new ScriptedLeader(true);
    ElectionClient client =
        new ElectionClient(
            new Client("c", ""),
            ScriptedLeader.LEASE_MILLIS,
            Draining.DEFAULT_TIMEOUT,
            System::nanoTime,
            new SessionKeeper.Line() {
              @Override
              public NamedResponse ask(NamedRequest request) {
                return leader.ask(request);
              }

              @Override
              public Optional<Leader> leaderOf(String name) {
                return leader.leaderOf(name);
              }
            },
            Container.NONE,
            cause -> {},
            reason -> {});
    LeasedElection election = (LeasedElection) client.election("billing");
    return new Subject() {

      @Override
      public Election election() {
        return election;
      }

      @Override
      public ElectionMonitor monitor() {
        return new ClientMonitor(election);
      }

      @Override
      public void win() {
        int told = election.history().size();
        leader.grants("billing");
        awaitHistory(told + 2);
      }

      @Override
      public void lose() {
        int told = election.history().size();
        leader.takes("billing");
        awaitHistory(told + 2);
      }

      private void awaitHistory(int length) {
        while (election.history().size() < length) {
          Thread.onSpinWait();
        }
      }

      @Override
      public void stop() {
        client.close();
      }
    };
  }
}
