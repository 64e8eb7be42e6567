package io.delayline.ops.query.pending;

import io.delayline.config.Config;
import io.delayline.model.DelayedMessage;
import io.delayline.ops.fact.output.ArrivedMessages;
import io.delayline.ops.fact.output.Coverage;
import io.delayline.ops.fact.output.Outputs;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides from a target and the dead-letter topics whether an overdue message is listed. It reads a
 * topic when it is first asked about. Thread-safe.
 */
final class OverdueCheck {

  /** Covers the time between a delivery and its offset commit, and the clocks' differences. */
  private static final Duration MARGIN = Duration.ofMinutes(1);

  /** Such a recent message can be on its way, whatever its target shows. */
  private static final Duration DELIVERY_TIME = Duration.ofSeconds(3);

  private final Optional<Outputs> outputs;
  private final Set<String> deadLetterTopics;
  private final Duration targetGrace;
  private final SearchRange range;
  private final Consumer<String> notes;
  private final Instant since;
  private final Map<String, ArrivedMessages> byTopic = new ConcurrentHashMap<>();

  /**
   * @param outputs empty if Kafka is not read
   */
  OverdueCheck(
      Optional<Outputs> outputs, Config config, SearchRange range, Consumer<String> notes) {
    this.outputs = outputs;
    this.since = SearchRange.min(range.from(), range.stalledSince()).minus(MARGIN);
    this.deadLetterTopics = config.deadLetterTopics();
    this.targetGrace = config.rules().targetGrace();
    this.range = range;
    this.notes = notes;
  }

  /**
   * Returns whether a message is still to be delivered, or may be.
   *
   * @param isUntouched whether no replica has committed the record, or promoted the row
   * @param willArrive is asked before a message counts as late, because a withdrawn one is not
   */
  boolean isOutstanding(
      DelayedMessage message, boolean isUntouched, Predicate<DelayedMessage> willArrive) {
    if (message.due().isAfter(range.now())) {
      return willArrive.test(message);
    }
    return topicsOf(message)
            .noneMatch(topic -> arrivedIn(topic).filter(it -> it.has(message)).isPresent())
        && willArrive.test(message)
        && (isUntouched || isLate(message));
  }

  /** Decides about an overdue message that was not found. */
  private boolean isLate(DelayedMessage message) {
    String target = message.target().topic();
    Instant deliverable = SearchRange.max(message.due(), message.source().timestamp());
    Duration lateness = Duration.between(deliverable, range.stalledSince());
    Optional<String> partial =
        topicsOf(message).filter(topic -> !isMissing(topic) && !showsAll(topic)).findFirst();
    if (deliverable.plus(DELIVERY_TIME).isAfter(range.now())) {
      return true;
    } else if (isMissing(target)) {
      return lateness.compareTo(targetGrace) <= 0; // An earlier one went to a topic that is gone.
    } else if (partial.isPresent()) {
      notes.accept(
          "The topic %s does not show which overdue messages have arrived, so some can be missing or have arrived already. It needs Read and DescribeConfigs, no compaction, and a retention of two hours."
              .formatted(partial.get()));
      return !lateness.isPositive();
    } else if (range.omitsEarlier() && lateness.compareTo(SearchRange.OVERDUE.dividedBy(2)) > 0) {
      notes.accept(
          "Messages for %s have been overdue for a long time, and any that were due before %s are missing. Try again when that target gets its messages."
              .formatted(target, range.from()));
    }
    return true;
  }

  private Stream<String> topicsOf(DelayedMessage message) {
    return Stream.concat(Stream.of(message.target().topic()), deadLetterTopics.stream());
  }

  private boolean isMissing(String topic) {
    return arrivedIn(topic).filter(it -> it.coverage() instanceof Coverage.NoTopic).isPresent();
  }

  private boolean showsAll(String topic) {
    return arrivedIn(topic).filter(it -> it.coverage().hasAllSince(since)).isPresent();
  }

  private Optional<ArrivedMessages> arrivedIn(String topic) {
    return outputs.map(kafka ->
        byTopic.computeIfAbsent(
            topic,
            _ ->
                deadLetterTopics.contains(topic)
                    ? kafka.deadLetters(topic, since)
                    : kafka.deliveries(topic, since)));
  }
}
