package io.election.client;

import io.election.api.internal.HostAddress.BlockingResolver;
import io.election.api.internal.OtherAddresses;
import io.election.api.internal.OtherAddresses.NotServed;
import io.election.client.NodeHttp.Answer;
import io.election.client.internal.http.NodeJson;
import io.election.client.internal.http.StandIn;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Sends a request to whichever address of a host name serves it (rule K22). Safe for use by any
 * thread.
 */
final class AnyAddress implements Route {

  private final URI url;
  private final OtherAddresses addresses;

  /** The one that has served last. The JDK keeps a TLS connection only for the same instance. */
  private volatile @Nullable StandIn kept;

  AnyAddress(URI url, BlockingResolver resolver) {
    this.url = url;
    this.addresses = new OtherAddresses(url.getHost(), resolver);
  }

  @Override
  public @Nullable StandIn inUse() {
    InetAddress address = addresses.inUse();
    return address == null ? null : standIn(address);
  }

  @Override
  public Answer send(Duration connectTimeout, Request request) throws IOException {
    return addresses.call(
        connectTimeout,
        (address, timeout) -> {
          if (address == null) {
            return request.send(null, timeout);
          }
          StandIn standIn = standIn(address);
          Answer answer = request.send(standIn, timeout);
          refuseStranger(answer);
          kept = standIn;
          return answer;
        });
  }

  /** A refused login would end a command for good, while the right node only restarts. */
  private void refuseStranger(Answer answer) throws NotServed {
    if (answer.httpStatus() / 100 == 4) {
      HttpRefusal refusal =
          new HttpRefusal(url, "", answer.httpStatus(), NodeJson.object(answer.body()));
      if (refusal.isOfLogin()
          ? refusal.problem().get("name").isNull()
          : !refusal.hasWords() && !refusal.isOfFollower()) {
        throw new NotServed(
            new NodeException(url, NodeException.Problem.NO_ANSWER, refusal.words(), refusal));
      }
    }
  }

  private StandIn standIn(InetAddress address) {
    StandIn last = kept;
    return last != null && last.address().equals(address)
        ? last
        : new StandIn(url.getHost(), address);
  }
}
