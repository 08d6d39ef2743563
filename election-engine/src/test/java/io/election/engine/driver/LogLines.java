package io.election.engine.driver;

import io.election.api.log.LogQueue;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/** What is logged from INFO on, as long as it is open. */
final class LogLines extends Handler implements AutoCloseable {

  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Logger LOGGER = Logger.getLogger("io.election");

  private final List<String> told = new CopyOnWriteArrayList<>();

  private final List<Throwable> thrown = new CopyOnWriteArrayList<>();

  List<String> told() {
    LogQueue.shared().flush(PATIENCE);
    return told;
  }

  /** What was logged beside each line, or null. */
  List<Throwable> thrown() {
    LogQueue.shared().flush(PATIENCE);
    return thrown;
  }

  static LogLines open() {
    LogQueue.shared().flush(PATIENCE);
    LogLines lines = new LogLines();
    LOGGER.addHandler(lines);
    return lines;
  }

  @Override
  public void publish(LogRecord line) {
    if (line.getLevel().intValue() >= Level.INFO.intValue()) {
      told.add(line.getLevel().getName() + " " + new SimpleFormatter().formatMessage(line));
      thrown.add(line.getThrown());
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    LogQueue.shared().flush(PATIENCE);
    LOGGER.removeHandler(this);
  }
}
