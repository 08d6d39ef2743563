package io.election.cli.control;

import io.election.api.Member;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * What a TCP connection shows about an address, from the least to the most alive. Nothing is sent,
 * so the result does not depend on TLS, logins or paths, nor on whether the process can answer.
 */
enum Presence {
  /** The machine refuses the connection: no process listens there. */
  ABSENT,
  /** The name is unknown, or the machine is switched off or behind a broken network. */
  UNREACHABLE,
  /** The machine is up but the port is silent, like that of a frozen process with a full queue. */
  SILENT,
  /** Some process listens there. */
  LISTENING;

  private static final int TIMEOUT_MILLIS = 3_000;

  /** Tries these addresses, each {@code host:port}, at the same time. */
  static Map<String, Presence> at(Collection<String> addresses) {
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    try {
      Map<String, CompletableFuture<Presence>> tries = new LinkedHashMap<>();
      for (String address : addresses) {
        tries.put(address, CompletableFuture.supplyAsync(() -> at(address), threads));
      }
      Map<String, Presence> found = new LinkedHashMap<>();
      tries.forEach((address, presence) -> found.put(address, presence.join()));
      return found;
    } finally {
      threads.shutdownNow();
    }
  }

  /** A name may stand for several machines, or for IPv4 and IPv6: the most alive one counts. */
  private static Presence at(String address) {
    Member parts = Member.of(1, address);
    try {
      return Arrays.stream(InetAddress.getAllByName(parts.host()))
          .map(host -> at(host, parts.port()))
          .max(Comparator.naturalOrder())
          .orElse(UNREACHABLE);
    } catch (UnknownHostException unknown) {
      return UNREACHABLE;
    }
  }

  private static Presence at(InetAddress host, int port) {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
      return LISTENING;
    } catch (ConnectException refused) {
      return ABSENT;
    } catch (IOException unanswered) {
      return isUp(host) ? SILENT : UNREACHABLE;
    }
  }

  private static boolean isUp(InetAddress host) {
    try {
      return host.isLoopbackAddress()
          || NetworkInterface.getByInetAddress(host) != null
          || host.isReachable(TIMEOUT_MILLIS);
    } catch (IOException unreachable) {
      return false;
    }
  }
}
