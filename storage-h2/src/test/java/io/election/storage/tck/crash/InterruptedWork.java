package io.election.storage.tck.crash;

import io.election.api.store.StoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/** Gives the tests of this module the crash states of work that is no save. */
public final class InterruptedWork {

  /** Changes the files of a disk. */
  public interface Work {
    void run() throws StoreException;
  }

  /** Examines a disk after a crash. */
  public interface Check {
    void on(Path root, String crash) throws IOException, StoreException;
  }

  private InterruptedWork() {}

  /** Kills the work after so many file operations, and returns false if it needed fewer. */
  public static boolean kill(LoggedFileSystem disk, int operations, Work work)
      throws StoreException {
    disk.log().killAfter(operations);
    try {
      work.run();
    } catch (StoreException failure) {
      if (!disk.log().killed()) {
        throw failure;
      }
    }
    boolean killed = disk.log().killed();
    disk.log().revive();
    return killed;
  }

  /**
   * Checks each different disk that a power cut can leave, and returns their number.
   *
   * @param scratch the names of files whose content makes no difference
   * @param seen the disks that were checked before; this adds to them
   */
  public static int cutPower(
      LoggedFileSystem disk, Set<String> scratch, Set<Object> seen, Path workplace, Check check)
      throws IOException, StoreException {
    List<CrashState> states = new ArrayList<>();
    for (CrashStates.NameOrder order : CrashStates.NameOrder.values()) {
      new CrashStates(disk.log().start(), PossibleStates.NOTHING_SAVED, order, 60, new Random(1))
          .ofEach(
              disk.log().entries(),
              state -> {
                Map<String, ByteBuffer> files = new TreeMap<>();
                state
                    .disk()
                    .tree()
                    .forEach(
                        (name, bytes) ->
                            files.put(
                                name,
                                ByteBuffer.wrap(
                                    scratch.stream().anyMatch(name::endsWith)
                                        ? new byte[0]
                                        : bytes)));
                if (seen.add(files)) {
                  states.add(state);
                }
              });
    }
    for (CrashState state : states) {
      Path root = Files.createTempDirectory(workplace, "crashed");
      state.disk().writeTo(root);
      check.on(root, state.description().get());
    }
    return states.size();
  }
}
