package io.election.api.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ReloadingTest {

  @TempDir private Path directory;

  private final List<String> log = new ArrayList<>();

  private Reloading<String> watch(Path file) {
    return new Reloading<>(
        List.of(file),
        files -> SecretFile.line(files.apply(file)),
        (level, line) -> log.add(level + " " + line));
  }

  private static String afterReads(int reads, Reloading<String> token) {
    for (int i = 0; i < reads; i++) {
      token.poll();
    }
    return token.get();
  }

  @Test
  void takesAChangeWhenTwoReadsAgree() throws IOException {
    Path file = Files.writeString(directory.resolve("token"), "old");
    Reloading<String> token = watch(file);

    Files.writeString(file, "ne");
    assertThat(afterReads(1, token)).isEqualTo("old");
    Files.writeString(file, "new");
    assertThat(afterReads(1, token)).isEqualTo("old");
    assertThat(afterReads(5, token)).isEqualTo("new");
    assertThat(log).containsExactly("INFO reloaded " + file);
  }

  @Test
  void keepsTheValueAndWarnsOnceWhileTheFileIsEmptyOrGone() throws IOException {
    Path file = Files.writeString(directory.resolve("token"), "old");
    Reloading<String> token = watch(file);

    Files.writeString(file, "");
    assertThat(afterReads(5, token)).isEqualTo("old");
    Files.delete(file);
    assertThat(afterReads(5, token)).isEqualTo("old");
    Files.writeString(file, "new");
    assertThat(afterReads(2, token)).isEqualTo("new");
    assertThat(log)
        .containsExactly(
            "WARNING " + file + " is empty; the previous credentials stay in use",
            "WARNING " + file + " does not exist; the previous credentials stay in use",
            "INFO reloaded " + file);
  }

  @Test
  void noticesAFileThatIsAddedChangedOrRemovedInADirectory() throws IOException {
    Path file = directory.resolve("ca.crt");
    Files.createDirectory(directory.resolve("inner"));
    AtomicInteger loads = new AtomicInteger();
    Reloading<String> trust =
        new Reloading<>(List.of(directory), _ -> "load " + loads.incrementAndGet(), (_, _) -> {});

    assertThat(afterReads(5, trust)).isEqualTo("load 1");
    Files.writeString(file, "old");
    assertThat(afterReads(5, trust)).isEqualTo("load 2");
    Files.writeString(file, "new");
    assertThat(afterReads(5, trust)).isEqualTo("load 3");
    Files.delete(file);
    assertThat(afterReads(5, trust)).isEqualTo("load 4");
  }

  /** Kubernetes swaps the link to a directory. Here even size and time stay the same. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void followsASwappedLink() throws IOException {
    Path old = Files.writeString(Files.createDirectory(directory.resolve("1")).resolve("t"), "old");
    Path next =
        Files.writeString(Files.createDirectory(directory.resolve("2")).resolve("t"), "new");
    Files.setLastModifiedTime(next, Files.getLastModifiedTime(old));
    Path data = Files.createSymbolicLink(directory.resolve("..data"), Path.of("1"));
    Reloading<String> token =
        watch(Files.createSymbolicLink(directory.resolve("token"), Path.of("..data/t")));

    Path link = Files.createSymbolicLink(directory.resolve("..data_tmp"), Path.of("2"));
    Files.move(link, data, StandardCopyOption.ATOMIC_MOVE);

    assertThat(afterReads(2, token)).isEqualTo("new");
  }

  /** As in {@code --token-file <(vault read ...)}. A second read would wait for ever. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void readsAPipeOnce() throws Exception {
    Path pipe = directory.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    Process writer = new ProcessBuilder("sh", "-c", "echo once >\"$0\"", pipe.toString()).start();
    Reloading<String> token = watch(pipe);
    assertThat(writer.waitFor()).isZero();
    Files.delete(pipe);

    assertThat(afterReads(3, token)).isEqualTo("once");
    assertThat(log).isEmpty();
  }
}
