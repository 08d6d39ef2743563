package io.election.client.internal.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * A WebSocket (RFC 6455) on which a caller sends one short text and blocks for one text in return.
 * The JDK's WebSocket needs a thread, and three times the processor time for each exchange. One
 * thread uses it at a time, and any may close it.
 */
public final class TextSocket implements AutoCloseable {

  private static final int LONGEST_HEAD_BYTES = 8 * 1024;
  private static final int LONGEST_ANSWER_BYTES = 1 << 20;
  private static final int FINAL = 0x80;
  private static final int MASKED = 0x80;
  private static final int CONTINUATION = 0;
  private static final int TEXT = 1;
  private static final int LENGTH_IN_2_BYTES = 126;
  private static final int LENGTH_IN_8_BYTES = 127;
  private static final SecureRandom RANDOM = new SecureRandom();

  /** Closing this one never blocks, unlike closing the TLS on top of it. */
  private final Socket tcp;

  private final Socket socket;
  private final DataInputStream in;

  private TextSocket(Socket tcp, Socket socket) throws IOException {
    this.tcp = tcp;
    this.socket = socket;
    this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 512));
  }

  /**
   * Connects to a node.
   *
   * @param standIn null to look the host name up
   * @throws IOException if it does not answer, or does not switch to the WebSocket protocol
   */
  public static TextSocket open(
      URI url,
      @Nullable StandIn standIn,
      String path,
      Map<String, String> headers,
      Supplier<SSLSocketFactory> sockets,
      int timeoutMillis)
      throws IOException {
    boolean isTls = url.getScheme().equals("https");
    String host = url.getHost().replace("[", "").replace("]", "");
    int port = url.getPort() >= 0 ? url.getPort() : isTls ? 443 : 80;
    Socket tcp = new Socket(Proxy.NO_PROXY);
    try {
      tcp.connect(
          standIn == null
              ? new InetSocketAddress(host, port)
              : new InetSocketAddress(standIn.address(), port),
          timeoutMillis);
      tcp.setTcpNoDelay(true);
      tcp.setSoTimeout(timeoutMillis);
      TextSocket opened = new TextSocket(tcp, isTls ? withTls(tcp, host, sockets.get()) : tcp);
      opened.upgrade(url.getRawPath() + path, url.getHost() + ":" + port, headers);
      return opened;
    } catch (IOException | RuntimeException failure) {
      tcp.close();
      throw failure;
    }
  }

  static Socket withTls(Socket tcp, String host, SSLSocketFactory sockets) throws IOException {
    SSLSocket tls = (SSLSocket) sockets.createSocket(tcp, host, tcp.getPort(), true);
    SSLParameters parameters = tls.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    tls.setSSLParameters(parameters);
    return tls;
  }

  private void upgrade(String path, String authority, Map<String, String> headers)
      throws IOException {
    String key = Base64.getEncoder().encodeToString(random(16));
    String request =
        String.join(
            "\r\n",
            "GET " + path + " HTTP/1.1",
            "Host: " + authority,
            "Connection: Upgrade",
            "Upgrade: websocket",
            "Sec-WebSocket-Version: 13",
            "Sec-WebSocket-Key: " + key,
            headers.entrySet().stream()
                .map(header -> header.getKey() + ": " + header.getValue() + "\r\n")
                .collect(Collectors.joining("", "", "\r\n")));
    socket.getOutputStream().write(request.getBytes(ISO_8859_1));
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n", head.length() - 4) < 0 && head.length() < LONGEST_HEAD_BYTES) {
      head.append((char) in.readUnsignedByte());
    }
    if (!head.toString().startsWith("HTTP/1.1 101") || head.indexOf(acceptance(key)) < 0) {
      throw new IOException("the upgrade was refused");
    }
  }

  /** Returns the value of {@code Sec-WebSocket-Accept} for this key. */
  private static String acceptance(String key) throws IOException {
    byte[] text = (key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes(ISO_8859_1);
    try {
      return Base64.getEncoder().encodeToString(MessageDigest.getInstance("SHA-1").digest(text));
    } catch (NoSuchAlgorithmException forbidden) {
      throw new IOException(forbidden);
    }
  }

  /**
   * Sends a text of less than 64 KiB, and returns the next text as UTF-8.
   *
   * @throws IOException if anything else arrives, or nothing in time; the socket is then of no use
   */
  public byte[] exchange(String text, int timeoutMillis) throws IOException {
    socket.setSoTimeout(timeoutMillis);
    send(text.getBytes(UTF_8));
    ByteArrayOutputStream answer = new ByteArrayOutputStream();
    for (int kind = TEXT; ; kind = CONTINUATION) {
      int first = in.readUnsignedByte();
      int second = in.readUnsignedByte();
      if ((first & ~FINAL) != kind || (second & MASKED) != 0) {
        throw new IOException("the stream has ended");
      }
      long length =
          switch (second) {
            case LENGTH_IN_2_BYTES -> in.readUnsignedShort();
            case LENGTH_IN_8_BYTES -> in.readLong();
            default -> second;
          };
      boolean isFinal = (first & FINAL) != 0;
      if (length < (isFinal ? 0 : 1) || length > LONGEST_ANSWER_BYTES - answer.size()) {
        throw new IOException("a frame has the length " + length);
      }
      byte[] part = new byte[(int) length];
      in.readFully(part);
      answer.writeBytes(part);
      if (isFinal) {
        return answer.toByteArray();
      }
    }
  }

  private void send(byte[] text) throws IOException {
    ByteBuffer frame = ByteBuffer.allocate(8 + text.length).put((byte) (FINAL | TEXT));
    if (text.length < LENGTH_IN_2_BYTES) {
      frame.put((byte) (MASKED | text.length));
    } else {
      frame.put((byte) (MASKED | LENGTH_IN_2_BYTES)).putShort((short) text.length);
    }
    byte[] mask = random(4);
    frame.put(mask);
    for (int i = 0; i < text.length; i++) {
      frame.put((byte) (text[i] ^ mask[i % 4]));
    }
    socket.getOutputStream().write(frame.array(), 0, frame.position());
  }

  private static byte[] random(int length) {
    byte[] bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  @Override
  public void close() {
    try {
      tcp.close();
    } catch (IOException failure) {
      // It is of no use any more, closed or not.
    }
  }
}
