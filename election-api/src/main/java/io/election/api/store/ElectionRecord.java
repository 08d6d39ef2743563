package io.election.api.store;

import io.election.api.Configuration;
import io.election.api.transport.Incarnation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The record as every store keeps it: one text, in lines that an operator can read, so that a field
 * that is added later changes no store. The first line keeps its place and the last one its meaning
 * in every later format, so that damage is told from a format that is merely another.
 *
 * <p>The checksum is a CRC-32C: it finds every damage of up to 32 bits in a row, is part of the
 * JDK, and need not withstand forgery, since whoever can write the record could forge any checksum.
 */
public final class ElectionRecord {

  private static final int FORMAT = 3;
  private static final String NO_VOTE = "none";
  private static final int CHECKSUM_LINE_LENGTH = "checksum 00000000\n".length();

  private ElectionRecord() {}

  /**
   * The text to keep.
   *
   * @param location whose record it is; only this node can read it again
   */
  public static String encode(StoreLocation location, PersistentState state) {
    return encode(location, state, FORMAT, "configuration " + state.configuration().toText());
  }

  /** Formats 2 and 3 differ only in the line about the members. */
  private static String encode(
      StoreLocation location, PersistentState state, int format, String members) {
    String content =
        String.format(
            Locale.ROOT,
            """
        election-record %s
        cluster %s
        node %s
        directory %016x
        starts %s
        %s
        term %s
        vote %s
        promise-cap-millis %s
        """,
            format,
            location.clusterId(),
            location.nodeId(),
            state.directory(),
            state.starts(),
            members,
            state.term(),
            encodeVote(state.vote()),
            state.promiseCapMillis());
    return content + checksumLine(content);
  }

  /**
   * Reads what a store has kept, in this format or any earlier one. The state of an earlier format
   * is {@linkplain PersistentState#isIncomplete incomplete}.
   *
   * @param location whose record is wanted
   * @param file where the text was found, for the message
   * @throws StoreException if the text is not exactly what some version wrote for this location:
   *     {@link StoreException.Problem#DAMAGED} (rule T4), {@link StoreException.Problem#FOREIGN} or
   *     {@link StoreException.Problem#NEWER_FORMAT}
   */
  public static PersistentState decode(StoreLocation location, Path file, String text)
      throws StoreException {
    String content = text.substring(0, Math.max(0, text.length() - CHECKSUM_LINE_LENGTH));
    if (!text.equals(content + checksumLine(content))) {
      throw StoreException.damaged(file, "its checksum does not match its content", null);
    }
    try {
      List<String> lines = content.lines().toList();
      int format = Integer.parseInt(valueOf("election-record", lines.get(0)));
      if (format > FORMAT) {
        throw StoreException.newerFormat(file, String.valueOf(format), String.valueOf(FORMAT));
      }
      StoreLocation owner =
          new StoreLocation(
              valueOf("cluster", lines.get(1)),
              Integer.parseInt(valueOf("node", lines.get(2))),
              location.directory());
      PersistentState state = format == 1 ? decodeFormat1(lines) : decodeLines(format, lines);
      String written =
          switch (format) {
            case 1 -> encodeFormat1(owner, state);
            case 2 -> encode(owner, state, 2, membersOfFormat2(lines.get(5)));
            default -> encode(owner, state);
          };
      if (!text.equals(written)) {
        throw new IllegalArgumentException("its format is not valid");
      }
      if (!owner.equals(location)) {
        throw StoreException.foreign(file, owner, location);
      }
      return state;
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw StoreException.damaged(file, "its lines do not form a record", e);
    }
  }

  private static PersistentState decodeLines(int format, List<String> lines) {
    return new PersistentState(
        Long.parseUnsignedLong(valueOf("directory", lines.get(3)), 16),
        Long.parseLong(valueOf("starts", lines.get(4))),
        format == 2
            ? PersistentState.NOT_RECORDED
            : Configuration.parse(valueOf("configuration", lines.get(5))),
        Long.parseLong(valueOf("term", lines.get(6))),
        decodeVote(valueOf("vote", lines.get(7))),
        Long.parseLong(valueOf("promise-cap-millis", lines.get(8))));
  }

  private static PersistentState decodeFormat1(List<String> lines) {
    String vote = valueOf("vote", lines.get(4));
    return PersistentState.ofTermAndVote(
        Long.parseLong(valueOf("term", lines.get(3))),
        vote.equals(NO_VOTE) ? null : Integer.valueOf(vote));
  }

  private static String encodeFormat1(StoreLocation location, PersistentState state) {
    String content =
        String.format(
            Locale.ROOT,
            """
            election-record 1
            cluster %s
            node %s
            term %s
            vote %s
            """,
            location.clusterId(),
            location.nodeId(),
            state.term(),
            Objects.toString(state.votedFor(), NO_VOTE));
    return content + checksumLine(content);
  }

  /** The line as format 2 wrote it. It has ids without addresses, so it is only checked. */
  private static String membersOfFormat2(String line) {
    return Arrays.stream(valueOf("members", line).split(" ", -1))
        .map(Integer::valueOf)
        .sorted()
        .distinct()
        .map(String::valueOf)
        .collect(Collectors.joining(" ", "members ", ""));
  }

  private static String encodeVote(@Nullable Vote vote) {
    if (vote == null) {
      return NO_VOTE;
    }
    Incarnation incarnation = vote.incarnation();
    return String.format(
        Locale.ROOT,
        "%s directory %016x starts %s nonce %016x",
        vote.nodeId(),
        incarnation.directory(),
        incarnation.starts(),
        incarnation.nonce());
  }

  private static @Nullable Vote decodeVote(String vote) {
    if (vote.equals(NO_VOTE)) {
      return null;
    }
    String[] words = vote.split(" ");
    return new Vote(
        Integer.parseInt(words[0]),
        new Incarnation(
            Long.parseUnsignedLong(words[2], 16),
            Long.parseLong(words[4]),
            Long.parseUnsignedLong(words[6], 16)));
  }

  private static String valueOf(String key, String line) {
    if (!line.startsWith(key + " ")) {
      throw new IllegalArgumentException("no line for " + key);
    }
    return line.substring(key.length() + 1);
  }

  private static String checksumLine(String content) {
    CRC32C checksum = new CRC32C();
    checksum.update(content.getBytes(StandardCharsets.UTF_8));
    return String.format(Locale.ROOT, "checksum %08x\n", checksum.getValue());
  }
}
