package io.delayline.feature.journal;

import io.delayline.feature.journal.JournalEntry.QueueSettings;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.Host;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the queues' attributes in the journal, so that a recovery can create a deleted queue as it
 * was. They can change without a restart of the replicas. Not thread-safe.
 */
public final class QueueSettingsRecorder {
  private static final Logger log = LoggerFactory.getLogger(QueueSettingsRecorder.class);
  private static final Duration INTERVAL = Duration.ofMinutes(10);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

  private final List<String> queues;
  private final QueueSettingsReader reader;
  private final JournalStore store;
  private final Host host;
  private long dueNanos;

  public QueueSettingsRecorder(
      List<String> queues, QueueSettingsReader reader, JournalStore store, Host host) {
    this.queues = queues;
    this.reader = reader;
    this.store = store;
    this.host = host;
    this.dueNanos = host.nanos().getAsLong();
  }

  /**
   * Records the attributes that have changed, if a comparison is due. Returns whether it was due.
   */
  public boolean recordIfDue() {
    if (host.nanos().getAsLong() - dueNanos < 0) {
      return false;
    }
    Duration pause = RETRY_DELAY;
    try {
      queues.forEach(this::recordIfChanged);
      pause = INTERVAL;
    } catch (ServiceUnavailableException e) { // CallFailureMonitor reports a persistent failure.
      log.debug("Recording the attributes of the queues failed", e);
    } finally {
      dueNanos = host.nanos().getAsLong() + pause.toNanos();
    }
    return true;
  }

  private void recordIfChanged(String queue) {
    Map<String, String> attributes = reader.read(queue);
    if (attributes.isEmpty()) {
      return;
    }
    List<QueueSettings> history = QueueSettings.history(store, queue);
    if (history.isEmpty() || !history.getLast().attributes().equals(attributes)) {
      long last = history.isEmpty() ? 0 : history.getLast().at().toEpochMilli();
      Instant at = Instant.ofEpochMilli(Math.max(host.wall().millis(), last + 1));
      store.put(new QueueSettings(at, QueueSettings.nameOf(queue), attributes));
    }
  }
}
