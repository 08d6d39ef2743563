package io.election.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.internal.OtherAddresses.NotServed;
import io.election.client.NodeHttp.Answer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** K22: a host name has three addresses, and each behaves as a test says. */
class AnyAddressTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final URI URL = URI.create("http://nodes.invalid:7101");
  private static final Route.Request WORKS = answers(200, "{}");
  private static final Route.Request REFUSES = unreachable(new ConnectException());
  private static final Route.Request DROPS =
      unreachable(new SocketTimeoutException("Connect timed out"));
  private static final Route.Request WANTS_LOGIN = answers(401, "{\"detail\":\"log in\"}");

  private final List<Integer> asked = new ArrayList<>();
  private int addresses = 3;
  private final Route route =
      new AnyAddress(
          URL,
          host -> {
            InetAddress[] all = new InetAddress[addresses];
            for (int index = 0; index < all.length; index++) {
              all[index] = InetAddress.getByAddress(new byte[] {127, 0, 1, (byte) index});
            }
            return all;
          });

  @Test
  void theNameIsTriedFirstEachTimeWhileItRefusesAtOnce() throws IOException {
    send(REFUSES, WORKS);
    send(WORKS);

    assertThat(asked).containsExactly(0, 1, 0);
  }

  @Test
  void aSilentAddressIsSkippedUntilTheNameLosesTheOneInUse() throws IOException {
    send(DROPS, REFUSES, WORKS);
    send(DROPS, REFUSES, WORKS);
    addresses = 2;
    send(WORKS);

    assertThat(asked).containsExactly(0, 1, 2, 2, 0);
  }

  @Test
  void aRequestThatMayHaveArrivedGoesNowhereElse() {
    IOException broken = new ConnectException("after the request was sent");

    assertThatThrownBy(() -> send(fails(broken), WORKS)).isSameAs(broken);
    assertThatThrownBy(() -> send(REFUSES, fails(broken), WORKS)).isSameAs(broken);
  }

  @Test
  void anErrorAtAnotherAddressDoesNotEndTheSearch() throws IOException {
    assertThat(send(REFUSES, WANTS_LOGIN, WORKS).isDone()).isTrue();
    assertThat(send(REFUSES, answers(404, ""), WORKS).isDone()).isTrue();

    NodeClient client =
        new NodeClient(
            URL,
            NodeAccess.ANONYMOUS,
            TIMEOUT,
            false,
            (timeout, request) -> send(REFUSES, WANTS_LOGIN, REFUSES));
    assertThatThrownBy(client::status)
        .hasMessageEndingWith("connection refused; at another of its addresses: log in")
        .isInstanceOfSatisfying(
            NodeException.class,
            failure -> assertThat(failure.problem()).isEqualTo(NodeException.Problem.NO_ANSWER));
  }

  private Answer send(Route.Request... servers) throws IOException {
    return route.send(
        TIMEOUT,
        (standIn, timeout) -> {
          int index = standIn == null ? 0 : standIn.address().getAddress()[3];
          asked.add(index);
          return servers[index].send(standIn, timeout);
        });
  }

  private static Route.Request answers(int status, String body) {
    return (standIn, timeout) -> new Answer(status, body.getBytes(UTF_8), null, null);
  }

  private static Route.Request fails(IOException failure) {
    return (standIn, timeout) -> {
      throw failure;
    };
  }

  private static Route.Request unreachable(IOException cause) {
    return (standIn, timeout) -> {
      throw new NotServed(cause);
    };
  }
}
