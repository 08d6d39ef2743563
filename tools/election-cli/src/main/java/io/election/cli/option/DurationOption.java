package io.election.cli.option;

import io.election.api.DurationFormat;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A duration as it is written in an option, which is as everywhere else. */
public final class DurationOption implements ITypeConverter<Duration> {

  @Override
  public Duration convert(String text) {
    try {
      return DurationFormat.parse(text);
    } catch (IllegalArgumentException exception) {
      throw new TypeConversionException("'" + text + "' cannot be used: " + exception.getMessage());
    }
  }
}
