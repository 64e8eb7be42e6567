package io.delayline.ops.change;

import io.delayline.adapter.kafka.admin.ConsumerGroupLag;
import io.delayline.headers.DecodedRecord;
import io.delayline.headers.DeferrableRecords;
import io.delayline.intake.PartitionOffsets;
import io.delayline.model.DurationFormat;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.client.Deadline;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.TopicScanner;
import io.delayline.ops.deadletter.DeadLetterListing;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Sends a cancel or a replacement and waits until a replica has read it. The committed offsets show
 * that, so the result does not depend on events, which are optional and best effort.
 */
record ChangeRequestSender(DeploymentClient client, Duration timeout) {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration KAFKA_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration CLOCK_SKEW_MARGIN = Duration.ofMinutes(2);
  private static final String BEHIND_BACKFILL =
      "It waits behind a backfill in its partition; 'delayline backlog' shows the consumer lag.";

  /**
   * Sends a request unless the relay's own parser rejects it.
   *
   * @param readResult reads the result of the request; empty while it is undecided
   */
  ChangeResult send(
      ProducerRecord<byte[], byte[]> record,
      Instant timestamp,
      Function<RecordPosition, Optional<ChangeResult>> readResult) {
    List<Header> headers = new ArrayList<>();
    record.headers().forEach(header -> headers.add(new Header(header.key(), header.value())));
    var draft =
        new SourceRecord(new RecordOrigin(record.topic(), 0, 0), timestamp, null, null, headers);
    if (client.config().recordDecoder().decode(draft, timestamp)
        instanceof DecodedRecord.Rejected(var rejection)) {
      return ChangeResult.of(
          ChangeOutcome.REJECTED, null, rejection.reason() + ": " + rejection.detail());
    }
    try {
      RecordPosition request = produce(record, timestamp);
      var sent = new SourceRecord(request.origin(), request.timestamp(), null, null, headers);
      return await(sent, readResult);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted; the request may still take effect.", e);
    }
  }

  private RecordPosition produce(ProducerRecord<byte[], byte[]> record, Instant timestamp) {
    var stamped =
        new ProducerRecord<>(
            record.topic(),
            record.partition(),
            timestamp.toEpochMilli(),
            record.key(),
            record.value(),
            record.headers());
    return client.produce(List.of(stamped));
  }

  /** A deferred request by id can be applied ahead of a backfill, long before it is committed. */
  private ChangeResult await(
      SourceRecord sent, Function<RecordPosition, Optional<ChangeResult>> readResult)
      throws InterruptedException {
    RecordPosition request = RecordPosition.of(sent);
    Deadline deadline = Deadline.after(timeout);
    String cause = "Check that replicas run and have no consumer lag.";
    do {
      Thread.sleep(POLL_INTERVAL);
      try {
        PartitionOffsets committed = committed(request.origin());
        long offset = request.origin().offset();
        cause =
            committed.next() <= offset && committed.readAhead() > offset ? BEHIND_BACKFILL : cause;
        boolean isSettled =
            committed.next() > offset || PartitionOffsets.wasReadAhead(sent, committed.readAhead());
        boolean mayBeApplied =
            committed.readAhead() > offset && DeferrableRecords.isRequestById(sent);
        Optional<ChangeResult> result =
            isSettled || mayBeApplied
                ? rejection(request)
                    .or(() -> readResult.apply(request))
                    .filter(read -> isSettled || read.holdsDespiteUnreadRecords(request))
                : Optional.empty();
        if (result.isPresent()) {
          return result.get();
        }
      } catch (ConfigurationException | ServiceUnavailableException | KafkaException e) {
        cause = "Reading the result failed: " + e.getMessage();
      }
    } while (!deadline.hasPassed());
    return ChangeResult.of(
        ChangeOutcome.TIMED_OUT,
        request.origin(),
        "The request %s had no result within %s, but can still take effect. %s%s"
            .formatted(request.origin(), DurationFormat.of(timeout), guarantee(), cause));
  }

  private String guarantee() {
    Duration maxWait = client.config().cancellation().maxWait();
    return maxWait.isZero()
        ? ""
        : "A message that is due at least %s after the request waits up to %s for it, unless the request's partition is stuck or a replica runs 0.6.0 or older. "
            .formatted(
                DurationFormat.of(client.config().cancelPolicy().guaranteedMargin()),
                DurationFormat.of(maxWait));
  }

  private PartitionOffsets committed(RecordOrigin request) {
    var partition = new TopicPartition(request.topic(), request.partition());
    return ConsumerGroupLag.committed(client.kafka(), client.groupId(), partition, KAFKA_TIMEOUT);
  }

  private Optional<ChangeResult> rejection(RecordPosition request) {
    String origin = request.origin().toString();
    Instant since = request.timestamp().minus(CLOCK_SKEW_MARGIN);
    return DeadLetterListing.scan(
            client,
            Optional.of(since),
            TopicScanner.ScanLimit.NONE,
            letter -> letter.origin().equals(origin))
        .all()
        .stream()
        .findFirst()
        .map(letter ->
            ChangeResult.of(
                ChangeOutcome.REJECTED,
                request.origin(),
                "%s: %s The dead letter is %s."
                    .formatted(letter.code(), letter.detail(), letter.position())));
  }
}
