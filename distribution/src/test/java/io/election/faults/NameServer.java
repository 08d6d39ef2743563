package io.election.faults;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Name servers as a program of their own (RFC 1035). They know that {@code nN.test} is {@code
 * 10.98.0.N}. The first argument is a directory, and the others are their addresses. A server is
 * silent while that directory has a file with the name of its address.
 */
final class NameServer {

  private static final int HEADER_BYTES = 12;
  private static final int TYPE_A = 1;
  private static final int ANSWER = 0x8180;
  private static final int NO_SUCH_NAME = 0x8183;
  private static final int POINTER_TO_QUESTION = 0xc00c;
  private static final int TTL_SECONDS = 5;

  /** Each label follows its length. */
  private static final Pattern KNOWN = Pattern.compile("\2n(\\d)\4test");

  private NameServer() {}

  public static void main(String[] arguments) throws IOException {
    for (int i = 1; i < arguments.length; i++) {
      DatagramSocket socket = new DatagramSocket(53, InetAddress.getAllByName(arguments[i])[0]);
      Path silence = Path.of(arguments[0], arguments[i]);
      new Thread(() -> serve(socket, silence)).start();
    }
    System.out.println("listening");
  }

  private static void serve(DatagramSocket socket, Path silence) {
    try {
      while (true) {
        DatagramPacket query = new DatagramPacket(new byte[512], 512);
        socket.receive(query);
        if (!Files.exists(silence)) {
          byte[] answer = answer(query.getData());
          socket.send(new DatagramPacket(answer, answer.length, query.getSocketAddress()));
        }
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static byte[] answer(byte[] query) {
    int end = HEADER_BYTES;
    while (query[end] != 0) {
      end++;
    }
    Matcher name = KNOWN.matcher(new String(query, HEADER_BYTES, end - HEADER_BYTES, US_ASCII));
    boolean hasAddress = name.matches() && ByteBuffer.wrap(query).getShort(end + 1) == TYPE_A;
    ByteBuffer answer = ByteBuffer.allocate(512).put(query, 0, 2);
    answer.putShort((short) (name.matches() ? ANSWER : NO_SUCH_NAME));
    answer.putShort((short) 1).putShort((short) (hasAddress ? 1 : 0)).putInt(0);
    answer.put(query, HEADER_BYTES, end + 5 - HEADER_BYTES);
    if (hasAddress) {
      answer.putShort((short) POINTER_TO_QUESTION).put(query, end + 1, 4).putInt(TTL_SECONDS);
      answer.putShort((short) 4).put(new byte[] {10, 98, 0, Byte.parseByte(name.group(1))});
    }
    return Arrays.copyOf(answer.array(), answer.position());
  }
}
