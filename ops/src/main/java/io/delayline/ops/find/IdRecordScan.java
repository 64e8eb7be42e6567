package io.delayline.ops.find;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.TopicScanner;
import io.delayline.ops.deadletter.RejectedRecord;
import io.delayline.order.RecordPosition;
import io.delayline.relay.headers.DecodedRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/** Searches the delay topics for the records of some ids, for at most a minute each. */
record IdRecordScan(DeploymentClient client, Set<IndexKey> keys, Duration scanTime) {

  private static final Duration MAX_TIME = Duration.ofMinutes(1);

  /**
   * Visits the decoded records until the visitor returns false. Throws as {@link TopicScanner}
   * does.
   *
   * @param since empty for the beginning of the topics
   * @return whether every record was visited
   */
  boolean run(Optional<Instant> since, BiPredicate<RecordPosition, DecodedRecord> visitor) {
    return TopicScanner.scan(
        client.kafka(),
        client.config().topics().delayTopics(),
        since,
        TopicScanner.ScanLimit.of(Collections.min(List.of(scanTime, MAX_TIME))),
        record ->
            keys.stream().noneMatch(key -> RejectedRecord.hasKey(record, key))
                || visitor.test(RecordPosition.of(record), client.decode(record)));
  }
}
