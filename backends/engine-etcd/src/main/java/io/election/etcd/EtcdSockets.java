package io.election.etcd;

import io.election.api.internal.HostAddress;
import io.netty.channel.ChannelFactory;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Opens the TCP connections of one gRPC channel (rules K21, K22). Safe for use by any thread. */
final class EtcdSockets implements ChannelFactory<NioSocketChannel> {

  /** Null if the member has no host name. */
  private final @Nullable HostAddress host;

  private final Duration stepTimeout;
  private volatile @Nullable InetAddress latest;
  private volatile boolean isPinned;

  /** The host name never has the address of a proxy. */
  private volatile boolean wasOfHost;

  EtcdSockets(@Nullable HostAddress host, Duration stepTimeout) {
    this.host = host;
    this.stepTimeout = stepTimeout;
  }

  @Override
  public NioSocketChannel newChannel() {
    return new NioSocketChannel() {
      @Override
      protected boolean doConnect(SocketAddress remote, SocketAddress local) throws Exception {
        if (isPinned) {
          throw new ConnectException("the connection has ended");
        }
        latest = ((InetSocketAddress) remote).getAddress();
        wasOfHost = addresses().contains(latest);
        if (addresses().size() > 1) {
          // gRPC tries the next address only when this one has failed. There is time for two more.
          config()
              .setConnectTimeoutMillis(
                  (int)
                      Math.min(stepTimeout.toMillis() * 2 / 5, config().getConnectTimeoutMillis()));
        }
        return super.doConnect(remote, local);
      }
    };
  }

  /** Returns the address of the latest connection, or null before the first. */
  @Nullable InetAddress latest() {
    return latest;
  }

  private List<InetAddress> addresses() {
    return host == null ? List.of() : host.addresses();
  }

  /**
   * Makes the present connection the last. Otherwise gRPC would connect to the same IP address
   * again, unseen and without a look-up.
   */
  void pin() {
    isPinned = true;
  }

  /** Whether the host name no longer has the address of the pinned connection. Never blocks. */
  boolean hasMoved(long nowNanos) {
    InetAddress address = latest;
    if (!isPinned || host == null || address == null) {
      return false;
    }
    if (addresses().contains(address)) {
      wasOfHost = true;
    }
    return wasOfHost && host.hasLeft(address, nowNanos);
  }
}
