package io.delayline.client.spring;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;

/** Captures what {@link DelayedRetryRecoverer} logs, until it is closed. */
final class RecovererLog implements AutoCloseable {
  private final Logger logger = Logger.getLogger(DelayedRetryRecoverer.class.getName());
  private final List<String> warnings = new CopyOnWriteArrayList<>();

  RecovererLog() {
    logger.setFilter(line -> !warnings.add(line.getMessage()));
  }

  List<String> warnings() {
    return warnings;
  }

  @Override
  public void close() {
    logger.setFilter(null);
  }
}
