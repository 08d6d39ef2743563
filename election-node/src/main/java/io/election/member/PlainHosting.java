package io.election.member;

import io.election.api.transport.Loopback;
import io.election.member.runtime.Hosting;
import java.util.Optional;

/** A JVM without a server of its own as the host of a node. */
record PlainHosting(Mode mode) implements Hosting {

  @Override
  public boolean hasServer() {
    return false;
  }

  @Override
  public int port() {
    return 7101;
  }

  @Override
  public boolean isOnLoopback(String host) {
    return Loopback.addressOf(host).isPresent();
  }

  @Override
  public Optional<String> exposedBy() {
    return Optional.empty();
  }
}
