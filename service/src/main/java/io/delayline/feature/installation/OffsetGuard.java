package io.delayline.feature.installation;

import io.delayline.feature.journal.JournalEntry.GroupOffsets;
import io.delayline.feature.journal.JournalEntry.SavedOffsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Keeps a replica from reading a delay topic from its beginning after the group has lost its
 * offsets. Kafka cannot tell such a topic from a new one, so the table records each log in which
 * the group has had offsets. A start commits the {@link OffsetBackup} of such a log, and holds the
 * topic if it has none. Thread-safe.
 */
public final class OffsetGuard {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private static final int INTERVALS_PER_SAVE = 60;

  /** How long a start waits for the calls that restore offsets. */
  private static final Duration RESTORE_TIMEOUT = Duration.ofSeconds(15);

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
  private final Set<String> recordedLogs = ConcurrentHashMap.newKeySet();
  private final OffsetBackup backup;

  /**
   * Creates a guard that holds every topic until the first check.
   *
   * @param warnings gets the failed calls
   */
  public OffsetGuard(
      Installation own, StartCheck.Caller caller, InstantSource wall, Consumer<String> warnings) {
    this.own = own;
    this.caller = caller;
    this.wall = wall;
    this.warnings = warnings;
    this.backup = new OffsetBackup(own, wall);
    own.settings().delayTopics().forEach(topic -> open.put(topic, Plain.UNKNOWN));
  }

  /** Whether a partition of this topic must not be read if it has no committed offset. */
  public boolean holds(String topic) {
    return open.getOrDefault(topic, Plain.READABLE) != Plain.READABLE;
  }

  /**
   * Decides which topics are held, and restores lost offsets. A replica must call it before it
   * joins the group, and before its first tick or its settings hide the time of the stop. A command
   * changes nothing.
   *
   * @return a sentence for each topic whose offsets come from the table
   */
  public List<String> start(Pause pause) throws InterruptedException {
    Instant deadline = wall.instant().plus(RESTORE_TIMEOUT);
    List<String> restored = new ArrayList<>();
    while (true) {
      check();
      try {
        own.unreadTopics().forEach(topic -> restore(topic).ifPresent(restored::add));
        return restored;
      } catch (RuntimeException e) {
        warn("Cannot restore the offsets of the consumer group from the table", e);
        if (!Findings.isTransient(e) || wall.instant().isAfter(deadline) || pause.await(INTERVAL)) {
          return restored;
        }
      }
    }
  }

  private Optional<String> restore(String topic) {
    if (own.groups().endOffsets(topic).isEmpty()) {
      return Optional.empty(); // The topic was deleted.
    }
    String log = own.groups().logId(topic);
    Optional<SavedOffsets> saved =
        own.table()
            .offsets(log)
            .flatMap(latest -> backup.find(topic, log, lastRead(topic, latest)));
    if (saved.isEmpty()) {
      return Optional.empty();
    }
    String lost =
        "The consumer group '%s' has lost its offsets in the delay topic '%s'."
            .formatted(own.groupId(), topic);
    String fix = "continues from the offsets that the table saved at " + saved.get().at() + ".";
    if (!own.groups().members(own.groupId()).isEmpty()) {
      String problem =
          "%s No replica reads the topic, because Kafka sets offsets only in a group without members. Stop all replicas, and start them again. The group then %s"
              .formatted(lost, fix);
      open.computeIfPresent(
          topic, (_, it) -> it instanceof Lost ? new Lost(log, Findings.printable(problem)) : it);
      check(); // A member that has just started may have restored them.
      return Optional.empty();
    }
    if (caller == StartCheck.Caller.REPLICA) {
      own.groups().commit(own.groupId(), topic, saved.get().partitions());
    }
    open.replace(topic, Plain.READABLE);
    return Optional.of(
        Findings.printable(
            "%s Kafka deletes them after a week without a reader. A starting replica %s After a crash, any records that were read later are repeated."
                .formatted(lost, fix)));
  }

  /** Decides which topics are held. It calls the table only for a topic without offsets. */
  void check() {
    forEachOpenTopic((topic, hasOffsets) -> {});
  }

  /** Like {@link #check}, and also records and saves the offsets of the topics that have any. */
  public void checkAndRecord() {
    recordOpenTopics();
    save();
  }

  /** Blocks until the pause ends it. It saves the first offsets at once, and then each minute. */
  public void repeat(Pause pause) throws InterruptedException {
    long intervals = 0;
    do {
      int before = open.size();
      recordOpenTopics();
      if (++intervals % INTERVALS_PER_SAVE == 0 || open.size() < before) {
        save();
      }
    } while (!pause.await(INTERVAL));
  }

  private void recordOpenTopics() {
    forEachOpenTopic((topic, hasOffsets) -> {
      if (hasOffsets) {
        recordLog(own.groups().logId(topic));
        open.remove(topic);
      }
    });
  }

  private void recordLog(String log) {
    Optional<GroupOffsets> latest = own.table().offsets(log);
    if (latest.isEmpty() || latest.get().lostAfter().isPresent()) {
      record(latest, log, Optional.empty());
    }
    recordedLogs.add(log);
  }

  private void save() {
    for (String topic : own.settings().delayTopics()) {
      try {
        String log = own.groups().logId(topic);
        // A topic that is recreated while the replica runs has a new log.
        if (backup.save(topic, log) && !recordedLogs.contains(log)) {
          recordLog(log);
        }
      } catch (RuntimeException e) {
        warn("Cannot save the offsets of the consumer group in the table; retrying in a minute", e);
      }
    }
  }

  private void warn(String consequence, RuntimeException cause) {
    warnings.accept(Findings.printable("%s. Cause: %s".formatted(consequence, cause.getMessage())));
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
      warn(Findings.UNCHECKED + "the consumer group has lost its offsets", e);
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
    Instant lastRead = lastRead(topic, latest.get());
    if (latest.get().lostAfter().isEmpty() && caller == StartCheck.Caller.REPLICA) {
      record(latest, log, Optional.of(lastRead)); // This replica's ticks will hide that time.
    }
    return new Lost(log, problem(topic, lastRead));
  }

  /** Returns when the replicas stopped, or else when the topic was removed from their settings. */
  private Instant lastRead(String topic, GroupOffsets latest) {
    if (latest.lostAfter().isPresent()) {
      return latest.lostAfter().get();
    }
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

  /** For a topic that is added again, a recovery would go back to its removal in all topics. */
  private String problem(String topic, Instant lastRead) {
    String time = OffsetReset.format(lastRead);
    boolean wasRemoved =
        own.table().history().stream()
            .anyMatch(
                it -> it.until().isAfter(lastRead) && !it.settings().delayTopics().contains(topic));
    String recovery =
        wasRemoved
            ? ""
            : "run 'delayline recover --yes --damaged-at %s', which finds out what has arrived. If the replicas had consumer lag then, name the time at which it began. To choose the start yourself instead, "
                .formatted(time);
    return Findings.printable(
        "The consumer group '%s' has lost its offsets in the delay topic '%s', which it read until about %s. Kafka deletes them after a week without a reader, and its retention may have deleted unread records too. Starting at the beginning would deliver messages again, so no replica reads the topic, and messages that its records could cancel wait. Stop the replicas and %srun %s. Then start them again."
            .formatted(
                own.groupId(),
                topic,
                time,
                recovery,
                new OffsetReset(own.groupId(), topic).toTime(lastRead)));
  }

  /** Returns one problem for each topic whose offsets are lost. */
  public List<String> problems() {
    return open.values().stream()
        .flatMap(state -> state instanceof Lost lost ? Stream.of(lost.problem()) : Stream.empty())
        .toList();
  }
}
