package io.election.api.internal;

import io.election.api.log.QueuedLogger;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Reports that a library lacks an internal part which Election reaches by reflection. */
public final class LibraryMismatch {

  private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

  private LibraryMismatch() {}

  /**
   * Warns once for each library and loss.
   *
   * @param part the field, method or other object that was not found
   * @param loss a clause that says what does not work without it
   */
  public static void warn(String library, String part, String loss) {
    if (REPORTED.add(library + loss)) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              "Election cannot reach the internals of "
                  + library
                  + " ("
                  + part
                  + "), so "
                  + loss
                  + "; update the library or Election, or report the library's version");
    }
  }
}
