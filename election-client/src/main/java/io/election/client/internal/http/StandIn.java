package io.election.client.internal.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * An IP address in place of a host name (rule K21). {@code HttpURLConnection} takes no resolver, so
 * the address goes into the URL, and TLS is told the name. Safe for use by any thread.
 */
public final class StandIn {

  private final String host;
  private final InetAddress address;

  /** The JDK reuses a connection only for the same factory. Guarded by this. */
  private @Nullable NamedSockets last;

  public StandIn(String host, InetAddress address) {
    this.host = host;
    this.address = address;
  }

  public InetAddress address() {
    return address;
  }

  /** Returns a factory whose connections announce the host name and check the certificate by it. */
  public synchronized SSLSocketFactory naming(SSLSocketFactory sockets) {
    if (last == null || !last.sockets.equals(sockets)) {
      last = new NamedSockets(host, sockets);
    }
    return last;
  }

  /** Only adds TLS to a connection, which is all that a request without a proxy needs. */
  private static final class NamedSockets extends SSLSocketFactory {

    private final String host;
    private final SSLSocketFactory sockets;

    NamedSockets(String host, SSLSocketFactory sockets) {
      this.host = host;
      this.sockets = sockets;
    }

    @Override
    public Socket createSocket(Socket tcp, String address, int port, boolean autoClose)
        throws IOException {
      return TextSocket.withTls(tcp, host, sockets);
    }

    @Override
    public Socket createSocket(String address, int port) throws IOException {
      throw new SocketException("TLS could not be added to the connection");
    }

    @Override
    public Socket createSocket(String address, int port, InetAddress local, int localPort)
        throws IOException {
      return createSocket(host, port);
    }

    @Override
    public Socket createSocket(InetAddress address, int port) throws IOException {
      return createSocket(host, port);
    }

    @Override
    public Socket createSocket(InetAddress address, int port, InetAddress local, int localPort)
        throws IOException {
      return createSocket(host, port);
    }

    @Override
    public String[] getDefaultCipherSuites() {
      return sockets.getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
      return sockets.getSupportedCipherSuites();
    }
  }
}
