package io.delayline.ops.query.pending;

import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.base.MessageView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lists a deployment's pending messages by due time. */
public final class PendingQuery {

  private static final Duration PAGE_TIME = Duration.ofSeconds(2);

  private static final int HEAP_DIVISOR = 16;

  private final Supplier<PendingSources> sources;
  private final long heapBytes;

  public PendingQuery(Supplier<PendingSources> sources, long heapBytes) {
    this.sources = sources;
    this.heapBytes = heapBytes;
  }

  /**
   * Returns what a search of a few seconds finds, without payloads. A page can be short or empty
   * although more follow; its last note then says so.
   *
   * @param cursor {@link PendingPage#next} of the previous page; null for the first page
   */
  public PendingPage page(PendingFilter filter, @Nullable String cursor, int limit) {
    Deadline deadline = Deadline.after(PAGE_TIME);
    return page(filter, cursor, limit, _ -> !deadline.hasPassed());
  }

  PendingPage page(
      PendingFilter filter, @Nullable String cursor, int limit, Predicate<Instant> proceed) {
    List<MessageView> messages = new ArrayList<>();
    var effort = new PendingReader.Effort(limit, true, proceed);
    PendingPage page =
        read(
                filter,
                cursor,
                effort,
                false,
                each -> messages.add(MessageView.of(each, false)),
                _ -> {})
            .withMessages(messages);
    return page.next() != null && messages.size() < limit
        ? page.withNote(
            "This page is short because the search reached its time limit at the due time %s. The next page continues from there."
                .formatted(page.searchedTo()))
        : page;
  }

  /**
   * Passes a full page to {@code visitor}, and returns the page without its messages.
   *
   * @param payload whether to return keys, values and the values of user headers
   */
  public PendingPage stream(
      PendingFilter filter,
      @Nullable String cursor,
      int limit,
      boolean payload,
      Consumer<MessageView> visitor,
      Consumer<String> progress) {
    Consumer<DelayedMessage> show = each -> visitor.accept(MessageView.of(each, payload));
    var effort = PendingReader.Effort.complete(Math.max(1, limit));
    return read(filter, cursor, effort, payload, show, progress);
  }

  private PendingPage read(
      PendingFilter filter,
      @Nullable String cursor,
      PendingReader.Effort effort,
      boolean payload,
      Consumer<DelayedMessage> visitor,
      Consumer<String> progress) {
    PendingCursor after = cursor == null ? PendingCursor.FIRST : PendingCursor.parse(cursor);
    PendingReader reader =
        effort.isInteractive()
            ? PendingReader.interactive(sources.get(), filter, after)
            : PendingReader.complete(sources.get(), filter, after, progress);
    try (var earliest = new EarliestMessages((int) effort.messages(), heapBytes / HEAP_DIVISOR)) {
      Instant reached = reader.readMessages(earliest, effort, payload, progress);
      reader.series().offerOccurrences(earliest, effort.isInteractive());
      PendingCursor next = earliest.drain(PendingCursor.before(reached.getEpochSecond()), visitor);
      Instant to = reader.range().to();
      boolean hasMore = next.second() < to.getEpochSecond();
      return new PendingPage(
          Objects.requireNonNullElse(filter.from(), reader.range().from()),
          to,
          List.of(),
          hasMore ? next.toString() : null,
          Instant.ofEpochSecond(next.second()),
          !hasMore && reader.notes().isEmpty(),
          reader.notes());
    }
  }

  /** Visits what the table has for a target until a deadline, in any order and on any thread. */
  public void searchTable(String topic, Deadline deadline, Consumer<DelayedMessage> visitor) {
    var sink = new TimedSink(deadline, visitor);
    var filter = new PendingFilter(null, MessageId.LATEST_DUE, topic, null);
    var reader = PendingReader.ofTable(sources.get(), filter);
    reader.series().offerOccurrences(sink, true);
    reader.readMessages(
        sink, new PendingReader.Effort(Long.MAX_VALUE, true, _ -> true), false, _ -> {});
  }
}
