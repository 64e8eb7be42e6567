package io.delayline.ops.recovery.survey;

import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.context.RecoveryOptions.Unverified;
import io.delayline.ops.recovery.context.SourceReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Finds the delay topics that have no offsets because no replica has read them yet. Offsets at the
 * time of the damage would skip their overdue messages. One handled record proves that a topic's
 * offsets have expired instead. A topic without overdue messages loses nothing either way.
 */
final class UnreadTopics {
  private final RecoveryContext context;
  private final Predicate<SourceReader.TopicRecord> wasHandled;

  /** The topics without a sign of a reader so far. */
  private final Set<String> open = ConcurrentHashMap.newKeySet();

  private final Map<String, OverdueMessageCheck> overdue = new ConcurrentHashMap<>();

  UnreadTopics(RecoveryContext context, Predicate<SourceReader.TopicRecord> wasHandled) {
    this.context = context;
    this.wasHandled = wasHandled;
    open.addAll(context.offsets().presumedExpired());
  }

  void onHandled(String topic) {
    open.remove(topic);
  }

  /** Marks the unread topics, and returns a question about those that the targets cannot decide. */
  Optional<String> apply(SourceReader reader) {
    if (!open.isEmpty()) {
      reader.readTopics("Looking for handled records", Optional.empty(), this::visit);
    }
    boolean skips = context.options().unverified().equals(Optional.of(Unverified.SKIP));
    List<String> undecided = new ArrayList<>();
    for (String topic : open.stream().sorted().toList()) {
      OverdueMessageCheck sample = overdue.remove(topic);
      if (sample == null || sample.hasAnyArrived()) {
        continue;
      }
      boolean isUnread = sample.hasNoneArrived();
      if (!isUnread) {
        undecided.add(topic);
      }
      if (isUnread || !skips) {
        context.offsets().markUnread(topic);
      }
    }
    return undecided.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "The consumer group has no offsets in %s, and neither the table nor the targets show whether replicas have read there before. If they have, pass --unverified skip, which counts the messages before --damaged-at as delivered. With --unverified restore, the replicas read from the beginning, and deliver every message."
                .formatted(String.join(", ", undecided)));
  }

  private void visit(SourceReader.TopicRecord record) {
    String topic = record.source().origin().topic();
    if (!open.contains(topic)) {
      return;
    }
    if (wasHandled.test(record)) {
      onHandled(topic);
    } else {
      record
          .decoded()
          .messageToDeliver()
          .filter(message -> !context.isAfterCutoff(message))
          .ifPresent(message ->
              overdue.computeIfAbsent(topic, _ -> new OverdueMessageCheck(context)).add(message));
    }
  }
}
