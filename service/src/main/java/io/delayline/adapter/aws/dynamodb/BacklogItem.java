package io.delayline.adapter.aws.dynamodb;

import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.NUMBER;
import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.NUMBER_SET;

import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.model.WholeNumberParser;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.enhanced.dynamodb.TableSchema;

/** The table item that counts the records, bytes and cancels due in each minute of one hour. */
final class BacklogItem extends AbstractKeyedItem {
  private static final int MINUTES = 60;
  private static final long SECONDS_PER_MINUTE = 60;

  /** The seconds of the hour, from 0, in which the listed records are due. */
  static final String DUE_SECONDS = "dueSeconds";

  /** The number of records that {@link #DUE_SECONDS} covers. */
  static final String LISTED = "listed";

  static final TableSchema<BacklogItem> SCHEMA = buildSchema();

  private final @Nullable Long[] records = new Long[MINUTES];
  private final @Nullable Long[] bytes = new Long[MINUTES];
  private final @Nullable Long[] cancelled = new Long[MINUTES];
  private @Nullable List<String> dueSeconds;
  private @Nullable Long listed;

  private static TableSchema<BacklogItem> buildSchema() {
    var schema = new ItemSchemaBuilder<>(BacklogItem.class, BacklogItem::new);
    for (int i = 0; i < MINUTES; i++) {
      int minute = i;
      schema.add(
          NUMBER,
          TableAttributes.records(minute),
          it -> it.records[minute],
          (it, v) -> it.records[minute] = v);
      schema.add(
          NUMBER,
          TableAttributes.bytes(minute),
          it -> it.bytes[minute],
          (it, v) -> it.bytes[minute] = v);
      schema.add(
          NUMBER,
          TableAttributes.cancelled(minute),
          it -> it.cancelled[minute],
          (it, v) -> it.cancelled[minute] = v);
    }
    return schema
        .add(NUMBER_SET, DUE_SECONDS, it -> it.dueSeconds, (it, v) -> it.dueSeconds = v)
        .add(NUMBER, LISTED, it -> it.listed, (it, v) -> it.listed = v)
        .build();
  }

  /** The minutes that have records; none if the sort key is not the start of an hour. */
  List<BacklogMinute> minutes() {
    OptionalLong hour = WholeNumberParser.parse(sortKey);
    if (hour.isEmpty() || BacklogMinute.hour(hour.getAsLong()) != hour.getAsLong()) {
      return List.of();
    }
    long[] masks = secondMasks();
    List<BacklogMinute> minutes = new ArrayList<>();
    for (int i = 0; i < MINUTES; i++) {
      Long count = records[i];
      Long size = bytes[i];
      if (count != null && count > 0) {
        minutes.add(
            new BacklogMinute(
                hour.getAsLong() + i * SECONDS_PER_MINUTE,
                count,
                size == null ? 0 : size,
                masks[i] == 0 ? BacklogMinute.ANY_SECOND : masks[i],
                Math.max(0, Objects.requireNonNullElse(cancelled[i], 0L))));
      }
    }
    return minutes;
  }

  /** Returns zeros unless the list covers every record: earlier releases count without listing. */
  private long[] secondMasks() {
    long[] masks = new long[MINUTES];
    long total = Arrays.stream(records).mapToLong(count -> count == null ? 0 : count).sum();
    if (dueSeconds != null && listed != null && listed == total) {
      dueSeconds.stream()
          .flatMapToLong(text -> WholeNumberParser.parse(text).stream())
          .filter(second -> second < MINUTES * SECONDS_PER_MINUTE)
          .forEach(second ->
              masks[(int) (second / SECONDS_PER_MINUTE)] |= 1L << (second % SECONDS_PER_MINUTE));
    }
    return masks;
  }
}
