package io.delayline.ops.query.find;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.config.Config;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SourceRecord;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.fact.deadletter.RejectedRecord;
import io.delayline.ops.fact.series.SeriesQuery;
import io.delayline.ops.fact.stored.SliceLocator;
import io.delayline.ops.fact.stored.StoredMessages;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.source.TopicScanner.ScanLimit;
import io.delayline.order.RecordPosition;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.headers.DecodedRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * The ports of one search. Creating them reads nothing.
 *
 * @param slices empty without the S3 tier
 * @param decoder decodes a record of a delay topic as the replicas did
 */
public record FindSources(
    Config config,
    DynamoStores table,
    StoredMessages rows,
    Optional<SliceLocator> slices,
    CheckpointStore checkpoints,
    Withdrawals arrivals,
    Function<SourceRecord, DecodedRecord> decoder,
    FindKafka kafka,
    InstantSource wall) {
  private static final Duration MAX_SCAN_TIME = Duration.ofMinutes(1);

  public static FindSources of(DeploymentClient client) {
    return new FindSources(
        client.config(),
        client.table(),
        client.rows(),
        client.slices(),
        client.checkpointStore(),
        client.arrivals(),
        client::decode,
        new LiveFindKafka(client),
        InstantSource.system());
  }

  boolean isIndexed(String topic) {
    return config.cancellation().idIndex().matches(topic);
  }

  SeriesQuery series() {
    return SeriesQuery.of(table.idIndex(), arrivals, wall);
  }

  /**
   * Visits the records of some ids in the delay topics, for at most a minute each, until the
   * visitor returns false.
   *
   * @param since empty for the beginning of the topics
   * @return whether every record was visited
   */
  boolean scanIds(
      Set<IndexKey> keys,
      Optional<Instant> since,
      ScanLimit limit,
      BiPredicate<RecordPosition, DecodedRecord> visitor) {
    return kafka.scan(
        config.topics().delayTopics(),
        since,
        new ScanLimit(limit.newestOffsets(), Collections.min(List.of(limit.time(), MAX_SCAN_TIME))),
        record ->
            keys.stream().noneMatch(key -> RejectedRecord.hasKey(record, key))
                || visitor.test(RecordPosition.of(record), decoder.apply(record)));
  }

  /**
   * Rereads a message. The timestamp guards against an offset that a recreated topic has reused.
   */
  Optional<DelayedMessage> reread(RecordPosition position) {
    return kafka
        .read(position.origin())
        .filter(record -> RecordPosition.of(record).equals(position))
        .flatMap(record -> decoder.apply(record).messageToDeliver());
  }
}
