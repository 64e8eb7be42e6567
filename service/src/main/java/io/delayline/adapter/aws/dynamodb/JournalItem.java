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
          .add(NUMBER, TableAttributes.EXPIRES_AT, it -> it.expiresAt, (it, v) -> it.expiresAt = v)
          .build();

  /** A day longer than SQS can keep a message. */
  private static final Duration RETENTION = Duration.ofDays(15);

  private static final Map<Class<?>, String> KINDS =
      Map.of(
          JournalEntry.Settings.class, "settings",
          JournalEntry.QueueSettings.class, "queue",
          JournalEntry.Lag.class, "lag",
          JournalEntry.CheckpointCreated.class, "checkpoint",
          JournalEntry.QueueLost.class, "loss",
          JournalEntry.CopyAdopted.class, "copy",
          JournalEntry.Overflow.class, "overflow",
          JournalEntry.Regrouped.class, "regrouped",
          JournalEntry.PurgesRestored.class, "purges");

  private @Nullable Map<String, String> settings;
  private @Nullable String queue;
  private @Nullable Long newTable;
  private @Nullable Long oldest;
  private @Nullable String checksums;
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
            + Objects.toString(item.queue, "");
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
