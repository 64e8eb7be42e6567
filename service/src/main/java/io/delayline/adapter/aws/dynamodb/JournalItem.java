package io.delayline.adapter.aws.dynamodb;

import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.NUMBER;
import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.TEXT;
import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.TEXT_MAP;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.model.Sha256;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.enhanced.dynamodb.TableSchema;

/** The table item that holds a {@link JournalEntry}. See docs/storage.md. */
final class JournalItem extends AbstractKeyedItem {
  static final TableSchema<JournalItem> SCHEMA =
      new ItemSchemaBuilder<>(JournalItem.class, JournalItem::new)
          .add(TEXT_MAP, "settings", it -> it.settings, (it, v) -> it.settings = v)
          .add(TEXT, "queue", it -> it.queue, (it, v) -> it.queue = v)
          .add(NUMBER, "newTable", it -> it.newTable, (it, v) -> it.newTable = v)
          .add(NUMBER, "oldest", it -> it.oldest, (it, v) -> it.oldest = v)
          .add(TEXT, "checksums", it -> it.checksums, (it, v) -> it.checksums = v)
          .add(TEXT, "resource", it -> it.resource, (it, v) -> it.resource = v)
          .add(TEXT, "group", it -> it.group, (it, v) -> it.group = v)
          .add(NUMBER, "move", it -> it.move, (it, v) -> it.move = v)
          .add(NUMBER, TableAttributes.EXPIRES_AT, it -> it.expiresAt, (it, v) -> it.expiresAt = v)
          .build();

  /** A day longer than SQS can keep a message. */
  private static final Duration RETENTION = Duration.ofDays(15);

  private static final Map<Class<?>, String> KINDS =
      Map.ofEntries(
          Map.entry(JournalEntry.Settings.class, "settings"),
          Map.entry(JournalEntry.QueueSettings.class, "queue"),
          Map.entry(JournalEntry.Owner.class, "owner"),
          Map.entry(JournalEntry.GroupOffsets.class, "offsets"),
          Map.entry(JournalEntry.RemovalAccepted.class, "removal"),
          Map.entry(JournalEntry.Lag.class, "lag"),
          Map.entry(JournalEntry.CheckpointCreated.class, "checkpoint"),
          Map.entry(JournalEntry.QueueLost.class, "loss"),
          Map.entry(JournalEntry.CopyAdopted.class, "copy"),
          Map.entry(JournalEntry.Overflow.class, "overflow"),
          Map.entry(JournalEntry.Regrouped.class, "regrouped"),
          Map.entry(JournalEntry.PurgesRestored.class, "purges"));

  private @Nullable Map<String, String> settings;
  private @Nullable String queue;
  private @Nullable Long newTable;
  private @Nullable Long oldest;
  private @Nullable String checksums;
  private @Nullable String resource;
  private @Nullable String group;
  private @Nullable Long move;
  private @Nullable Long expiresAt;

  static JournalItem of(JournalEntry entry) {
    var item = new JournalItem();
    item.expiresAt = entry.at().plus(RETENTION).getEpochSecond();
    switch (entry) {
      case JournalEntry.Settings it -> {
        item.settings = new TreeMap<>(it.values());
        item.newTable = it.isNewTable() ? 1L : 0L;
        item.expiresAt = null;
      }
      case JournalEntry.QueueSettings it -> {
        item.queue = it.queue();
        item.settings = new TreeMap<>(it.attributes());
        item.expiresAt = null;
      }
      case JournalEntry.Owner it -> {
        item.resource = it.cluster();
        item.group = it.group();
        item.move = it.isMove() ? 1L : 0L;
        item.expiresAt = null;
      }
      case JournalEntry.GroupOffsets it -> {
        item.resource = it.log();
        item.oldest = it.lostAfter().map(Instant::toEpochMilli).orElse(null);
        item.expiresAt = null;
      }
      case JournalEntry.RemovalAccepted it -> item.resource = it.resource();
      case JournalEntry.CopyAdopted it -> item.oldest = it.copiedAt().toEpochMilli();
      case JournalEntry.Lag it -> item.oldest = Math.max(0, it.oldest().toEpochMilli());
      case JournalEntry.Regrouped it ->
          item.checksums = String.join(" ", new TreeSet<>(it.checksums()));
      case JournalEntry.Overflow _,
          JournalEntry.PurgesRestored _,
          JournalEntry.CheckpointCreated _,
          JournalEntry.QueueLost _ -> {}
    }
    String content =
        "%s %s %s %s".formatted(item.settings, item.newTable, item.oldest, item.checksums)
            + Stream.of(item.queue, item.resource, item.group, item.move)
                .filter(Objects::nonNull)
                .map(String::valueOf)
                .collect(Collectors.joining(" "));
    byte[] hash = Sha256.newDigest().digest(content.getBytes(UTF_8));
    item.partitionKey = partitionKey(entry.getClass());
    item.sortKey = sortKeyPrefix(entry.at()) + HexFormat.of().formatHex(hash, 0, 8);
    return item;
  }

  static String partitionKey(Class<? extends JournalEntry> kind) {
    return TableAttributes.JOURNAL + KINDS.get(kind);
  }

  static String sortKeyPrefix(Instant at) {
    return "%015d ".formatted(at.isBefore(Instant.EPOCH) ? 0 : at.toEpochMilli());
  }

  /** Returns empty if the item is malformed. */
  Optional<JournalEntry> toEntry() {
    if (!sortKey.matches("\\d{15} .*")) {
      return Optional.empty();
    }
    Instant at = Instant.ofEpochMilli(Long.parseLong(sortKey, 0, 15, 10));
    JournalEntry entry =
        switch (partitionKey.substring(TableAttributes.JOURNAL.length())) {
          case "settings" ->
              settings == null || newTable == null
                  ? null
                  : new JournalEntry.Settings(at, settings, newTable == 1);
          case "queue" ->
              settings == null || queue == null
                  ? null
                  : new JournalEntry.QueueSettings(at, queue, settings);
          case "owner" ->
              resource == null || group == null || move == null
                  ? null
                  : new JournalEntry.Owner(at, resource, group, move == 1);
          case "offsets" ->
              resource == null
                  ? null
                  : new JournalEntry.GroupOffsets(
                      at, resource, Optional.ofNullable(oldest).map(Instant::ofEpochMilli));
          case "removal" ->
              resource == null ? null : new JournalEntry.RemovalAccepted(at, resource);
          case "lag" ->
              oldest == null ? null : new JournalEntry.Lag(at, Instant.ofEpochMilli(oldest));
          case "regrouped" ->
              checksums == null
                  ? null
                  : new JournalEntry.Regrouped(at, Set.copyOf(List.of(checksums.split(" "))));
          case "checkpoint" -> new JournalEntry.CheckpointCreated(at);
          case "loss" -> new JournalEntry.QueueLost(at);
          case "copy" ->
              Optional.ofNullable(oldest)
                  .map(time -> new JournalEntry.CopyAdopted(at, Instant.ofEpochMilli(time)))
                  .orElse(null);
          case "overflow" -> new JournalEntry.Overflow(at);
          case "purges" -> new JournalEntry.PurgesRestored(at);
          default -> null;
        };
    return Optional.ofNullable(entry);
  }
}
