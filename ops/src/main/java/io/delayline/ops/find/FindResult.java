package io.delayline.ops.find;

import io.delayline.ops.series.SeriesView;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a search.
 *
 * @param found whether a message was seen, or its location follows by elimination
 * @param series the series that the id or the occurrence belongs to, if any
 * @param messages at least one entry, the most recently written first. A search for one message has
 *     that message first, and then its replacements.
 * @param history oldest first; empty unless it was requested
 * @param warnings the reasons why the result may be incomplete
 */
public record FindResult(
    boolean found,
    @Nullable SeriesView series,
    List<MessageStatus> messages,
    List<HistoryEvent> history,
    List<FindWarning> warnings) {
  static FindResult of(List<MessageStatus> messages, Collection<FindWarning> warnings) {
    return new FindResult(
        messages.stream().anyMatch(message -> message.state() != MessageState.NOT_FOUND),
        null,
        messages,
        List.of(),
        List.copyOf(warnings));
  }

  static FindResult of(MessageStatus status) {
    return of(List.of(status), List.of());
  }

  FindResult with(SeriesView view) {
    return new FindResult(found, view, messages, history, warnings);
  }

  FindResult withHistory(List<HistoryEvent> events) {
    return new FindResult(found, series, messages, events, warnings);
  }

  FindResult withWarnings(List<FindWarning> more) {
    return new FindResult(
        found, series, messages, history, Stream.concat(warnings.stream(), more.stream()).toList());
  }

  FindResult withNotes(List<String> texts) {
    return withWarnings(texts.stream().map(FindWarning::of).toList());
  }

  public boolean has(FindWarning.Kind kind) {
    return warnings.stream().anyMatch(warning -> warning.kind() == kind);
  }
}
