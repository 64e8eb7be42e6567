package io.delayline.ops.query.find;

import io.delayline.ops.fact.id.HistoryEvent;
import io.delayline.ops.fact.series.SeriesView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a search.
 *
 * @param found whether a message was seen, or its location follows by elimination
 * @param series the series that the id or the occurrence belongs to, if any
 * @param messages at least one entry, the most recently written first. A search for one message has
 *     that message first, and then its replacements.
 * @param history oldest first; empty unless it was requested
 * @param warnings likely mistakes in the search, and the reasons why the result may be incomplete
 */
public record FindResult(
    boolean found,
    @Nullable SeriesView series,
    List<MessageStatus> messages,
    List<HistoryEvent> history,
    List<String> warnings) {
  /** Returns the result for a position that has no valid record. */
  static FindResult withoutId(MessageSearchEvidence evidence, List<String> warnings) {
    var status = MessageStatus.withoutDue(null, null, evidence);
    return new FindResult(
        status.state() != MessageState.NOT_FOUND, null, List.of(status), List.of(), warnings);
  }
}
