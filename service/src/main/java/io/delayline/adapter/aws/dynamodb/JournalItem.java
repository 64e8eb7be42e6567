package io.delayline.adapter.aws.dynamodb;

import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.NUMBER;
import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.TEXT;
import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.TEXT_MAP;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.JournalEntry.SavedOffsets;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.enhanced.dynamodb.TableSchema;

/** The table item that holds a {@link JournalEntry}. See docs/maintainer/storage.md. */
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
          Map.entry(SavedOffsets.class, "commits1"),
          Map.entry(JournalEntry.Creation.class, "created1"),
          Map.entry(JournalEntry.RemovalAccepted.class, "removal"),
          Map.entry(JournalEntry.Lag.class, "lag"),
          Map.entry(JournalEntry.CheckpointCreated.class, "checkpoint"),
          Map.entry(JournalEntry.QueueLost.class, "loss"),
          Map.entry(JournalEntry.CopyAdopted.class, "copy"),
          Map.entry(JournalEntry.Overflow.class, "overflow"),
          Map.entry(JournalEntry.Overdue.class, "overdue1"),
          Map.entry(JournalEntry.Regrouped.class, "regrouped"),
          Map.entry(JournalEntry.PurgesRestored.class, "purges"));

  /** A partition, its offset and the metadata. */
  private static final Pattern COMMIT =
      Pattern.compile("(\\d{1,9}) (\\d{1,18}) (.*)", Pattern.DOTALL);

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
      case SavedOffsets it -> item.setOffsets(it);
      case JournalEntry.Creation it -> {
        item.resource = it.resource();
        item.oldest = it.createdAt().toEpochMilli();
        item.expiresAt = null;
      }
      case JournalEntry.RemovalAccepted it -> item.resource = it.resource();
      case JournalEntry.CopyAdopted it -> item.oldest = it.copiedAt().toEpochMilli();
      case JournalEntry.Lag it -> item.oldest = Math.max(0, it.oldest().toEpochMilli());
      case JournalEntry.Overdue it -> item.setOverdue(it);
      case JournalEntry.Regrouped it ->
          item.checksums = String.join(" ", new TreeSet<>(it.checksums()));
      case JournalEntry.Overflow _,
          JournalEntry.PurgesRestored _,
          JournalEntry.CheckpointCreated _,
          JournalEntry.QueueLost _ -> {}
    }
    item.partitionKey = partitionKey(entry.getClass());
    item.sortKey =
        entry instanceof SavedOffsets saved
            ? sortKeyPrefix(Instant.EPOCH) + hash(saved.log())
            : sortKeyPrefix(entry.at()) + hash(item.content());
    return item;
  }

  private void setOffsets(SavedOffsets saved) {
    resource = saved.log();
    oldest = saved.at().toEpochMilli();
    expiresAt = null;
    Map<String, String> commits = new TreeMap<>();
    saved
        .partitions()
        .forEach((partition, it) -> commits.put("" + partition, it.offset() + " " + it.metadata()));
    settings = commits;
  }

  private void setOverdue(JournalEntry.Overdue overdue) {
    Map<String, String> millis = new TreeMap<>();
    overdue.oldestDue().forEach((target, due) -> millis.put(target, "" + due.toEpochMilli()));
    settings = millis;
  }

  private String content() {
    return "%s %s %s %s".formatted(settings, newTable, oldest, checksums)
        + Stream.of(queue, resource, group, move)
            .filter(Objects::nonNull)
            .map(String::valueOf)
            .collect(Collectors.joining(" "));
  }

  private static String hash(String text) {
    return HexFormat.of().formatHex(Sha256.newDigest().digest(text.getBytes(UTF_8)), 0, 8);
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
          case "commits1" -> toSavedOffsets();
          case "created1" -> toCreation(at);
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
          case "overdue1" -> toOverdue(at);
          case "purges" -> new JournalEntry.PurgesRestored(at);
          default -> null;
        };
    return Optional.ofNullable(entry);
  }

  private @Nullable JournalEntry toOverdue(Instant at) {
    if (settings == null || !settings.values().stream().allMatch(it -> it.matches("-?\\d{1,18}"))) {
      return null;
    }
    Map<String, Instant> times = new TreeMap<>();
    settings.forEach((target, due) -> times.put(target, Instant.ofEpochMilli(Long.parseLong(due))));
    return new JournalEntry.Overdue(at, times);
  }

  private @Nullable JournalEntry toCreation(Instant at) {
    return resource == null || oldest == null
        ? null
        : new JournalEntry.Creation(at, resource, Instant.ofEpochMilli(oldest));
  }

  private @Nullable JournalEntry toSavedOffsets() {
    if (resource == null || oldest == null || settings == null) {
      return null;
    }
    Map<Integer, SavedOffsets.Commit> commits = new TreeMap<>();
    for (Map.Entry<String, String> partition : settings.entrySet()) {
      Matcher parts = COMMIT.matcher(partition.getKey() + " " + partition.getValue());
      if (!parts.matches()) {
        return null;
      }
      commits.put(
          Integer.valueOf(parts.group(1)),
          new SavedOffsets.Commit(Long.parseLong(parts.group(2)), parts.group(3)));
    }
    return new SavedOffsets(Instant.ofEpochMilli(oldest), resource, commits);
  }
}
