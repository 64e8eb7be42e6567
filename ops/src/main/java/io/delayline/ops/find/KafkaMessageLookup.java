package io.delayline.ops.find;

import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.model.DerivedIds;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.TopicScanner;
import io.delayline.ops.deadletter.DeadLetterListing;
import io.delayline.ops.deadletter.DeadLetterMetadata;
import io.delayline.ops.terminal.TerminalText;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Looks for a message in Kafka topics and on the replicas of the consumer group.
 *
 * @param id matched by delay ID and due second
 * @param origin the position of its record, if known
 */
record KafkaMessageLookup(
    DeploymentClient client,
    String target,
    MessageId id,
    Optional<RecordOrigin> origin,
    Duration scanTime)
    implements KafkaAndReplicaLookup {
  static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int MAX_DELIVERIES = 1_000;

  @Override
  public void checkConnection() {
    OperatorClients.requireReachable(client.kafka(), TIMEOUT);
  }

  @Override
  public ReplicaQueryResult queryReplicas() {
    return ReplicaQueryResult.query(members(), target, id);
  }

  boolean replicasWaitForCancels() {
    return CancelWaitQuery.anyWaits(members().addresses(), target);
  }

  private ConsumerGroupMembers members() {
    return ConsumerGroupMembers.of(
        client.kafka(), client.groupId(), client.config().service().httpPort(), TIMEOUT);
  }

  /** Scans the target topic from the due time to its end, to find duplicates too. */
  @Override
  public Optional<MessageSearchEvidence> findDeliveries() {
    List<MessageSearchEvidence.TargetRecord> deliveries = new ArrayList<>();
    boolean complete;
    try {
      complete =
          TopicScanner.scan(
              client.kafka(),
              List.of(target),
              Optional.of(id.due().minusSeconds(1)),
              TopicScanner.ScanLimit.of(scanTime),
              record -> {
                if (matches(record)) {
                  deliveries.add(delivery(record));
                }
                return deliveries.size() < MAX_DELIVERIES;
              });
    } catch (ConfigurationException noTopic) {
      return Optional.empty();
    }
    return deliveries.isEmpty()
        ? absent(complete)
        : Optional.of(new MessageSearchEvidence.InTarget(deliveries));
  }

  /** Only a complete scan shows that a message is absent. */
  private static Optional<MessageSearchEvidence> absent(boolean complete) {
    if (!complete) {
      throw new ServiceUnavailableException(
          "the scan reached its time limit. Use the command 'delayline find', which has no limit.");
    }
    return Optional.empty();
  }

  private boolean matches(SourceRecord record) {
    return Header.lastText(record.headers(), HeaderNames.DELAYED_ID)
        .flatMap(DerivedIds::parseMessageId)
        .map(IndexedMessageLookup::toSecond)
        .equals(Optional.of(IndexedMessageLookup.toSecond(id)));
  }

  private static MessageSearchEvidence.TargetRecord delivery(SourceRecord record) {
    Instant at = record.timestamp();
    return new MessageSearchEvidence.TargetRecord(
        record.origin(),
        at,
        Duration.between(time(record, HeaderNames.DELAYED_UNTIL), at).toMillis(),
        time(record, HeaderNames.DELAYED_CREATED));
  }

  private static Instant time(SourceRecord record, String header) {
    return Instant.ofEpochMilli(Long.parseLong(TerminalText.header(record.headers(), header)));
  }

  @Override
  public Optional<MessageSearchEvidence> findRejection() {
    return latestRejection(
        client,
        scanTime,
        letter ->
            origin
                .map(known -> letter.origin().equals(known.toString()))
                .orElseGet(() -> letter.target().equals(target) && letter.matches(id)));
  }

  /** Finds the latest matching dead letter that has not been resent. */
  static Optional<MessageSearchEvidence> latestRejection(
      DeploymentClient client, Duration scanTime, Predicate<DeadLetterMetadata> filter) {
    var listing =
        DeadLetterListing.scan(
            client, Optional.empty(), TopicScanner.ScanLimit.of(scanTime), filter);
    return listing.notResent().reversed().stream()
        .findFirst()
        .<MessageSearchEvidence>map(letter ->
            new MessageSearchEvidence.DeadLettered(
                letter.code(), letter.detail(), letter.position(), letter.time()))
        .or(() -> absent(listing.complete()));
  }
}
