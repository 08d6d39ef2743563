package io.election.cli;

import io.election.api.Version;
import io.election.cli.application.JobsCommand;
import io.election.cli.cluster.ClassDataCommand;
import io.election.cli.cluster.ClusterCommand;
import io.election.cli.completion.CompletionCommand;
import io.election.cli.control.CandidacyCommand;
import io.election.cli.control.ForceNewClusterCommand;
import io.election.cli.control.HandOverCommand;
import io.election.cli.control.MembersCommand;
import io.election.cli.control.StoppedNode;
import io.election.cli.doctor.DoctorCommand;
import io.election.cli.elections.ElectionsCommand;
import io.election.cli.option.ArgumentEncoding;
import io.election.cli.option.PathOption;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import io.election.cli.output.TerminalText;
import io.election.cli.run.RunCommand;
import io.election.cli.simulate.SimulateCommand;
import io.election.cli.status.StatusCommand;
import io.election.cli.watch.WatchCommand;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The {@code election} command. */
@Command(
    name = "election",
    description = "Raft leader election for the JVM.",
    commandListHeading = "%nCommands:%n",
    footerHeading = "%nTo start one node instead of a command, give it its id:%n",
    footer = {
      "  java -jar distribution/node.jar -Dnode.id=2",
      "  java -jar distribution/node.jar -Dnode.id=2 -Dquarkus.profile=h2",
      "",
      "Exit codes: 0 done, 1 error, 2 usage, 3 this node does not lead,",
      "  4 no leader, 5 no node answered."
    },
    versionProvider = ElectionCommandLine.BuiltVersion.class)
public final class ElectionCommandLine implements Runnable {

  private static final List<Class<?>> COMMANDS =
      List.of(
          ClusterCommand.class,
          StatusCommand.class,
          WatchCommand.class,
          HandOverCommand.Transfer.class,
          HandOverCommand.Resign.class,
          CandidacyCommand.Pause.class,
          CandidacyCommand.Resume.class,
          MembersCommand.class,
          ElectionsCommand.class,
          JobsCommand.class,
          RunCommand.class,
          DoctorCommand.class,
          SimulateCommand.class,
          ClassDataCommand.class,
          CompletionCommand.class,
          HelpCommand.class);

  /** A setting in the wrong place is quoted in the error, but its value must not be. */
  private static final Pattern SECRET_SETTING =
      Pattern.compile("([^=]*(?:election\\.(?:store|transport)\\.[^=]+|password|secret)=).+");

  /** An attempt to give a node its id, such as {@code node.id=2} or {@code --node-id 2}. */
  private static final Pattern NODE_ID =
      Pattern.compile(
          "(?i)(?:^| )(?:(?:-D|-{0,2})node[-._]?id|--id|--node)(?:[= ](?<id>\\d{1,9}))?(?:$|[= ])");

  @Spec private CommandSpec spec;

  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "Print the version and exit.")
  private boolean version;

  private ElectionCommandLine() {}

  /** Every command has it. */
  @Command
  private static final class HelpOption {

    @Option(
        names = {"-h", "--help"},
        usageHelp = true,
        description = "Show this help and exit.")
    private boolean requested;
  }

  static final class BuiltVersion implements IVersionProvider {

    @Override
    public String[] getVersion() {
      return new String[] {"election " + Version.built()};
    }
  }

  /**
   * Runs one command to its end and prints what it has to say: results to standard output, an error
   * as one line to standard error.
   *
   * @param configured for a command that works on the record of a node that does not run
   * @return the exit code, see {@link ExitCode}
   */
  public static int run(StoppedNode configured, String... arguments) {
    return commandLine(configured, arguments).execute(arguments);
  }

  static CommandLine commandLine(StoppedNode configured, String... arguments) {
    CommandLine commandLine = new CommandLine(new ElectionCommandLine());
    for (Class<?> command : neededFor(arguments)) {
      CommandLine subcommand = new CommandLine(command);
      if (command == MembersCommand.class) {
        subcommand.addSubcommand(new ForceNewClusterCommand(configured));
      } else if (command == RunCommand.class) {
        // What stands behind the program that is to be run belongs to it, an option or not.
        subcommand.setStopAtPositional(true);
      }
      commandLine.addSubcommand(subcommand);
    }
    addHelp(commandLine);
    return commandLine
        .registerConverter(Path.class, new PathOption())
        .setExecutionStrategy(ElectionCommandLine::execute)
        .setExpandAtFiles(false)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setParameterExceptionHandler(ElectionCommandLine::explainUsage)
        .setExecutionExceptionHandler(ElectionCommandLine::explainFailure);
  }

  /** Picocli reads each command by reflection, which takes longer than most commands run. */
  private static List<Class<?>> neededFor(String... arguments) {
    for (Class<?> command : COMMANDS) {
      boolean describesAll = command == HelpCommand.class || command == CompletionCommand.class;
      if (!describesAll
          && arguments.length > 0
          && command.getAnnotation(Command.class).name().equals(arguments[0])) {
        return List.of(command);
      }
    }
    return COMMANDS;
  }

  private static int execute(CommandLine.ParseResult parsed) {
    String refusal = ArgumentEncoding.refusal(parsed.originalArgs()).orElse(null);
    if (refusal != null) {
      printError(parsed.commandSpec().commandLine(), refusal);
      return ExitCode.USAGE.number();
    }
    return new CommandLine.RunLast().execute(parsed);
  }

  /** The help of all commands looks alike. */
  private static void addHelp(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    if (!spec.helpCommand()) {
      spec.addMixin("help", CommandSpec.forAnnotatedObject(new HelpOption()));
      spec.usageMessage()
          .sortOptions(false)
          .synopsisHeading("Usage: ")
          .descriptionHeading("%n")
          .parameterListHeading("%n")
          .optionListHeading("%nOptions:%n");
      command.getSubcommands().values().forEach(ElectionCommandLine::addHelp);
    }
  }

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "no command was given");
  }

  private static int explainUsage(ParameterException exception, String[] arguments) {
    CommandLine command = exception.getCommandLine();
    String message = usageMessage(exception);
    for (String argument : arguments) {
      Matcher secret = SECRET_SETTING.matcher(argument);
      if (secret.lookingAt()) {
        message = message.replace(secret.group(), secret.group(1) + "...");
      }
    }
    Matcher nodeId = NODE_ID.matcher(String.join(" ", arguments));
    if (command.getParent() == null && nodeId.find()) {
      String id = Objects.requireNonNullElse(nodeId.group("id"), "ID");
      printError(command, message + "; to start a node, write -Dnode.id=" + id);
    } else {
      printError(command, message + suggestion(exception) + "; " + wayOut(command));
    }
    return ExitCode.USAGE.number();
  }

  private static String usageMessage(ParameterException exception) {
    boolean isCommand = !exception.getCommandLine().getSubcommands().isEmpty();
    if (isCommand && exception instanceof UnmatchedArgumentException unmatched) {
      String first = unmatched.getUnmatched().get(0);
      return (first.startsWith("-") ? "unknown option " : "unknown command ") + first;
    }
    String firstLine =
        String.valueOf(exception.getMessage()).lines().findFirst().orElse("wrong usage");
    return firstLine.replaceFirst("^Error: ", "").replaceFirst("\\.$", "");
  }

  private static String suggestion(ParameterException exception) {
    if (!(exception instanceof UnmatchedArgumentException unmatched)
        || unmatched.getUnmatched().isEmpty()) {
      return "";
    }
    String typed = unmatched.getUnmatched().get(0);
    // Picocli also offers words that have little in common with the typed one.
    return unmatched.getSuggestions().stream()
        .filter(word -> lettersMissing(typed, word) + lettersMissing(word, typed) <= 2)
        .findFirst()
        .map(word -> " (did you mean " + word + "?)")
        .orElse("");
  }

  private static long lettersMissing(String word, String other) {
    return word.chars().filter(letter -> other.indexOf(letter) < 0).count();
  }

  private static String wayOut(CommandLine command) {
    CommandLine parent = command.getParent();
    if (command.getCommand() instanceof Runnable) {
      // It is only a name for others.
      return (parent == null
              ? "the commands are "
              : "the commands of " + command.getCommandName() + " are ")
          + String.join(", ", command.getSubcommands().keySet());
    }
    return parent == null || parent.getParent() == null
        ? "see election help " + command.getCommandName()
        : "see " + command.getCommandSpec().qualifiedName() + " --help";
  }

  private static int explainFailure(
      Exception exception, CommandLine command, CommandLine.ParseResult result) {
    if (exception instanceof CommandFailure failure) {
      printError(command, String.valueOf(failure.getMessage()));
      return failure.exitCode().number();
    }
    printError(command, "unexpected failure: " + exception);
    return ExitCode.ERROR.number();
  }

  private static void printError(CommandLine command, String message) {
    PrintWriter err = command.getErr();
    err.println("election: " + TerminalText.printable(message));
    err.flush();
  }
}
