package io.election.client;

import io.election.client.NodeHttp.Answer;
import io.election.client.internal.http.StandIn;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Chooses the IP address for the requests to one URL. */
interface Route {

  /** Takes the first address of the host name, so that all requests reach the same node. */
  Route BY_NAME = (timeout, request) -> request.send(null, timeout);

  /** One request, ready to be sent. */
  interface Request {
    /**
     * Blocks until the answer has come.
     *
     * @param standIn null to use the URL as it is
     */
    Answer send(@Nullable StandIn standIn, Duration connectTimeout) throws IOException;
  }

  Answer send(Duration connectTimeout, Request request) throws IOException;

  /** Returns the address that serves in place of the host name's first; null if none does. */
  default @Nullable StandIn inUse() {
    return null;
  }

  static Route to(StandIn standIn) {
    return (timeout, request) -> request.send(standIn, timeout);
  }
}
