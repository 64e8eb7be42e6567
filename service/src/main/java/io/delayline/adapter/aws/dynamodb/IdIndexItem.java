package io.delayline.adapter.aws.dynamodb;

import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.NUMBER;
import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.TEXT;
import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.TEXT_MAP;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.feature.requests.series.IntervalPhase;
import io.delayline.feature.requests.series.SeriesContinuation;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.model.ApplicationId;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.enhanced.dynamodb.TableSchema;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * The table item that holds one entry of the id index or of the {@link SeriesList}. See
 * docs/maintainer/storage.md.
 */
final class IdIndexItem extends AbstractKeyedItem {
  static final TableSchema<IdIndexItem> SCHEMA =
      new ItemSchemaBuilder<>(IdIndexItem.class, IdIndexItem::new)
          .add(TEXT, TableAttributes.BY, it -> it.by, (it, v) -> it.by = v)
          .add(NUMBER, TableAttributes.CREATED, it -> it.created, (it, v) -> it.created = v)
          .add(NUMBER, TableAttributes.DUE, it -> it.due, (it, v) -> it.due = v)
          .add(NUMBER, TableAttributes.MOVED_FROM, it -> it.movedFrom, (it, v) -> it.movedFrom = v)
          .add(NUMBER, TableAttributes.SKIP, it -> it.skip, (it, v) -> it.skip = v)
          .add(TEXT, TableAttributes.ID_SUFFIX, it -> it.idSuffix, (it, v) -> it.idSuffix = v)
          .add(NUMBER, TableAttributes.EXPIRES_AT, it -> it.expiresAt, (it, v) -> it.expiresAt = v)
          .add(TEXT_MAP, TableAttributes.SCHEDULE, it -> it.schedule, (it, v) -> it.schedule = v)
          .add(TEXT, TableAttributes.SUBJECT, it -> it.subject, (it, v) -> it.subject = v)
          .add(NUMBER, TableAttributes.CLAIMED, it -> it.claimed, (it, v) -> it.claimed = v)
          .add(
              NUMBER,
              TableAttributes.STARTS_AFTER,
              it -> it.startsAfter,
              (it, v) -> it.startsAfter = v)
          .add(NUMBER, TableAttributes.ENDS_AT, it -> it.endsAt, (it, v) -> it.endsAt = v)
          .add(NUMBER, TableAttributes.STORED, it -> it.stored, (it, v) -> it.stored = v)
          .add(NUMBER, TableAttributes.CLAIMED_AT, it -> it.claimedAt, (it, v) -> it.claimedAt = v)
          .add(
              NUMBER,
              TableAttributes.CONTINUED_AT,
              it -> it.continuedAt,
              (it, v) -> it.continuedAt = v)
          .add(TEXT, TableAttributes.KEPT, it -> it.kept, (it, v) -> it.kept = v)
          .build();

  private @Nullable String by;
  private @Nullable Long created;
  private @Nullable Long due;
  private @Nullable Long movedFrom;
  private @Nullable Long skip;
  private @Nullable String idSuffix;
  private @Nullable Long expiresAt;
  private @Nullable Map<String, String> schedule;
  private @Nullable String subject;
  private @Nullable Long claimed;
  private @Nullable Long startsAfter;
  private @Nullable Long endsAt;
  private @Nullable Long stored;
  private @Nullable Long claimedAt;
  private @Nullable Long continuedAt;
  private @Nullable String kept;

  static IdIndexItem of(IndexEntry entry, Instant expiresAt) {
    IdIndexItem item = describing(entry);
    item.partitionKey = partitionKey(entry.key());
    item.sortKey = sortKey(entry);
    if (entry.isSeries()) {
      item.claimed = 0L;
      item.endsAt = SeriesState.OPEN.toEpochMilli();
    } else {
      item.expiresAt = expiresAt.getEpochSecond();
    }
    return item;
  }

  static IdIndexItem listing(IndexEntry definition) {
    IdIndexItem item = describing(definition);
    item.partitionKey = SeriesList.partitionKey(definition);
    item.sortKey = SeriesList.sortKey(definition);
    item.subject = SeriesList.subject(definition.key());
    Map<String, String> schedule = new HashMap<>(definition.schedule());
    IntervalPhase.inheritedStart(definition).ifPresent(at -> schedule.put(HeaderNames.UNTIL, at));
    item.schedule = schedule;
    return item;
  }

  private static IdIndexItem describing(IndexEntry entry) {
    IdIndexItem item = new IdIndexItem();
    item.by = entry.position().origin().toString();
    item.created = entry.position().timestamp().toEpochMilli();
    entry
        .scheduled()
        .ifPresent(id -> {
          String suffix = id.delayId().substring(entry.key().delayId().length());
          item.idSuffix = suffix.isEmpty() ? null : suffix;
          item.due = id.due().toEpochMilli();
        });
    item.movedFrom = entry.movedFrom().map(Instant::toEpochMilli).orElse(null);
    if (entry.kind() == EntryKind.MESSAGE && entry.scheduled().isEmpty()) {
      item.skip = 1L;
      item.due = Objects.requireNonNullElse(item.movedFrom, item.created); // 0.8.0 needs a time.
    }
    item.schedule = entry.isDefinition() ? entry.schedule() : null;
    return item;
  }

  static Map<String, AttributeValue> key(IndexEntry entry) {
    return TableAttributes.key(partitionKey(entry.key()), sortKey(entry));
  }

  /**
   * BETWEEN includes its bounds. The # after the order allows bounds just below and above an entry.
   */
  private static String sortKey(IndexEntry entry) {
    return prefix(entry.kind()) + entry.sortKey();
  }

  /** The key is unambiguous because a topic name cannot contain '#'. */
  static String partitionKey(IndexKey key) {
    return TableAttributes.ID_INDEX + "#" + key.topic() + "#" + key.delayId();
  }

  static String lowestSortKey(IndexRange range) {
    return prefix(range.kind()) + range.lower() + "$";
  }

  static String highestSortKey(IndexRange range) {
    return prefix(range.kind()) + range.upper();
  }

  private static String prefix(EntryKind kind) {
    return switch (kind) {
      case MESSAGE -> "m#";
      case REQUEST -> "r#";
    };
  }

  /** Returns the entry of an item of this id; empty if the item is malformed. */
  Optional<IndexEntry> toEntry(IndexKey key) {
    if (sortKey.startsWith(prefix(EntryKind.MESSAGE))) {
      return toEntry(key, EntryKind.MESSAGE);
    }
    return sortKey.startsWith(prefix(EntryKind.REQUEST))
        ? toEntry(key, EntryKind.REQUEST)
        : Optional.empty();
  }

  private Optional<IndexEntry> toEntry(IndexKey key, EntryKind kind) {
    if (by == null || created == null) {
      return Optional.empty();
    }
    Instant timestamp = Instant.ofEpochMilli(created);
    String delayId = key.delayId() + Objects.requireNonNullElse(idSuffix, "");
    Optional<MessageId> scheduled =
        Optional.ofNullable(skip == null ? due : null)
            .map(millis -> new MessageId(delayId, Instant.ofEpochMilli(millis)));
    return RecordOrigin.parse(by)
        .map(origin -> new RecordPosition(timestamp, origin))
        .map(position ->
            new IndexEntry(
                    key,
                    kind,
                    position,
                    scheduled,
                    Optional.empty(),
                    Objects.requireNonNullElse(schedule, Map.of()),
                    Optional.ofNullable(movedFrom).map(Instant::ofEpochMilli),
                    false)
                .withDueFromSettings(!sortKey.endsWith("#")))
        .filter(entry -> sortKey.contains(entry.order()));
  }

  /** Returns the state of a series; empty if the item is not a well-formed definition. */
  Optional<SeriesState> toState(IndexKey key) {
    if (claimed == null || endsAt == null) {
      return Optional.empty();
    }
    Instant claim = Instant.ofEpochMilli(claimed);
    Instant start = timeOrEpoch(startsAfter);
    Instant end = Instant.ofEpochMilli(endsAt);
    var continuation =
        new SeriesContinuation(
            stored != null,
            timeOrEpoch(claimedAt),
            timeOrEpoch(continuedAt),
            kept == null || kept.isEmpty() ? List.of() : List.of(kept.split(" ")));
    return toEntry(key, EntryKind.REQUEST)
        .map(entry -> new SeriesState(entry, claim, start, end, continuation));
  }

  private static Instant timeOrEpoch(@Nullable Long millis) {
    return Instant.ofEpochMilli(Objects.requireNonNullElse(millis, 0L));
  }

  /** Returns the definition in an item of the list; empty if the item is malformed. */
  Optional<IndexEntry> toListed() {
    return Optional.ofNullable(subject)
        .map(text -> text.split("#", 2))
        .filter(parts -> parts.length == 2)
        .flatMap(parts ->
            toEntry(new IndexKey(parts[0], new ApplicationId(parts[1])), EntryKind.REQUEST));
  }
}
