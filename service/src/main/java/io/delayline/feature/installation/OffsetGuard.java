package io.delayline.feature.installation;

import io.delayline.feature.journal.JournalEntry.GroupOffsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Keeps a replica from reading a delay topic from its beginning after the group has lost its
 * offsets. Kafka cannot tell such a topic from a new one, so the table records each log in which
 * the group has had offsets. Thread-safe.
 */
public final class OffsetGuard {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** The format that {@code kafka-consumer-groups.sh} reads. */
  private static final DateTimeFormatter KAFKA_TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

  /** The state of a topic whose offsets the table has yet to record. */
  private sealed interface TopicState {}

  private enum Plain implements TopicState {
    /** Nothing is known yet, so the topic is held. */
    UNKNOWN,
    /** The topic has offsets, or no record that could be repeated. */
    READABLE
  }

  /** The topic is held until the group has offsets in it, or until it is recreated. */
  private record Lost(String log, String problem) implements TopicState {}

  private final Installation own;
  private final StartCheck.Caller caller;
  private final InstantSource wall;
  private final Consumer<String> warnings;
  private final Map<String, TopicState> open = new ConcurrentSkipListMap<>();

  /**
   * Creates a guard that holds every topic until the first check.
   *
   * @param warnings gets the failed readings
   */
  public OffsetGuard(
      Installation own, StartCheck.Caller caller, InstantSource wall, Consumer<String> warnings) {
    this.own = own;
    this.caller = caller;
    this.wall = wall;
    this.warnings = warnings;
    own.settings().delayTopics().forEach(topic -> open.put(topic, Plain.UNKNOWN));
  }

  /** Whether a partition of this topic must not be read if it has no committed offset. */
  public boolean holds(String topic) {
    return open.getOrDefault(topic, Plain.READABLE) != Plain.READABLE;
  }

  /** Decides which topics are held. It calls the table only for a topic without offsets. */
  public void check() {
    forEachOpenTopic((topic, hasOffsets) -> {});
  }

  /** Like {@link #check}, and also records the topics that have offsets. */
  public void checkAndRecord() {
    forEachOpenTopic((topic, hasOffsets) -> {
      if (hasOffsets) {
        String log = own.groups().logId(topic);
        Optional<GroupOffsets> latest = own.table().offsets(log);
        if (latest.isEmpty() || latest.get().lostAfter().isPresent()) {
          record(latest, log, Optional.empty());
        }
        open.remove(topic);
      }
    });
  }

  /** Blocks until the table has recorded the offsets of all topics. */
  public void repeat(Pause pause) throws InterruptedException {
    do {
      checkAndRecord();
    } while (!open.isEmpty() && !pause.await(INTERVAL));
  }

  private synchronized void forEachOpenTopic(BiConsumer<String, Boolean> action) {
    if (open.isEmpty()) {
      return;
    }
    Set<String> topics = Set.copyOf(open.keySet());
    attempt(
        topics,
        () -> {
          Set<String> committed = own.groups().committedTopics(own.groupId());
          for (String topic : topics) {
            attempt(
                Set.of(topic),
                () -> {
                  open.put(
                      topic, committed.contains(topic) ? Plain.READABLE : withoutOffsets(topic));
                  action.accept(topic, committed.contains(topic));
                });
          }
        });
  }

  /** A denied reading will not succeed later, so it holds no topic that is not known to be lost. */
  private void attempt(Set<String> topics, Runnable reading) {
    try {
      reading.run();
    } catch (RuntimeException e) {
      warnings.accept(
          Findings.printable(
              "%sthe consumer group has lost its offsets. Cause: %s"
                  .formatted(Findings.UNCHECKED, e.getMessage())));
      if (!Findings.isTransient(e)) {
        topics.forEach(
            topic -> open.computeIfPresent(topic, (_, it) -> it instanceof Lost ? it : null));
      }
    }
  }

  private TopicState withoutOffsets(String topic) {
    TopicState state = open.getOrDefault(topic, Plain.READABLE);
    if (state == Plain.READABLE) {
      return state;
    }
    String log = own.groups().logId(topic);
    if (state instanceof Lost lost && lost.log().equals(log)) {
      return state;
    }
    Optional<GroupOffsets> latest = own.table().offsets(log);
    // The offsets are read again, because another replica may have committed the first ones since.
    if (latest.isEmpty()
        || !own.groups().hasRecords(topic)
        || !own.unreadTopics().contains(topic)) {
      return Plain.READABLE;
    }
    Instant lastRead = latest.get().lostAfter().orElseGet(() -> lastRead(topic));
    if (latest.get().lostAfter().isEmpty() && caller == StartCheck.Caller.REPLICA) {
      record(latest, log, Optional.of(lastRead)); // This replica's ticks will hide that time.
    }
    return new Lost(log, problem(topic, lastRead));
  }

  /** Returns when the replicas stopped, or else when the topic was removed from their settings. */
  private Instant lastRead(String topic) {
    Instant removed =
        own.table().history().reversed().stream()
            .filter(period -> period.settings().delayTopics().contains(topic))
            .map(InstallationTable.RecordedPeriod::until)
            .findFirst()
            .orElse(Instant.MAX);
    Instant stopped = own.table().lastTick(own.settings()).orElse(Instant.MAX);
    return Collections.min(List.of(removed, stopped, wall.instant()));
  }

  private void record(Optional<GroupOffsets> latest, String log, Optional<Instant> lostAfter) {
    own.table()
        .journal()
        .put(new GroupOffsets(InstallationTable.after(latest, wall), log, lostAfter));
  }

  /** A recovery sets the offsets only if the group has none in any topic. */
  private String problem(String topic, Instant lastRead) {
    String time = KAFKA_TIME.format(lastRead);
    String recovery =
        own.unreadTopics().equals(own.settings().delayTopics())
            ? "run 'delayline recover --yes --damaged-at %s', which finds out what has arrived. If the replicas had consumer lag then, name the time at which it began. To choose the start yourself instead, "
                .formatted(time)
            : "";
    return Findings.printable(
        "The consumer group '%1$s' has lost its offsets in the delay topic '%2$s', which it read until about %3$s. Kafka deletes them after a week without a reader, and its retention may have deleted unread records too. Starting at the beginning would deliver messages again, so no replica reads the topic, and messages that its records could cancel wait. Stop the replicas and %4$srun 'kafka-consumer-groups.sh --bootstrap-server BROKERS --group %1$s --topic %2$s --reset-offsets --to-datetime %3$s --execute'. Then start them again."
            .formatted(own.groupId(), topic, time, recovery));
  }

  /** Returns one problem for each topic whose offsets are lost. */
  public List<String> problems() {
    return open.values().stream()
        .flatMap(state -> state instanceof Lost lost ? Stream.of(lost.problem()) : Stream.empty())
        .toList();
  }
}
