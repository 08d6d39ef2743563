package io.election.api.file;

import io.election.api.file.internal.WaitingFiles;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import io.election.api.thread.Survival;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A credential that follows its files. One daemon thread reads the files of all credentials twice a
 * second, so {@link #get} never touches a disk. It compares contents and not times, so it also sees
 * a swapped symbolic link.
 *
 * <p>New content counts when two reads in a row agree, so a file is not taken while it is written.
 * If it cannot be used, the last good value stays and the cause is logged once. A pipe is read only
 * once. A directory has no content, but changes with the files in it. The reading ends with {@link
 * #close}, or when nothing refers to this object any more.
 *
 * @param <T> what the files mean
 */
public final class Reloading<T> implements Supplier<T>, AutoCloseable {

  private static final long PERIOD_MILLIS = 500;

  private static final ScheduledThreadPoolExecutor READER = reader();

  private static volatile BiConsumer<Level, String> reports =
      (level, line) -> QueuedLogger.create().log(level, line);

  /** Makes a value of files. */
  @FunctionalInterface
  public interface Parser<T> {

    /**
     * Makes the value.
     *
     * @param files gives the content of each watched file
     * @throws IllegalArgumentException with one line that names the file and the cause
     */
    T parse(Function<Path, TextFile> files);
  }

  private final List<Path> paths;
  private final Parser<T> parser;
  private final BiConsumer<Level, String> log;
  private final Map<Path, Reading> pipes = new HashMap<>();
  private volatile T value;

  // Guarded by READER.
  private boolean isClosed;
  private @Nullable Future<?> nextPoll;

  /** The latest read, and the latest one that was parsed. */
  private Map<Path, Reading> seen;

  private Map<Path, Reading> parsed;

  /** Why the latest parse gave no value; null if it gave one. */
  private volatile @Nullable String refusal;

  Reloading(Collection<Path> paths, Parser<T> parser, BiConsumer<Level, String> log) {
    this.paths = paths.stream().distinct().toList();
    this.parser = parser;
    this.log = log;
    seen = read(this.paths, pipes);
    parsed = seen;
    value = parse(parser, seen);
    seen.forEach(
        (path, reading) -> {
          if (Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path)) {
            pipes.put(path, reading);
          }
        });
  }

  /**
   * Reads the files on the calling thread, and from then on in the background.
   *
   * @throws IllegalArgumentException if they cannot be used now
   */
  public static <T> Reloading<T> of(Collection<Path> paths, Parser<T> parser) {
    Reloading<T> credential =
        new Reloading<>(paths, parser, (level, line) -> reports.accept(level, line));
    credential.schedule(new WeakReference<>(credential));
    return credential;
  }

  /** The same for one file. */
  public static <T> Reloading<T> of(Path path, Function<TextFile, T> parser) {
    return of(List.of(path), files -> parser.apply(files.apply(path)));
  }

  /** Sends the reports of all credentials elsewhere than to the logger, for a command line. */
  public static void reportTo(BiConsumer<Level, String> receiver) {
    reports = receiver;
  }

  /** The last good value. */
  @Override
  public T get() {
    return value;
  }

  /**
   * Says why the latest content of a file is not in use, in the words of the log; empty if it is.
   * Never blocks.
   *
   * @since 1.0.0
   */
  public Optional<String> warning() {
    return Optional.ofNullable(refusal)
        .or(() -> parser instanceof WaitingFiles files ? files.warning() : Optional.empty());
  }

  @Override
  public void close() {
    synchronized (READER) {
      isClosed = true;
      if (nextPoll != null) {
        nextPoll.cancel(false);
      }
      if (READER.getQueue().isEmpty()) {
        // Ends the idle thread at once.
        READER.setKeepAliveTime(1, TimeUnit.NANOSECONDS);
      }
    }
  }

  /** Reads the files once more. Only one thread calls this. */
  void poll() {
    Map<Path, Reading> before = seen;
    seen = read(paths, pipes);
    if (!changed(before, seen).isEmpty()) {
      return;
    }
    List<Path> changed = changed(parsed, seen);
    parsed = seen;
    if (changed.isEmpty() && !isDue()) {
      return;
    }
    Collection<Path> waited = waiting();
    List<Path> fresh =
        paths.stream().filter(path -> changed.contains(path) || waited.contains(path)).toList();
    try {
      value = parse(parser, seen);
      refusal = null;
      List<Path> adopted = fresh.stream().filter(path -> !waiting().contains(path)).toList();
      if (!adopted.isEmpty()) {
        log.accept(Level.INFO, "reloaded " + names(adopted));
      }
    } catch (RuntimeException unusable) {
      String line =
          Objects.requireNonNullElse(unusable.getMessage(), names(fresh) + " cannot be used")
              + "; the previous credentials stay in use";
      refusal = line;
      log.accept(Level.WARNING, line);
    }
  }

  private boolean isDue() {
    return refusal == null && parser instanceof WaitingFiles files && files.isDue();
  }

  private Collection<Path> waiting() {
    return parser instanceof WaitingFiles files ? files.waiting() : List.of();
  }

  private List<Path> changed(Map<Path, Reading> before, Map<Path, Reading> now) {
    return paths.stream()
        .filter(path -> !readingOf(before, path).isSameAs(readingOf(now, path)))
        .toList();
  }

  private static String names(List<Path> paths) {
    return paths.stream().map(Path::toString).collect(Collectors.joining(", "));
  }

  private static Map<Path, Reading> read(List<Path> paths, Map<Path, Reading> pipes) {
    Map<Path, Reading> readings = new HashMap<>(pipes);
    paths.forEach(path -> readings.computeIfAbsent(path, Reading::of));
    return readings;
  }

  private static <T> T parse(Parser<T> parser, Map<Path, Reading> readings) {
    return parser.parse(path -> readingOf(readings, path).content());
  }

  private static Reading readingOf(Map<Path, Reading> readings, Path path) {
    return Objects.requireNonNull(readings.get(path));
  }

  private void schedule(WeakReference<Reloading<?>> self) {
    synchronized (READER) {
      if (!isClosed) {
        READER.setKeepAliveTime(2 * PERIOD_MILLIS, TimeUnit.MILLISECONDS);
        nextPoll =
            READER.schedule(
                Survival.ofStep(null, () -> pollAgain(self)), PERIOD_MILLIS, TimeUnit.MILLISECONDS);
      }
    }
  }

  /** Static, so that the reader does not keep the credential alive. */
  private static void pollAgain(WeakReference<Reloading<?>> reference) {
    Reloading<?> credential = reference.get();
    if (credential != null) {
      boolean isRepeated = false;
      try {
        credential.poll();
      } catch (OutOfMemoryError full) {
        isRepeated = true;
        throw full;
      } finally {
        if (!isRepeated) {
          credential.schedule(reference);
        }
      }
    }
  }

  /** The thread ends when it has no files, so it does not keep an undeployed application alive. */
  private static ScheduledThreadPoolExecutor reader() {
    ScheduledThreadPoolExecutor reader = new ScheduledThreadPoolExecutor(1, Reloading::newThread);
    reader.setKeepAliveTime(2 * PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    reader.setRemoveOnCancelPolicy(true);
    reader.allowCoreThreadTimeOut(true);
    return reader;
  }

  /** With a full heap, an executor can lose its waiting thread and fail to start another. */
  private static Thread newThread(Runnable worker) {
    Runnable replace = Survival.ofStep(null, READER::prestartCoreThread);
    return DaemonThreads.named(
        "election-credentials",
        () -> {
          try {
            worker.run();
          } catch (OutOfMemoryError full) {
            replace.run();
          }
        });
  }

  /**
   * The content of a file, or why there is none.
   *
   * @param entries the files in it, if it is a directory
   */
  private record Reading(@Nullable TextFile file, String failure, Map<Path, Reading> entries) {

    static Reading of(Path path) {
      try {
        return new Reading(TextFile.read(path), "", Map.of());
      } catch (IllegalArgumentException unreadable) {
        return new Reading(null, String.valueOf(unreadable.getMessage()), entriesOf(path));
      }
    }

    private static Map<Path, Reading> entriesOf(Path path) {
      if (!Files.isDirectory(path)) {
        return Map.of();
      }
      try (Stream<Path> all = Files.list(path)) {
        return all.filter(Files::isRegularFile)
            .collect(Collectors.toMap(file -> file, Reading::of));
      } catch (IOException | UncheckedIOException unreadable) {
        return Map.of();
      }
    }

    TextFile content() {
      if (file == null) {
        throw new IllegalArgumentException(failure);
      }
      return file;
    }

    boolean isSameAs(Reading other) {
      return (file == null || other.file == null)
          ? failure.equals(other.failure) && hasEntriesOf(other)
          : file.hasContentOf(other.file);
    }

    private boolean hasEntriesOf(Reading other) {
      return entries.keySet().equals(other.entries.keySet())
          && entries.entrySet().stream()
              .allMatch(
                  entry -> entry.getValue().isSameAs(readingOf(other.entries, entry.getKey())));
    }
  }
}
