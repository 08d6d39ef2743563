package io.election.cli.run;

import io.election.api.thread.DaemonThreads;
import io.election.api.thread.internal.LoggedFailures;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import java.lang.Thread.UncaughtExceptionHandler;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IExitCodeGenerator;

/**
 * Ends {@code run} when one of its threads cannot load a class, as after its jar was overwritten
 * (rule S6). Its other threads would keep a leadership in which nothing runs. The program is
 * stopped first. Safe for use by any thread.
 */
final class LinkageExit {

  /** The time in which the main thread may release the leadership, if it can still do that. */
  private static final long RELEASE_MILLIS = 2_000;

  /** These stop a program, so they and their nested classes are loaded in advance. */
  private static final List<Class<?>> STOPPERS =
      List.of(
          Supervision.class,
          WorkPermit.class,
          WorkTree.class,
          ForwardedSignals.class,
          Guard.class,
          DaemonThreads.class,
          CommandFailure.class,
          // Picocli needs it after the command has returned.
          IExitCodeGenerator.class);

  private final Notices notices;
  private final @Nullable UncaughtExceptionHandler earlier =
      Thread.getDefaultUncaughtExceptionHandler();

  // Guarded by this.
  private @Nullable LinkageError failure;
  private @Nullable Supervision work;
  private int exitCode = ExitCode.ERROR.number();

  LinkageExit(Notices notices) {
    this.notices = notices;
  }

  /** Begins to watch the threads that die, and the failures that the others log. */
  @SuppressWarnings("ReturnValueIgnored") // Asking for the nested classes loads them.
  void install() {
    STOPPERS.forEach(Class::getNestMembers);
    LoggedFailures.observe(this::logged);
    Thread.setDefaultUncaughtExceptionHandler(this::threadDied);
  }

  /** Ends the watch, unless the process is about to exit: a shutdown hook may fail too. */
  synchronized void uninstall() {
    if (failure == null) {
      LoggedFailures.observe(null);
      Thread.setDefaultUncaughtExceptionHandler(earlier);
    }
  }

  private void logged(Throwable thrown) {
    if (thrown instanceof LinkageError unloadable) {
      fail(unloadable);
    }
  }

  private void threadDied(Thread thread, Throwable thrown) {
    if (thrown instanceof LinkageError unloadable) {
      fail(unloadable);
    } else {
      System.err.print("Exception in thread \"" + thread.getName() + "\" ");
      thrown.printStackTrace(System.err);
    }
  }

  /** Begins the end, unless it has begun, and returns the exit code. It does not block. */
  synchronized int fail(LinkageError unloadable) {
    if (failure == null) {
      failure = unloadable;
      DaemonThreads.named("linkage exit", this::exitAfterWork).start();
      notices.say(
          "run exits because it cannot load a class ("
              + unloadable
              + "); if its jar was overwritten, start run again, and next time rename the new jar"
              + " into place");
      if (work != null) {
        work.stop("run cannot go on");
      }
    }
    return exitCode;
  }

  synchronized void throwIfFailed() {
    if (failure != null) {
      throw failure;
    }
  }

  /** Makes the exit wait for {@link #workEnded}, or throws the error if it is too late to begin. */
  synchronized void workBegins(Supervision supervision) {
    throwIfFailed();
    work = supervision;
  }

  /** Returns the exit code of {@code run}: the program's, if it has ended before any failure. */
  synchronized int programEnded(int codeOfProgram) {
    if (failure == null) {
      exitCode = codeOfProgram;
    }
    return exitCode;
  }

  synchronized void workEnded() {
    work = null;
    notifyAll();
  }

  /** An orderly exit could wait for threads that cannot end. */
  private void exitAfterWork() {
    try {
      int code = awaitEndOfWork();
      Thread.sleep(RELEASE_MILLIS);
      Runtime.getRuntime().halt(code);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized int awaitEndOfWork() throws InterruptedException {
    while (work != null) {
      wait();
    }
    return exitCode;
  }
}
