package io.delayline.ops.cli;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options by which {@code pending} and {@code export} select messages. */
final class PendingFilterOptions {

  @Option(
      names = "--topic",
      paramLabel = "TOPIC",
      description = "Only messages for this target topic.")
  private @Nullable String topic;

  @Option(names = "--key", paramLabel = "KEY", description = "Only messages with this key.")
  private @Nullable String key;

  @Nullable String topic() {
    return topic;
  }

  @Nullable String key() {
    return key;
  }
}
