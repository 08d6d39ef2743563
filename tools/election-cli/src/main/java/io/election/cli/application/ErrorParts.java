package io.election.cli.application;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The stored error of a run, divided for reading.
 *
 * @param message the exception with its root cause
 * @param places a line for each frame of the application, and one for the trace id
 */
record ErrorParts(String message, List<String> places) {

  private static final String FRAME = "[^,;()]*\\([^,;()]*:\\d+\\)";
  private static final Pattern END =
      Pattern.compile("(?:; at (" + FRAME + "(?:, " + FRAME + "){0,9}))?(?:; (trace [-\\w]+))?\\z");

  static ErrorParts of(String error) {
    Matcher end = END.matcher(error);
    if (!end.find()) {
      return new ErrorParts(error, List.of());
    }
    Stream<String> frames =
        Stream.ofNullable(end.group(1)).flatMap(all -> Stream.of(all.split(", ", -1)));
    return new ErrorParts(
        error.substring(0, end.start()),
        Stream.concat(frames.map(frame -> "at " + frame), Stream.ofNullable(end.group(2)))
            .toList());
  }
}
