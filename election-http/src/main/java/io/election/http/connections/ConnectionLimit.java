package io.election.http.connections;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * How many connections others may have open to a process, so that the election runs out of neither
 * memory nor connections. Half of its open files may belong to those who watch it; a quarter more
 * is for requests, and the last one stays with the process: its record, its log and its own
 * connections to its peers.
 *
 * @param heapBytes the most that the heap of the process may become
 * @param openFiles how many files and connections it may have open
 */
public record ConnectionLimit(long heapBytes, long openFiles) {

  private static final int MOST = 40_000;

  /** More than anybody has asked for. */
  private static final int MOST_WATCHERS = 20_000;

  /** What a connection takes of the heap, at most. The benchmark `load` shows about 10 KiB. */
  private static final int BYTES_EACH = 16 * 1024;

  /** BoringSSL keeps a buffer of 17 KiB for each direction, and its own state. */
  private static final int NATIVE_BYTES_EACH = 40 * 1024;

  /** A stream of named elections also keeps a part of its list. */
  private static final int BYTES_OF_NAME_STREAM = 32 * 1024;

  /** A long list keeps its whole page, and a part of it as JSON. */
  private static final int BYTES_OF_LIST = 64 * 1024;

  private static final int MOST_OF_NAMES = 1_000;
  private static final long BYTES_OF_NODE = 20L << 20;
  private static final long LEAST_SPARE_BYTES = 8L << 20;

  public static ConnectionLimit ofThisProcess() {
    long openFiles =
        ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            ? unix.getMaxFileDescriptorCount()
            : Long.MAX_VALUE;
    ConnectionLimit limit = new ConnectionLimit(Runtime.getRuntime().maxMemory(), openFiles);
    boolean hasNativeTls =
        ConfigProvider.getConfig()
            .getOptionalValue("election.security.native-tls", String.class)
            .orElse("")
            .strip()
            .equalsIgnoreCase("true");
    return hasNativeTls ? limit.withNativeTls() : limit;
  }

  /** Keeps the buffers of BoringSSL, which lie outside the heap, below half of the heap's size. */
  ConnectionLimit withNativeTls() {
    return new ConnectionLimit(heapBytes, Math.min(openFiles, heapBytes / 2 / NATIVE_BYTES_EACH));
  }

  /** How many there may be in all. */
  int all() {
    return (int) Math.min(MOST, Math.min(heapBytes / 2 / BYTES_EACH, openFiles - openFiles / 4));
  }

  /** The heap that the node and its idle connections leave; it always suffices for one body. */
  private long spareBytes() {
    return Math.max(heapBytes - BYTES_OF_NODE, LEAST_SPARE_BYTES);
  }

  /** How many bytes of requests and unsent answers they may keep in memory together. */
  long bufferedBytes() {
    return spareBytes() / 16;
  }

  /** How many of them may watch named elections. */
  public int nameWatchers() {
    return (int) Math.min(MOST_OF_NAMES, spareBytes() / 16 / BYTES_OF_NAME_STREAM);
  }

  /** How many bytes of changes may wait for all who watch named elections. */
  public long waitingChangeBytes() {
    return spareBytes() / 16;
  }

  /** How many long lists of named elections may be written at once. */
  public int lists() {
    return (int) Math.min(MOST_OF_NAMES, spareBytes() / 32 / BYTES_OF_LIST);
  }

  /** How many of them may watch. */
  public int watchers() {
    return (int) Math.min(MOST_WATCHERS, Math.min(heapBytes / 4 / BYTES_EACH, openFiles / 2));
  }
}
