package io.delayline.ops.action.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.journal.JournalEntry.QueueSettings;
import io.delayline.feature.journal.JournalStore;
import io.delayline.ops.action.setup.QueueCreator.Role;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

class QueueTemplateTest {
  private static JournalStore journal(int second, String queue, Map<String, String> attributes) {
    var table = new TestTable();
    table.journal().put(new QueueSettings(Instant.ofEpochSecond(second), queue, attributes));
    return table.journal();
  }

  @Test
  void takesTheLatestEntryOfTheQueueFromAnyJournal() {
    var journals =
        List.of(
            journal(2, "delay", Map.of("KmsMasterKeyId", "new", "SqsManagedSseEnabled", "false")),
            journal(1, "delay", Map.of("KmsMasterKeyId", "old")),
            journal(3, "burst", Map.of("KmsMasterKeyId", "other")));

    var template = QueueTemplate.ofDeleted("https://queue/1/delay", Role.DELAY, journals);

    assertThat(template.attributes())
        .containsEntry(QueueAttributeName.KMS_MASTER_KEY_ID, "new")
        .doesNotContainKey(QueueAttributeName.SQS_MANAGED_SSE_ENABLED);
    assertThat(template.warnings()).isEmpty();
  }

  @Test
  void takesTheLargestMessagesAndWarnsWithoutAnEntry() {
    var template = QueueTemplate.ofDeleted("delay", Role.DELAY, List.of());

    assertThat(template.attributes())
        .containsEntry(QueueAttributeName.MAXIMUM_MESSAGE_SIZE, "1048576")
        .containsEntry(QueueAttributeName.SQS_MANAGED_SSE_ENABLED, "true");
    assertThat(template.warnings()).singleElement().asString().contains("KMS key");
  }

  @Test
  void printsPoliciesAndUnknownAttributesInsteadOfSettingThem() {
    var journals =
        List.of(journal(1, "delay", Map.of("Policy", "{}", "RedrivePolicy", "{}", "Future", "{}")));

    var template = QueueTemplate.ofDeleted("delay", Role.DELAY, journals);

    assertThat(template.attributes()).doesNotContainValue("{}");
    assertThat(template.warnings()).hasSize(3).allMatch(warning -> warning.endsWith("{}"));
  }

  @Test
  void givesOnlyTheTickQueueFifoAttributes() {
    var journals = List.of(journal(1, "q", Map.of("DeduplicationScope", "queue")));

    assertThat(QueueTemplate.ofDeleted("q", Role.TICKS, journals).attributes())
        .containsKeys(QueueAttributeName.FIFO_QUEUE, QueueAttributeName.DEDUPLICATION_SCOPE);
    assertThat(QueueTemplate.ofDeleted("q", Role.BURST, journals).attributes())
        .doesNotContainKey(QueueAttributeName.DEDUPLICATION_SCOPE);
  }
}
