package io.election.transport.rest.client;

import io.election.api.file.Reloading;
import io.election.http.access.TlsFiles;
import java.util.concurrent.atomic.AtomicBoolean;

/** Checks the members' TLS files at the start and whenever they change. */
final class TlsFileWatch implements AutoCloseable {

  private final Reloading<TlsFiles> reloading;

  /**
   * Checks the files now.
   *
   * @param reload puts changed files to use once they have passed the check
   * @throws IllegalArgumentException if they cannot be used now
   */
  TlsFileWatch(TlsFiles files, Runnable reload) {
    // The registry has loaded them at the start.
    AtomicBoolean isChange = new AtomicBoolean();
    reloading =
        Reloading.of(
            files.paths(),
            content -> {
              files.check(content);
              if (isChange.getAndSet(true)) {
                reload.run();
              }
              return files;
            });
  }

  @Override
  public void close() {
    reloading.close();
  }
}
