package io.delayline.ops.action.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static software.amazon.awssdk.services.sqs.model.QueueAttributeName.FIFO_QUEUE;
import static software.amazon.awssdk.services.sqs.model.QueueAttributeName.MAXIMUM_MESSAGE_SIZE;
import static software.amazon.awssdk.services.sqs.model.QueueAttributeName.MESSAGE_RETENTION_PERIOD;
import static software.amazon.awssdk.services.sqs.model.QueueAttributeName.REDRIVE_POLICY;
import static software.amazon.awssdk.services.sqs.model.QueueAttributeName.VISIBILITY_TIMEOUT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class QueueCreatorTest {
  private static final String DEFAULT_VISIBILITY_SECONDS = "30";

  @ParameterizedTest
  @EnumSource
  void queueHasTheAttributesThatTerraformGivesIt(QueueCreator.Role role) throws IOException {
    String name = role.name().toLowerCase(Locale.ROOT);
    String queue = block("queues.tf", "resource \"aws_sqs_queue\" \"" + name + "\"");
    String size = block("variables.tf", "variable \"queue_message_bytes\"");

    var attributes = role.attributes();

    assertThat(attributes)
        .containsEntry(
            MESSAGE_RETENTION_PERIOD, value(queue, "message_retention_seconds").orElseThrow())
        .containsEntry(
            VISIBILITY_TIMEOUT,
            value(queue, "visibility_timeout_seconds").orElse(DEFAULT_VISIBILITY_SECONDS))
        .containsEntry(MAXIMUM_MESSAGE_SIZE, value(size, "default").orElseThrow());
    assertThat(Optional.ofNullable(attributes.get(FIFO_QUEUE)))
        .isEqualTo(value(queue, "fifo_queue"));
    assertThat(attributes.containsKey(REDRIVE_POLICY)).isEqualTo(queue.contains("redrive_policy"));
  }

  private static String block(String file, String header) throws IOException {
    String text = Files.readString(Path.of("../terraform", file));
    int start = text.indexOf(header);
    return text.substring(start, text.indexOf("\n}", start));
  }

  private static Optional<String> value(String block, String argument) {
    return Pattern.compile("(?m)^  " + argument + " += (\\S+)")
        .matcher(block)
        .results()
        .map(match -> match.group(1))
        .findFirst();
  }
}
