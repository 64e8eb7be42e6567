package io.delayline.adapter.aws.dynamodb;

import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.NUMBER;
import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.TEXT;

import io.delayline.order.DelayTopicLog;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.enhanced.dynamodb.TableSchema;

/** The table item that holds a {@link DelayTopicLog}. */
final class DelayTopicLogItem extends AbstractKeyedItem {
  static final TableSchema<DelayTopicLogItem> SCHEMA =
      new ItemSchemaBuilder<>(DelayTopicLogItem.class, DelayTopicLogItem::new)
          .add(TEXT, TableAttributes.LOG_ID, it -> it.logId, (it, v) -> it.logId = v)
          .add(NUMBER, TableAttributes.SINCE, it -> it.since, (it, v) -> it.since = v)
          .build();

  private @Nullable String logId;
  private @Nullable Long since;

  static DelayTopicLogItem of(DelayTopicLog log) {
    var item = new DelayTopicLogItem();
    item.partitionKey = TableAttributes.CONTROL;
    item.sortKey = TableAttributes.LOG + log.topic();
    item.logId = log.id();
    item.since = log.since().toEpochMilli();
    return item;
  }

  /** Returns empty if the item is malformed. */
  Optional<DelayTopicLog> toLog() {
    String topic = sortKey.substring(TableAttributes.LOG.length());
    return logId == null || since == null
        ? Optional.empty()
        : Optional.of(new DelayTopicLog(topic, logId, Instant.ofEpochMilli(since)));
  }
}
