package io.delayline.ops.query.pending;

import io.delayline.ops.base.MessageView;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Messages that are neither delivered, cancelled nor purged, in the order of their due seconds.
 *
 * @param next the cursor of the next page; null at the end of the range
 * @param searchedTo the due time that the search has reached
 * @param complete whether there is neither a next page nor a note
 * @param notes the reasons why the list may be wrong
 */
public record PendingPage(
    Instant from,
    Instant to,
    List<MessageView> messages,
    @Nullable String next,
    Instant searchedTo,
    boolean complete,
    List<String> notes) {

  PendingPage withMessages(List<MessageView> found) {
    return new PendingPage(from, to, found, next, searchedTo, complete, notes);
  }

  PendingPage withNote(String note) {
    List<String> all = Stream.concat(notes.stream(), Stream.of(note)).toList();
    return new PendingPage(from, to, messages, next, searchedTo, false, all);
  }
}
