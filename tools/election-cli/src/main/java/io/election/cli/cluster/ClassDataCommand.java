package io.election.cli.cluster;

import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code election class-data}: makes an archive for the JVM's class data sharing. */
@Command(
    name = "class-data",
    description = {"Build a class archive that makes nodes and commands start faster."},
    footer = {
      "",
      "./election, cluster and the systemd unit use node.jsa if it is beside node.jar.",
      "It fits this jar in this place, and this Java. Make it again if one of them",
      "changes; until then it is ignored."
    })
public final class ClassDataCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Option(
      names = "--to",
      paramLabel = "FILE",
      description =
          "Where to write it (default: node.jsa beside node.jar). The classes of commands go to FILE.commands.")
  private @Nullable Path target;

  @Override
  public Integer call() throws InterruptedException {
    Path jar = NodeLauncher.runningJar();
    Path archive = (target == null ? NodeLauncher.classDataOf(jar) : target).toAbsolutePath();
    Path ofCommands = Path.of(archive + ".commands");
    try {
      // Beside the archive, which is replaced in one step: running nodes have the old one mapped.
      Path directory = Files.createTempDirectory(archive.resolveSibling("."), "class-data");
      try {
        spec.commandLine()
            .getErr()
            .println("election: three nodes run for some seconds to show which classes they need");
        TrainingRun.Archives made = new TrainingRun(jar, directory).archives();
        Files.move(made.ofCommands(), ofCommands, StandardCopyOption.ATOMIC_MOVE);
        Files.move(made.ofNodes(), archive, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        delete(directory);
      }
    } catch (IOException failure) {
      throw new CommandFailure(
          ExitCode.ERROR,
          archive
              + " cannot be written; run this as a user who may write there, or name another file with --to");
    }
    spec.commandLine().getOut().println("wrote " + archive + " and " + ofCommands);
    return ExitCode.DONE.number();
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
