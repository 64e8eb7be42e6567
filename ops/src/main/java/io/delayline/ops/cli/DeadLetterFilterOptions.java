package io.delayline.ops.cli;

import io.delayline.model.PrintableText;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.ops.base.TimeArguments;
import io.delayline.ops.fact.deadletter.DeadLetterFilter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Options that select dead letters. All given conditions must match. */
final class DeadLetterFilterOptions {
  @Parameters(
      arity = "0..*",
      paramLabel = "POSITION",
      description = "Positions as printed by 'list', such as delay.dlt-0-17.")
  private List<String> positions = List.of();

  @Option(names = "--topic", paramLabel = "TOPIC", description = "Select by target topic.")
  private @Nullable String topic;

  @Option(
      names = "--code",
      paramLabel = "CODE",
      split = ",",
      description = "Select by error code: ${COMPLETION-CANDIDATES}.")
  private List<RejectReason> codes = List.of();

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "Rejected at or after this time: 2026-01-01T00:00:00Z, or 2h for two hours ago.")
  private @Nullable String since;

  @Option(names = "--until", paramLabel = "TIME", description = "Rejected before this time.")
  private @Nullable String until;

  @Nullable String topic() {
    return topic;
  }

  /** Returns the filter for a change, which must not select everything by accident. */
  DeadLetterFilter toRequiredFilter() {
    if (positions.isEmpty() && topic == null && codes.isEmpty() && since == null && until == null) {
      throw new IllegalArgumentException(
          "No dead letters selected. Give positions, --code, --topic, --since or --until.");
    }
    return toFilter(Instant.now());
  }

  /** Resolves relative times against {@code now}. */
  DeadLetterFilter toFilter(Instant now) {
    return new DeadLetterFilter(
        positions.stream().map(DeadLetterFilterOptions::parsePosition).toList(),
        Optional.ofNullable(topic),
        codes.stream().map(RejectReason::name).toList(),
        Optional.ofNullable(since).map(text -> TimeArguments.past(text, now)),
        Optional.ofNullable(until).map(text -> TimeArguments.past(text, now)));
  }

  private static RecordOrigin parsePosition(String text) {
    return RecordOrigin.parse(text)
        .orElseThrow(() ->
            new IllegalArgumentException(
                PrintableText.quoted(text)
                    + " is not a position; use TOPIC-PARTITION-OFFSET, such as delay.dlt-0-17"));
  }
}
