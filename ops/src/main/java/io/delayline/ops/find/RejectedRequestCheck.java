package io.delayline.ops.find;

import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.TopicScanner;
import io.delayline.ops.deadletter.DeadLetterListing;
import io.delayline.ops.deadletter.DeadLetterMetadata;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/** Warns of the cancels and replacements for an id that the relay has rejected. */
record RejectedRequestCheck(DeploymentClient client, Duration scanTime) {

  private static final int MAX_WARNINGS = 5;

  /** A message in one of these states is not delivered, whatever became of further requests. */
  private static final Set<MessageState> DROPPED =
      Set.of(
          MessageState.CANCELLED, MessageState.MOVED, MessageState.PURGED, MessageState.REJECTED);

  FindResult apply(FindResult result, IndexKey key) {
    if (result.messages().stream().allMatch(status -> DROPPED.contains(status.state()))
        || result.has(FindWarning.Kind.NO_KAFKA)) {
      return result;
    }
    return result.withNotes(warnings(key));
  }

  private List<String> warnings(IndexKey key) {
    DeadLetterListing listing;
    try {
      OperatorClients.requireReachable(client.kafka(), KafkaMessageLookup.TIMEOUT);
      listing =
          DeadLetterListing.scan(
              client,
              Optional.empty(),
              TopicScanner.ScanLimit.of(scanTime),
              letter ->
                  letter.record().isRequest() && letter.record().key().equals(Optional.of(key)));
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException e) {
      return List.of("Rejected cancels were not searched for: " + e.getMessage());
    }
    Stream<String> rejected =
        listing.notResent().reversed().stream()
            .limit(MAX_WARNINGS)
            .map(RejectedRequestCheck::describe);
    return Stream.concat(
            rejected,
            Stream.of("The search for rejected cancels reached its time limit.")
                .filter(_ -> !listing.complete()))
        .toList();
  }

  private static String describe(DeadLetterMetadata letter) {
    return "A %s for the id %s was rejected at %s with %s (%s). %s"
        .formatted(
            letter.record().isCancel() ? "cancel" : "replacement",
            letter.id(),
            letter.time(),
            letter.code(),
            letter.position(),
            letter.detail());
  }
}
