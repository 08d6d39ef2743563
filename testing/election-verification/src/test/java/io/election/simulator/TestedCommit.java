package io.election.simulator;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The commit that is built, by which each one is tested with other seeds than the last.
 *
 * @param id its hash in hexadecimal digits
 */
public record TestedCommit(String id) {

  /** Where there is no git, no repository, or one that git does not trust. */
  static final TestedCommit UNKNOWN = new TestedCommit("0".repeat(40));

  /** Beyond whatever is pinned. */
  private static final long FIRST_DRAWN = 1_000_000;

  private static final Pattern HASH = Pattern.compile("[0-9a-f]{40,64}");

  public static TestedCommit read() throws InterruptedException {
    try {
      Process git =
          new ProcessBuilder("git", "rev-parse", "HEAD")
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      String answer = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      String id = answer.strip();
      return git.waitFor() == 0 && HASH.matcher(id).matches() ? new TestedCommit(id) : UNKNOWN;
    } catch (IOException noGit) {
      return UNKNOWN;
    }
  }

  /** The first of so many seeds; those of commits that begin otherwise do not overlap. */
  long firstSeed(long seeds) {
    return FIRST_DRAWN + number() * seeds;
  }

  /** One in so many of them; commits that begin otherwise have others. */
  public <T> List<T> share(List<T> all, int oneIn) {
    int first = (int) (number() % oneIn);
    return IntStream.range(0, all.size())
        .filter(index -> index % oneIn == first)
        .mapToObj(all::get)
        .toList();
  }

  private long number() {
    return Long.parseLong(id.substring(0, 8), 16);
  }
}
