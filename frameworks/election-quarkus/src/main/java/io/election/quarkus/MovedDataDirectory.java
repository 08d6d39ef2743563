package io.election.quarkus;

import io.election.member.keys.KeySpelling;
import io.election.member.keys.Settings;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;

/**
 * Keeps a node from leaving its record behind. Version 0.1.0 misread {@code election.data-dir} in
 * some files, such as behind a byte order mark, and kept the record elsewhere. A node that now
 * reads the key rightly would start without its term and its vote.
 */
public final class MovedDataDirectory {

  private static final String KEY = "election.data-dir";
  private static final String FORMER = "io.election.former.directory";

  private MovedDataDirectory() {}

  /**
   * The keys of a file, and a hidden one if version 0.1.0 finds another directory in it.
   *
   * @param formerText the text of the file as that version decodes it
   */
  public static Map<String, String> mark(Map<String, String> keys, String formerText) {
    String key = keys.containsKey(KEY) ? KEY : KeySpelling.asVariable(KEY);
    if (!keys.containsKey(key)) {
      return keys;
    }
    Properties formerKeys = new Properties();
    try {
      formerKeys.load(new StringReader(formerText));
    } catch (IOException | IllegalArgumentException neverStarted) {
      return keys;
    }
    String former = formerKeys.getProperty(key, Settings.defaults().get(KEY)).strip();
    Map<String, String> marked = new HashMap<>(keys);
    if (!former.equals(keys.get(key))) {
      marked.put(FORMER, former);
    }
    return marked;
  }

  /**
   * Refuses a start in a new directory while the former one exists.
   *
   * @param directory of this node, below {@code election.data-dir}
   */
  static void refuse(SmallRyeConfig config, Path directory) {
    ConfigValue former = config.getConfigValue(FORMER);
    if (former.getValue() == null
        || !Objects.equals(former.getSourceName(), config.getConfigValue(KEY).getSourceName())
        || Files.exists(directory)) {
      return;
    }
    try {
      Path before = Path.of(former.getValue()).resolve(String.valueOf(directory.getFileName()));
      if (Files.isDirectory(before)) {
        throw new StartRefused(
            "an earlier version misread %s and kept this node's record in %s; move that directory to %s",
            KEY, before, directory);
      }
    } catch (InvalidPathException impossible) {
      // No record can be in a directory that has no name here.
    }
  }
}
