package io.delayline.testrelay;

import io.delayline.config.Config;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.action.purge.PurgeEditor;
import io.delayline.ops.base.Deadline;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.RateLimitedLogger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads and delivers records in real time, and on request advances or resets the clock. One lock
 * serializes these actions, so no record is read while the clock moves. Thread-safe.
 */
final class TestRelay {
  /** An advance waits this long for the lock, and a message can be this late in real time. */
  private static final Duration POLL_TIMEOUT = Duration.ofMillis(20);

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  /** How long an advance waits for the end of a transaction, and repeats failed sends. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(5);

  private static final String FULL =
      "The waiting messages and cancels have reached the limit of %d bytes, so the test relay reads"
          + " no further records, and holds back the messages that those could cancel."
          + " Reset it, or raise DELAYLINE_MAX_IN_FLIGHT_BYTES and the heap.";

  /** The records that were written before the time lie below these offsets. */
  private record EndOffsets(Instant time, Map<TopicPartition, Long> offsets) {}

  private final Config config;
  private final TestCluster cluster;
  private final DelayTopicReader reader;
  private final OutputPorts ports;
  private final TestClock clock;
  private final RateLimitedLogger warnings;
  private final ReentrantLock lock = new ReentrantLock(true);
  private MessageScheduler scheduler;
  private Optional<EndOffsets> unreached = Optional.empty();
  private Deadline nextRetry = Deadline.after(RETRY_INTERVAL);

  /** Starts at the end of the delay topics, so that a restart repeats no earlier test's records. */
  TestRelay(
      Config config,
      TestCluster cluster,
      DelayTopicReader reader,
      OutputPorts ports,
      RateLimitedLogger warnings) {
    this.config = config;
    this.cluster = cluster;
    this.reader = reader;
    this.ports = ports;
    this.clock = reader.clock();
    this.warnings = warnings;
    this.scheduler = new MessageScheduler(config, ports, warnings);
    scheduler.setReadUpTo(clock.now());
    reader.seek(cluster.endOffsets());
  }

  TestClock.Reading readClock() {
    return clock.read();
  }

  /** Waits briefly for records, and delivers what is due. */
  void runOnce() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      if (scheduler.isFull()) {
        warnings.log("full", FULL.formatted(config.inFlight().bytesPerSide()));
        Thread.sleep(POLL_TIMEOUT);
        scheduler.runUntil(clock.now());
      } else {
        poll(Optional::of);
      }
      unreached
          .filter(ends -> reader.firstBehind(ends.offsets()).isEmpty())
          .ifPresent(ends -> setReadUpTo(ends.time()));
      if (nextRetry.hasPassed()) {
        retry(clock.now());
        nextRetry = Deadline.after(RETRY_INTERVAL);
        sampleEndOffsets();
      }
      scheduler.failure().ifPresent(cause -> warnings.log("send", cause + ". Retrying."));
    } catch (KafkaException | ServiceUnavailableException e) {
      warnings.log("read", "Reading the delay topics failed and is retried: " + e.getMessage());
      Thread.sleep(POLL_TIMEOUT);
    } finally {
      lock.unlock();
    }
  }

  private void sampleEndOffsets() {
    if (config.cancellation().mode() != Config.CancelMode.OFF) {
      unreached = Optional.empty();
      var ends = new EndOffsets(clock.now(), cluster.endOffsets());
      reader.followChanges(ends.offsets());
      unreached = Optional.of(ends);
    }
  }

  private void setReadUpTo(Instant time) {
    scheduler.setReadUpTo(time);
    unreached = Optional.empty();
  }

  /**
   * Reads the delay topics to their end, moves the clock, and waits until Kafka has acknowledged
   * all that is due.
   *
   * @return the missing or unauthorized target topics for which due messages are waiting
   */
  Set<String> advance(Duration by) throws InterruptedException {
    return advance(() -> by);
  }

  /** Asks for the distance repeatedly, because the clock runs on while the topics are read. */
  private Set<String> advance(Supplier<Duration> distance) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      clock.checkAdvance(distance.get());
      cluster.requireNoRealRelay();
      readUntil(cluster.endOffsets(), Optional::of);
      retry(clock.now());
      scheduler.checkOccurrences(clock.now().plus(distance.get()));
      clock.advance(distance.get());
      Thread.sleep(1); // A record that is sent from now on has a later timestamp than the advance.
      setReadUpTo(clock.now());
      deliverUntil(clock.now());
      return scheduler.awaitedTargets();
    } finally {
      lock.unlock();
    }
  }

  /** Like {@link #advance(Duration)}. Throws {@link IllegalArgumentException} for a past time. */
  Set<String> advanceTo(Instant time) throws InterruptedException {
    Instant now = clock.now();
    if (time.isBefore(now)) {
      throw new IllegalArgumentException(
          "The clock cannot move back from %s to %s. It starts at real time and keeps running, so choose a later time, or reset it first."
              .formatted(now, time));
    }
    return advance(() -> clock.until(time));
  }

  /** Lists or changes the purges. A reset removes them. */
  <T> T editPurges(Function<PurgeEditor, T> edit) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      return edit.apply(
          new PurgeEditor(scheduler.purges(), clock::now, PurgeEditor.lifetime(config)));
    } finally {
      lock.unlock();
    }
  }

  /**
   * Drops all messages, including those that have not been read yet, and the clock's offset.
   *
   * @return the offsets at which reading continues
   */
  Map<TopicPartition, Long> reset() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      Map<TopicPartition, Long> ends = cluster.endOffsets();
      reader.seek(ends);
      scheduler = new MessageScheduler(config, ports, warnings);
      clock.reset();
      setReadUpTo(clock.now());
      return ends;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Resets, and reads the records with a timestamp in this inclusive range again. Their timestamps
   * move so that the range ends now, or a series would begin with an overdue occurrence.
   */
  void resetAndReplay(Instant from, Instant to) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      cluster.requireNoRealRelay();
      replay(reset(), from, to);
    } finally {
      lock.unlock();
    }
  }

  private void replay(Map<TopicPartition, Long> ends, Instant from, Instant to) {
    long shiftMillis = Math.max(0, Duration.between(to, clock.now()).toMillis());
    Instant resetAt = clock.now();
    setReadUpTo(from.plusMillis(shiftMillis));
    try {
      reader.rewind(from);
      readUntil(
          ends,
          record -> {
            Instant time = record.timestamp();
            return isBefore(record, ends) && !time.isBefore(from) && !time.isAfter(to)
                ? Optional.of(DelayTopicReader.withTimestamp(record, time.plusMillis(shiftMillis)))
                : Optional.empty();
          });
    } finally {
      reader.seek(ends);
      setReadUpTo(resetAt);
    }
  }

  private void readUntil(
      Map<TopicPartition, Long> ends, Function<SourceRecord, Optional<SourceRecord>> selector) {
    unreached = Optional.empty(); // Its partitions may no longer exist.
    reader.followChanges(ends);
    Deadline stalled = Deadline.after(MAX_WAIT);
    for (Optional<TopicPartition> behind = reader.firstBehind(ends);
        behind.isPresent();
        behind = reader.firstBehind(ends)) {
      if (scheduler.isFull()) {
        throw notAdvanced(FULL.formatted(config.inFlight().bytesPerSide()));
      }
      if (poll(selector).stream().anyMatch(record -> isBefore(record, ends))) {
        stalled = Deadline.after(MAX_WAIT);
      } else if (stalled.hasPassed()) {
        throw notAdvanced(
            "Partition %s could not be read to its end within %d s, most likely because a transaction is open on it. Commit or abort the transaction first."
                .formatted(behind.get(), MAX_WAIT.toSeconds()));
      }
    }
  }

  private static boolean isBefore(SourceRecord record, Map<TopicPartition, Long> ends) {
    var partition = new TopicPartition(record.origin().topic(), record.origin().partition());
    return record.origin().offset() < ends.getOrDefault(partition, 0L);
  }

  private static ConfigurationException notAdvanced(String reason) {
    return new ConfigurationException("The clock has not moved. " + reason);
  }

  /**
   * Polls once, and schedules the records that the selector returns. The selector maps each record
   * that was read to the record to process, or to empty to skip it.
   */
  private List<SourceRecord> poll(Function<SourceRecord, Optional<SourceRecord>> selector) {
    List<SourceRecord> records = reader.poll(POLL_TIMEOUT);
    Instant now = clock.now();
    records.forEach(record -> selector.apply(record).ifPresent(each -> scheduler.add(each, now)));
    scheduler.runUntil(now);
    return records;
  }

  private void retry(Instant now) {
    scheduler.scheduleRetries(now);
    scheduler.runUntil(now);
  }

  private void deliverUntil(Instant time) throws InterruptedException {
    Deadline deadline = Deadline.after(MAX_WAIT);
    scheduler.runUntil(time);
    retry(time); // A message that waits for its target may have expired by now.
    while (scheduler.failure().isPresent()) {
      if (deadline.hasPassed()) {
        throw new ServiceUnavailableException(
            "The clock has moved, but %s. They are retried; to wait for them, advance by 0s."
                .formatted(scheduler.failure().get()));
      }
      Thread.sleep(POLL_TIMEOUT);
      retry(time);
    }
  }
}
