package io.election.kubernetes;

import io.election.client.LeasedElections;
import io.election.contracts.lease.GoodGuestContract;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.net.URI;

/** The whole client on a server that keeps Lease objects. */
class KubernetesGuestTest extends GoodGuestContract {

  private ApiServer server;

  @Override
  protected int startServer() {
    server = closedLater(new ApiServer());
    return URI.create(server.access().getMasterUrl()).getPort();
  }

  @Override
  protected LeasedElections.Builder client(int port) {
    return KubernetesElections.connect(
        new ConfigBuilder(server.access()).withMasterUrl("http://127.0.0.1:" + port).build());
  }

  @Override
  protected void refuseOneName() {
    server.message = "admission webhook denied the request";
    server.deniedLease = REFUSED;
  }
}
