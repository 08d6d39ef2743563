package io.election.transport.rest.client;

import io.election.api.file.Reloading;
import io.election.api.internal.CertificateChoice;
import io.election.api.internal.ChoosingParser;
import io.election.http.access.TlsFiles;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Checks the members' TLS files at the start and whenever they change. */
final class TlsFileWatch implements AutoCloseable {

  private final Reloading<TlsFiles> reloading;

  /**
   * Checks the files now.
   *
   * @param choice says when files that wait must be reloaded without a change
   * @param reload puts changed files to use once they have passed the check
   * @param reloadTrust puts the trust alone to use, and gets the reason why the rest is not
   * @throws IllegalArgumentException if they cannot be used now
   */
  TlsFileWatch(
      TlsFiles files,
      CertificateChoice<?> choice,
      Runnable reload,
      Consumer<IllegalArgumentException> reloadTrust) {
    // The registry has loaded them at the start.
    AtomicBoolean isChange = new AtomicBoolean();
    Reloading.Parser<TlsFiles> parser =
        content -> {
          if (!isChange.getAndSet(true)) {
            files.check(content);
            return files;
          }
          files.checkAuthorities(content);
          try {
            files.check(content);
            reload.run();
          } catch (IllegalArgumentException unusable) {
            reloadTrust.accept(unusable);
          }
          return files;
        };
    reloading =
        Reloading.of(files.watchedPaths(), new ChoosingParser<>(parser, choice, files.ownPaths()));
  }

  /** Says why the latest files are not in use; empty if they are. */
  Optional<String> warning() {
    return reloading.warning();
  }

  @Override
  public void close() {
    reloading.close();
  }
}
