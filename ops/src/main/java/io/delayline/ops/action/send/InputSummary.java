package io.delayline.ops.action.send;

import io.delayline.model.DelayedMessage;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the records of an input schedule. It leaves out those that the relay will reject at intake.
 *
 * @param messages the number for each target, including its series
 * @param firstDue null without a message
 * @param atOnce the number whose due time has passed
 */
public record InputSummary(
    SortedMap<String, Long> messages,
    long series,
    @Nullable Instant firstDue,
    @Nullable Instant lastDue,
    long atOnce) {

  static final class Builder {
    private final SortedMap<String, Long> messages = new TreeMap<>();
    private long series;
    private @Nullable Instant firstDue;
    private @Nullable Instant lastDue;
    private long atOnce;

    void add(DelayedMessage message, boolean isSeries) {
      Instant due = message.due();
      messages.merge(message.target().topic(), 1L, Long::sum);
      series += isSeries ? 1 : 0;
      firstDue = firstDue == null || due.isBefore(firstDue) ? due : firstDue;
      lastDue = lastDue == null || due.isAfter(lastDue) ? due : lastDue;
      atOnce += due.isAfter(message.source().timestamp()) ? 0 : 1;
    }

    InputSummary build() {
      return new InputSummary(new TreeMap<>(messages), series, firstDue, lastDue, atOnce);
    }
  }
}
