package io.delayline.feature.installation;

import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.backlog.BacklogStore;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.JournalEntry.GroupOffsets;
import io.delayline.feature.journal.JournalEntry.Owner;
import io.delayline.feature.journal.JournalStore;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.order.DelayTopicLog;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.park.ParkedStore;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What a table says about the installation that uses it. Every method reads the table, and throws
 * {@link io.delayline.model.ServiceUnavailableException} if that fails.
 *
 * @param createdAt asks DynamoDB when it has created the table
 * @param parser reads the values of a settings entry in the journal
 */
public record InstallationTable(
    String name,
    Supplier<Instant> createdAt,
    JournalStore journal,
    MarkerStore markers,
    CheckpointStore checkpoints,
    BacklogStore backlog,
    ParkedStore rows,
    SeriesStore series,
    PurgeStore purges,
    Function<Map<String, String>, InstallationSettings> parser) {

  /**
   * Settings that replicas have recorded.
   *
   * @param until when the next settings were recorded; {@link Instant#MAX} for the latest
   */
  record RecordedPeriod(InstallationSettings settings, Instant until) {}

  /** Returns the recorded settings, oldest first. Releases before 0.5.0 recorded none. */
  List<RecordedPeriod> history() {
    List<JournalEntry.Settings> entries = entries();
    return IntStream.range(0, entries.size())
        .mapToObj(i ->
            new RecordedPeriod(
                parser.apply(entries.get(i).values()),
                i + 1 < entries.size() ? entries.get(i + 1).at() : Instant.MAX))
        .toList();
  }

  private List<JournalEntry.Settings> entries() {
    return journal.read(JournalEntry.Settings.class, Instant.EPOCH);
  }

  Optional<InstallationSettings> latestSettings() {
    return entries().reversed().stream().findFirst().map(entry -> parser.apply(entry.values()));
  }

  boolean isUnused() {
    return entries().isEmpty() && checkpoints.frontier().isEmpty() && owner().isEmpty();
  }

  /** Returns the latest move, or else the first claim. */
  Optional<Owner> owner() {
    List<Owner> all = journal.read(Owner.class, Instant.EPOCH);
    return all.reversed().stream().filter(Owner::isMove).findFirst().or(all.stream()::findFirst);
  }

  /** Returns the latest entry for a log; empty if the group is not known to have read it. */
  public Optional<GroupOffsets> offsets(String log) {
    return Stream.concat(
            offsetsBeforeOwner().stream(), journal.read(GroupOffsets.class, Instant.EPOCH).stream())
        .filter(entry -> entry.log().equals(log))
        .reduce((_, later) -> later);
  }

  /**
   * Infers the entries that 0.8.0 and earlier did not write from the logs that they have read. Once
   * the table has an owner, a stored log may be a new one without offsets, so the result is empty.
   */
  List<GroupOffsets> offsetsBeforeOwner() {
    List<DelayTopicLog> logs = markers.readTopicLogs();
    return owner().isPresent()
        ? List.of()
        : logs.stream()
            .filter(log -> log.cluster().isPresent())
            .map(log -> new GroupOffsets(Instant.EPOCH, log.id(), Optional.empty()))
            .toList();
  }

  /** Returns the time for an entry that must sort after another, whatever the clocks say. */
  static Instant after(Optional<? extends JournalEntry> previous, InstantSource wall) {
    Instant now = Instant.ofEpochMilli(wall.millis());
    return previous.map(entry -> entry.at().plusMillis(1)).filter(now::isBefore).orElse(now);
  }

  /**
   * Returns the time of the last tick that a replica has handled.
   *
   * @param assumed the settings of the table's replicas, unless they have recorded theirs
   */
  Optional<Instant> lastTick(InstallationSettings assumed) {
    return checkpoints
        .frontier()
        .map(frontier ->
            TableActivity.lastTick(frontier.second(), latestSettings().orElse(assumed)));
  }

  /** Whether the backlog counts show messages that were not promoted yet. */
  boolean hasParkedMessages() {
    return checkpoints
        .frontier()
        .filter(frontier -> dueSecondsFrom(frontier.second()).findAny().isPresent())
        .isPresent();
  }

  /** Whether this table is a backup of the other, or was recovered from it. */
  boolean sharesHistoryWith(InstallationTable other) {
    return !Collections.disjoint(entries(), other.entries());
  }

  /**
   * Returns the Kafka cluster whose delay topics were read last, if the table has recorded it.
   *
   * @param cluster the cluster to prefer if the logs do not show which of two was used later
   * @param topics the topics to consider besides those in the recorded settings. Other topics were
   *     removed, so their logs are out of date.
   */
  Optional<String> cluster(String cluster, Set<String> topics) {
    Optional<Set<String>> recorded = latestSettings().map(InstallationSettings::delayTopics);
    return markers.readTopicLogs().stream()
        .filter(log ->
            topics.contains(log.topic())
                || recorded.map(names -> names.contains(log.topic())).orElse(true))
        .max(
            Comparator.comparing(DelayTopicLog::since)
                .thenComparing(log -> log.cluster().equals(Optional.of(cluster))))
        .flatMap(DelayTopicLog::cluster);
  }

  /**
   * Returns the epoch seconds in which messages are due according to the backlog counts, in
   * ascending order from the given second.
   */
  LongStream dueSecondsFrom(long second) {
    return backlog.read(second, Long.MAX_VALUE).stream()
        .filter(minute -> minute.records() > 0)
        .flatMapToLong(BacklogMinute::dueSeconds)
        .filter(due -> due >= second);
  }
}
