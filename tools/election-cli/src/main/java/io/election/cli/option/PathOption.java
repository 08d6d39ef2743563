package io.election.cli.option;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A file or a directory. */
public final class PathOption implements ITypeConverter<Path> {

  @Override
  public Path convert(String text) {
    try {
      return Path.of(text);
    } catch (InvalidPathException unwritable) {
      throw new TypeConversionException(
          "the locale of this process has no name like '"
              + text
              + "'; set LC_ALL=C.UTF-8, or write ASCII letters");
    }
  }
}
