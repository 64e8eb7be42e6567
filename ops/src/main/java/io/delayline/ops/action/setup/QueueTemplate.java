package io.delayline.ops.action.setup;

import io.delayline.codec.BatchSplitter;
import io.delayline.feature.journal.JournalEntry.QueueSettings;
import io.delayline.feature.journal.JournalStore;
import io.delayline.model.PrintableText;
import io.delayline.ops.action.setup.QueueCreator.Role;
import io.delayline.resilience.CallRetrier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/**
 * The attributes with which a queue is created.
 *
 * @param warnings where the new queue may differ from a deleted one
 */
record QueueTemplate(Map<QueueAttributeName, String> attributes, List<String> warnings) {
  /**
   * Returns the latest recorded attributes of a deleted queue. If none are recorded, the queue gets
   * the largest message size, so that it refuses no message.
   */
  static QueueTemplate ofDeleted(String queue, Role role, List<JournalStore> journals) {
    Optional<QueueSettings> latest =
        journals.stream()
            .flatMap(journal ->
                CallRetrier.forCommand(() -> QueueSettings.history(journal, queue)).stream())
            .max(Comparator.comparing(QueueSettings::at));
    Map<QueueAttributeName, String> attributes = role.attributes();
    attributes.put(
        QueueAttributeName.MAXIMUM_MESSAGE_SIZE, String.valueOf(BatchSplitter.MAX_BATCH_BYTES));
    List<String> warnings = new ArrayList<>();
    if (latest.isEmpty()) {
      warnings.add(
          "No replica has recorded the attributes of the queue %s. It now takes messages of 1 MiB, and SQS encrypts them with its own key. If it had a KMS key or a policy, set them again, for example with terraform apply."
              .formatted(queue));
    }
    latest
        .map(QueueSettings::attributes)
        .orElse(Map.of())
        .forEach((name, value) -> {
          QueueAttributeName attribute = QueueAttributeName.fromValue(name);
          switch (attribute) {
            case DELAY_SECONDS,
                KMS_DATA_KEY_REUSE_PERIOD_SECONDS,
                KMS_MASTER_KEY_ID,
                MAXIMUM_MESSAGE_SIZE,
                MESSAGE_RETENTION_PERIOD,
                RECEIVE_MESSAGE_WAIT_TIME_SECONDS,
                SQS_MANAGED_SSE_ENABLED,
                VISIBILITY_TIMEOUT ->
                attributes.put(attribute, value);
            case CONTENT_BASED_DEDUPLICATION, DEDUPLICATION_SCOPE, FIFO_THROUGHPUT_LIMIT -> {
              // An emulator reports these FIFO attributes for a standard queue too.
              if (role == Role.TICKS) {
                attributes.put(attribute, value);
              }
            }
            // A principal that can write to the table must not be able to grant access to a queue.
            default ->
                warnings.add(
                    PrintableText.sanitize(
                        "The %s of the queue %s was not restored. Review it, and set it again: %s"
                            .formatted(name, queue, value),
                        10_000));
          }
        });
    if (attributes.containsKey(QueueAttributeName.KMS_MASTER_KEY_ID)) {
      // SQS allows either SSE-KMS or SSE-SQS, but not both.
      attributes.remove(QueueAttributeName.SQS_MANAGED_SSE_ENABLED);
    }
    return new QueueTemplate(attributes, warnings);
  }
}
