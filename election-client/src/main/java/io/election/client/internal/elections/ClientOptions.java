package io.election.client.internal.elections;

import io.election.api.internal.Draining;
import io.election.api.named.Client;
import io.election.engine.loop.Container;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The options that the builders of both clients have, with their defaults. The builders keep their
 * own setters, because released code links against those.
 */
public final class ClientOptions {

  public Container container = Container.NONE;
  public Duration ttl = Duration.ofSeconds(5);
  public @Nullable String name;
  public String address = "";
  private Duration drainTimeout = Draining.DEFAULT_TIMEOUT;

  public Duration drainTimeout() {
    return drainTimeout;
  }

  public void drainTimeout(Duration timeout) {
    if (timeout.isNegative()) {
      throw new IllegalArgumentException("the drain timeout must be zero or more, not " + timeout);
    }
    drainTimeout = timeout;
  }

  public Client client() {
    return new Client(name == null ? nameOfProcess() : name, address);
  }

  /** Returns the default name of a client: the host and the process id. */
  public static String nameOfProcess() {
    String process = String.valueOf(ProcessHandle.current().pid());
    try {
      return InetAddress.getLocalHost().getHostName() + ":" + process;
    } catch (UnknownHostException nameless) {
      return process;
    }
  }
}
