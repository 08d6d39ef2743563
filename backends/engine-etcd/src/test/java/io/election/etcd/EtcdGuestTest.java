package io.election.etcd;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.client.LeasedElections;
import io.election.contracts.lease.GoodGuestContract;
import io.election.fixtures.servers.EtcdServers;
import java.io.IOException;

/** The whole client on a real etcd, where that is installed. */
class EtcdGuestTest extends GoodGuestContract {

  private EtcdServers servers;
  private boolean needsLogin;

  @Override
  protected int startServer() throws IOException {
    assumeTrue(EtcdServers.areInstalled(), "etcd is not installed here");
    servers = closedLater(EtcdLogin.usualServer());
    return servers.ports().get(0);
  }

  @Override
  protected LeasedElections.Builder client(int port) {
    EtcdCluster cluster = EtcdLogin.usualClient("http://127.0.0.1:" + port);
    return EtcdElections.on(needsLogin ? cluster.withPassword("election", "secret") : cluster);
  }

  @Override
  protected void refuseOneName() {
    EtcdLogin.require(servers, "election");
    needsLogin = true;
  }
}
