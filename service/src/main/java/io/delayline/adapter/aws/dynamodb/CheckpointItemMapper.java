package io.delayline.adapter.aws.dynamodb;

import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.NUMBER;
import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.TEXT;

import io.delayline.model.PrintableText;
import io.delayline.model.WholeNumberParser;
import io.delayline.relay.checkpoint.CheckpointProblem;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.InvalidCheckpointException;
import io.delayline.relay.checkpoint.ShardExpander;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.enhanced.dynamodb.TableSchema;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * Maps the frontier and the cursors to and from table items.
 *
 * @param table the table name, for error messages
 */
record CheckpointItemMapper(String table) {
  /** The frontier (with shards) or a cursor (optionally with after) as it is stored. */
  static final class CheckpointItem extends AbstractKeyedItem {
    private @Nullable Long second;
    private @Nullable Long shards;
    private @Nullable String after;
  }

  static final TableSchema<CheckpointItem> SCHEMA =
      new ItemSchemaBuilder<>(CheckpointItem.class, CheckpointItem::new)
          .add(NUMBER, TableAttributes.SECOND, it -> it.second, (it, v) -> it.second = v)
          .add(NUMBER, TableAttributes.SHARDS, it -> it.shards, (it, v) -> it.shards = v)
          .add(TEXT, TableAttributes.AFTER, it -> it.after, (it, v) -> it.after = v)
          .build();

  /** The inclusive range of a numeric attribute. */
  private record AttributeRange(long min, long max, String unit) {
    boolean contains(long number) {
      return number >= min && number <= max;
    }

    @Override
    public String toString() {
      return "a number (type N), %s, %d to %d".formatted(unit, min, max);
    }
  }

  /** The upper bound rejects epoch milliseconds entered by mistake. */
  private static final AttributeRange SECONDS =
      new AttributeRange(0, 99_999_999_999L, "whole epoch seconds");

  private static final AttributeRange SHARDS =
      new AttributeRange(1, ShardExpander.MAX_SHARDS, "a whole number");

  static Map<String, AttributeValue> frontierKey() {
    return TableAttributes.key(TableAttributes.CONTROL, TableAttributes.FRONTIER);
  }

  static Map<String, AttributeValue> cursorKey(int shard) {
    return TableAttributes.key(TableAttributes.CONTROL, TableAttributes.CURSOR + shard);
  }

  static CheckpointItem item(Frontier frontier) {
    CheckpointItem item = item(TableAttributes.FRONTIER, frontier.second());
    item.shards = (long) frontier.shards();
    return item;
  }

  static CheckpointItem item(int shard, Cursor cursor) {
    CheckpointItem item = item(TableAttributes.CURSOR + shard, cursor.second());
    item.after = cursor.after().isEmpty() ? null : cursor.after();
    return item;
  }

  private static CheckpointItem item(String sortKey, long second) {
    CheckpointItem item = new CheckpointItem();
    item.partitionKey = TableAttributes.CONTROL;
    item.sortKey = sortKey;
    item.second = second;
    return item;
  }

  /**
   * Parses the frontier.
   *
   * @throws InvalidCheckpointException if the item is malformed
   */
  Frontier frontier(Map<String, AttributeValue> item) {
    CheckpointItem stored = AbstractKeyedItem.read(SCHEMA, item);
    return new Frontier(
        inRange(
            stored.second,
            item,
            TableAttributes.SECOND,
            SECONDS,
            CheckpointProblem.REPAIR_FRONTIER),
        (int)
            inRange(
                stored.shards,
                item,
                TableAttributes.SHARDS,
                SHARDS,
                CheckpointProblem.REPAIR_FRONTIER));
  }

  /**
   * Parses a cursor.
   *
   * @throws InvalidCheckpointException if the item is malformed
   */
  Cursor cursor(Map<String, AttributeValue> item) {
    CheckpointItem stored = AbstractKeyedItem.read(SCHEMA, item);
    long second =
        inRange(
            stored.second, item, TableAttributes.SECOND, SECONDS, CheckpointProblem.REPAIR_CURSOR);
    AttributeValue after = item.get(TableAttributes.AFTER);
    if (after == null) {
      return Cursor.at(second);
    }
    if (stored.after == null) {
      throw malformed(
          item,
          TableAttributes.AFTER,
          "is of type " + after.type() + ", not S",
          CheckpointProblem.REPAIR_CURSOR);
    }
    return new Cursor(second, stored.after);
  }

  /**
   * Parses the shard number in a cursor's sort key.
   *
   * @throws InvalidCheckpointException if the number is invalid
   */
  int shard(Map<String, AttributeValue> item) {
    String number = ParkedRowItemMapper.sortKey(item).substring(TableAttributes.CURSOR.length());
    return (int)
        WholeNumberParser.parse(number).stream()
            .filter(shard -> shard < ShardExpander.MAX_SHARDS)
            .findFirst()
            .orElseThrow(() ->
                malformed(
                    item,
                    TableAttributes.SK,
                    "has no valid shard number",
                    "Delete cursors without a valid shard number: they are unused."));
  }

  /** Returns a valid number, or describes the stored attribute in the exception. */
  private long inRange(
      @Nullable Long number,
      Map<String, AttributeValue> item,
      String name,
      AttributeRange range,
      String advice) {
    if (number != null && range.contains(number)) {
      return number;
    }
    AttributeValue value = item.get(name);
    if (value == null) {
      throw malformed(item, name, "is absent; expected " + range, advice);
    }
    if (value.n() == null) {
      throw malformed(item, name, "is of type " + value.type() + "; expected " + range, advice);
    }
    throw malformed(
        item, name, "is " + PrintableText.quoted(value.n()) + "; expected " + range, advice);
  }

  private InvalidCheckpointException malformed(
      Map<String, AttributeValue> item, String name, String problem, String advice) {
    String key = PrintableText.quoted(ParkedRowItemMapper.sortKey(item));
    String message =
        "The table '%s' has a malformed checkpoint item: pk '%s', sk %s: the attribute '%s' %s."
            .formatted(table, TableAttributes.CONTROL, key, name, problem);
    return new InvalidCheckpointException(
        new CheckpointProblem(
            PrintableText.sanitize(ParkedRowItemMapper.sortKey(item), 20), message, advice));
  }
}
