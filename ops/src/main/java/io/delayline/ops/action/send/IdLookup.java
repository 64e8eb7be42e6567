package io.delayline.ops.action.send;

import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.PrintableText;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.fact.id.IdIndexQuery;
import io.delayline.ops.fact.id.IdRecords;
import io.delayline.ops.fact.id.IdSelector;
import io.delayline.ops.fact.id.IdState;
import io.delayline.ops.fact.id.IdStateReader;
import io.delayline.ops.fact.id.IdVerdict;
import io.delayline.ops.fact.series.StoredSeries;
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What the installation knows about the ids of an input. A failure throws as the table or the
 * cluster does. Not thread-safe.
 */
public final class IdLookup {
  private static final int LATEST_ENTRIES = 20;

  private static final Duration UNREAD_SCAN_TIME = Duration.ofSeconds(3);

  enum Status {
    ABSENT,
    /** All its messages are purged, and none was cancelled or delivered. */
    PURGED,
    KNOWN
  }

  /** What an id has to replace. */
  enum Waiting {
    NOTHING,
    MESSAGE,
    SERIES,
    /** A replacement would leave only one of them. */
    SEVERAL_MESSAGES,
    /** A replacement could come too late, and both messages would arrive. */
    ALMOST_DUE,
    /** No request can name the message. */
    GENERATED_ID
  }

  /**
   * What a replacement would find.
   *
   * @param due that of a {@link Waiting#MESSAGE}
   */
  record Replaced(Waiting waiting, Optional<Instant> due) {
    Replaced(Waiting waiting) {
      this(waiting, Optional.empty());
    }
  }

  /**
   * What is known about the id of one line.
   *
   * @param entries those that are neither expired nor purged
   * @param isPartial whether the id may have earlier entries
   */
  record Facts(Status status, List<IndexEntry> entries, boolean isPartial, Replaced replaced) {
    /** Only a known id has something to replace. */
    Facts withReplaced(Supplier<Replaced> read) {
      return status == Status.KNOWN ? new Facts(status, entries, isPartial, read.get()) : this;
    }
  }

  /** The entries that the replicas will write for the records that they have not committed. */
  record Unread(Map<IndexKey, List<IndexEntry>> entries, boolean isComplete) {}

  private final IdStateReader reader;
  private final GeneratedIds generated;

  /**
   * @param reader should share its reads of markers
   */
  public IdLookup(IdStateReader reader) {
    this.reader = reader;
    this.generated = new GeneratedIds(reader);
  }

  IdRecords records() {
    return reader.records();
  }

  /** Returns why a target's ids cannot be looked up; empty if they can. */
  Optional<String> obstacle(String target) {
    return records()
        .settings()
        .warning()
        .or(() ->
            reader.isIndexed(target)
                ? Optional.empty()
                : Optional.of(
                    "The id index is off for the target %s."
                        .formatted(PrintableText.quoted(target))));
  }

  /** Returns the facts in the order of the lines, each of which must have an indexed id. */
  List<Facts> read(List<OutgoingRecord> lines, boolean needsWaiting) {
    reader.withdrawals().renew();
    Map<IndexKey, IdIndexQuery.Entries> indexed =
        reader.latestEntries(
            lines.stream().map(IdLookup::keyOf).distinct().toList(), LATEST_ENTRIES);
    Function<OutgoingRecord, IdIndexQuery.Entries> ofLine =
        line -> Objects.requireNonNull(indexed.get(keyOf(line)));
    Map<IndexKey, IndexEntry> unindexed =
        generated.find(lines.stream().filter(line -> ofLine.apply(line).list().isEmpty()).toList());
    return ConcurrentReads.map(
        lines,
        line -> {
          IndexKey key = keyOf(line);
          IndexEntry own = unindexed.get(key);
          if (own != null) {
            return facts(own.key(), new IdIndexQuery.Entries(List.of(own), false))
                .withReplaced(() -> new Replaced(Waiting.GENERATED_ID));
          }
          Facts facts = facts(key, ofLine.apply(line));
          return needsWaiting ? facts.withReplaced(() -> replaced(key)) : facts;
        });
  }

  private static IndexKey keyOf(OutgoingRecord line) {
    return line.indexKey().orElseThrow();
  }

  /** Returns the facts of an id with all its entries, however many there are. */
  Facts readAll(IndexKey key) {
    List<IndexEntry> all = reader.table().stores().idIndex().entriesOf(key, Integer.MAX_VALUE);
    return facts(key, new IdIndexQuery.Entries(all, false));
  }

  private Facts facts(IndexKey key, IdIndexQuery.Entries stored) {
    List<IndexEntry> live = stored.list().stream().filter(each -> !isExpired(each)).toList();
    List<IndexEntry> kept =
        live.stream().filter(each -> !reader.withdrawals().isPurged(each)).toList();
    boolean isGone =
        kept.stream().allMatch(each -> each.kind() == EntryKind.MESSAGE && each.message().isEmpty())
            && (live.isEmpty() || kept.size() < live.size())
            && live.stream()
                .flatMap(each -> each.message().stream())
                .noneMatch(each -> !each.series() && reader.withdrawals().hasCancel(each));
    if (isGone && stored.isPartial()) {
      return readAll(key);
    }
    return new Facts(
        !isGone ? Status.KNOWN : live.isEmpty() ? Status.ABSENT : Status.PURGED,
        kept,
        stored.isPartial(),
        new Replaced(Waiting.NOTHING));
  }

  /** DynamoDB deletes an expired entry at no fixed time. That of a series has no fixed expiry. */
  private boolean isExpired(IndexEntry entry) {
    return !entry.isSeries()
        && entry
            .expiry(entry.position().timestamp(), reader.config().parking().ttlGrace())
            .isBefore(reader.wall().instant());
  }

  /** Call it before {@link #read}, so that no record is missed on its way into the index. */
  Unread unread(Set<IndexKey> keys) {
    Map<IndexKey, List<IndexEntry>> entries = new HashMap<>();
    boolean isComplete =
        records()
            .scanUnread(
                keys::contains,
                UNREAD_SCAN_TIME,
                record -> {
                  if (records().decode(record) instanceof IndexedRecord(IndexEntry entry, _)) {
                    List<IndexEntry> ofId =
                        entries.computeIfAbsent(entry.key(), _ -> new ArrayList<>());
                    ofId.add(entry);
                    if (ofId.size() > LATEST_ENTRIES) {
                      ofId.removeFirst();
                    }
                  }
                  return true;
                });
    return new Unread(entries, isComplete);
  }

  /**
   * Returns whether the line's id has a message that is neither cancelled nor purged, and the line
   * has that due time or a relative one. Thread-safe.
   */
  boolean isRepeat(OutgoingRecord line, Facts facts, List<IndexEntry> unread) {
    Optional<Instant> due = line.fixedDue();
    return Stream.concat(
            facts.entries().stream(),
            unread.stream().filter(each -> !reader.withdrawals().isPurged(each)))
        .flatMap(each -> each.message().stream())
        .filter(message -> !message.series() && due.stream().allMatch(message.due()::equals))
        .filter(message -> !hasRequestAfter(unread, message.position()))
        .anyMatch(message -> !reader.withdrawals().hasCancel(message));
  }

  /** Returns whether one of the entries cancels or replaces, by id, what a record has scheduled. */
  boolean hasRequestAfter(List<IndexEntry> entries, RecordPosition record) {
    return entries.stream()
        .filter(each -> each.kind() == EntryKind.REQUEST && !each.position().equals(record))
        .anyMatch(each -> reader.withdrawals().writeOrder().isAfter(each.position(), record));
  }

  private Replaced replaced(IndexKey key) {
    IdState state =
        reader.read(List.of(new IdSelector(key.topic(), key.id(), Optional.empty(), null)));
    Instant now = reader.wall().instant();
    return switch (state.verdict(now)) {
      case IdVerdict.SeriesRunning _ -> new Replaced(ofSeries(state.series().orElseThrow()));
      case IdVerdict.Pending _ -> ofMessages(key.topic(), state.active(), now);
      default -> new Replaced(Waiting.NOTHING);
    };
  }

  private Waiting ofSeries(StoredSeries series) {
    return switch (reader.series().view(series, 0).state()) {
      case ACTIVE, OVERDUE, UNKNOWN -> Waiting.SERIES;
      case STOPPED, PURGED, ENDED -> Waiting.NOTHING;
    };
  }

  private Replaced ofMessages(String target, List<IndexedMessage> active, Instant now) {
    PurgeRules purges = reader.withdrawals().purges().rules();
    List<IndexedMessage> pending =
        active.stream()
            .filter(each -> each.due().isAfter(now))
            .filter(each -> purges.find(target, each.position().timestamp(), each.due()).isEmpty())
            .toList();
    Instant inTime = now.plus(reader.config().cancelPolicy().guaranteedMargin());
    if (pending.stream().map(IndexedMessage::subject).distinct().count() > 1) {
      return new Replaced(Waiting.SEVERAL_MESSAGES);
    } else if (pending.isEmpty()) {
      return new Replaced(Waiting.NOTHING);
    }
    return pending.stream().allMatch(each -> each.canBeCancelled() && each.due().isAfter(inTime))
        ? new Replaced(Waiting.MESSAGE, Optional.of(pending.getFirst().due()))
        : new Replaced(Waiting.ALMOST_DUE);
  }
}
