package io.election.member.runtime;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.election.api.Configuration;
import io.election.api.internal.DiskSync;
import io.election.engine.Supersession;
import io.election.member.keys.StartRefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Remembers that another cluster has superseded this node's (rule B2). It is a file beside the
 * record, whose format older nodes have to read.
 *
 * @param directory the node's own
 */
record SupersessionFile(Path directory) {
  private static final String NAME = "election.superseded";

  /**
   * Returns null if there is no such file.
   *
   * @throws StartRefusedException if it cannot be read
   */
  @Nullable Supersession read() {
    Path file = directory.resolve(NAME);
    if (!Files.exists(file)) {
      return null;
    }
    try {
      List<String> lines = Files.readAllLines(file);
      if (lines.size() != 2) {
        throw new IllegalArgumentException("it does not have two lines");
      }
      return new Supersession(
          Long.parseUnsignedLong(lines.get(0), 16), Configuration.parse(lines.get(1)));
    } catch (IOException | IllegalArgumentException unreadable) {
      throw new StartRefusedException(
          unreadable,
          "%s says that another cluster has superseded this node's, but cannot be read (%s); empty %s and let the node join the other cluster",
          file,
          unreadable.getMessage(),
          directory);
    }
  }

  /** Replaces the file durably, or deletes it for null. A failure is logged. */
  void write(@Nullable Supersession supersession) {
    Path file = directory.resolve(NAME);
    try {
      if (supersession == null) {
        Files.deleteIfExists(file);
        return;
      }
      Path temporary = Files.createDirectories(directory).resolve(NAME + ".tmp");
      String birth = HexFormat.of().toHexDigits(supersession.birth());
      String text = birth + "\n" + supersession.winner().toText() + "\n";
      Files.writeString(temporary, text, CREATE, TRUNCATE_EXISTING, WRITE, SYNC);
      DiskSync.rename(temporary, file);
    } catch (IOException failure) {
      NodeLog.error(
          "%s cannot be written (%s); empty %s before this node is started again",
          file, failure, directory);
    }
  }
}
