package io.election.cli.option;

import io.election.api.named.ElectionName;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The name of a named election. */
public final class ElectionNameOption implements ITypeConverter<String> {

  @Override
  public String convert(String text) {
    try {
      return ElectionName.check(text);
    } catch (IllegalArgumentException exception) {
      throw new TypeConversionException(exception.getMessage());
    }
  }
}
