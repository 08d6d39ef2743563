package io.election.cli.completion;

import io.election.cli.output.ExitCode;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code election completion}: what a shell needs to complete commands and options. */
@Command(
    name = "completion",
    description = {"Print a completion script for bash and zsh."},
    footer = {
      "",
      "To load it into this shell:",
      "  source <(./election completion)",
      "To load it in every bash, write it to",
      "  ~/.local/share/bash-completion/completions/election",
      "and for zsh call the line above in ~/.zshrc."
    })
public final class CompletionCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    CommandLine election = spec.commandLine().getParent();
    PrintWriter out = spec.commandLine().getOut();
    out.println(AutoComplete.bash(election.getCommandName(), election));
    out.flush();
    return ExitCode.DONE.number();
  }
}
