package io.delayline.ops.backlog;

import io.delayline.ops.client.ArrivalQuery;
import io.delayline.ops.client.Deadline;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.MessageView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Lists a deployment's parked messages by due time. */
public record PendingQuery(DeploymentClient client) {
  private static final Duration PAGE_TIME = Duration.ofSeconds(1);
  private static final Duration EMPTY_PAGE_TIME = Duration.ofSeconds(5);

  /**
   * Returns what a search of about a second finds, or of five while it finds nothing. A page can be
   * short or empty although more follow; its last note then says so.
   *
   * @param cursor {@link PendingPage#next} of the previous page; null for the first page
   */
  public PendingPage page(PendingFilter filter, @Nullable String cursor, int limit) {
    List<MessageView> messages = new ArrayList<>();
    PendingScan scan = newScan(filter, cursor, limit);
    Deadline deadline = Deadline.after(PAGE_TIME);
    Deadline ifEmpty = Deadline.after(EMPTY_PAGE_TIME);
    PendingPage page =
        scan.run(messages::add, _ -> !(messages.isEmpty() ? ifEmpty : deadline).hasPassed());
    messages.sort(Comparator.comparingLong(message -> message.due().getEpochSecond()));
    PendingPage found = page.withMessages(messages);
    return page.next() != null && messages.size() < limit
        ? found.withNote(
            "This page is short because the search reached its time limit at the due time %s. The next page continues from there."
                .formatted(page.searchedTo()))
        : found;
  }

  /**
   * Passes messages to {@code sink} as they are found, and returns the page without them.
   *
   * @param proceed receives the due time that the search has reached; false ends the page
   */
  public PendingPage stream(
      PendingFilter filter,
      @Nullable String cursor,
      int limit,
      Consumer<MessageView> sink,
      Predicate<Instant> proceed) {
    return newScan(filter, cursor, limit).run(sink, proceed);
  }

  private PendingScan newScan(PendingFilter filter, @Nullable String cursor, int limit) {
    Optional<PendingCursor> after = Optional.ofNullable(cursor).map(PendingCursor::parse);
    ArrivalQuery arrivals = client.arrivals();
    List<String> notes = new ArrayList<>(arrivals.purges().note().stream().toList());
    if (client.table().idIndex().hasStoredDefinitions()) {
      // A next occurrence waits in SQS for up to 15 minutes before it is parked.
      notes.add("Series can be missing; 'series list' shows them.");
    }
    var table =
        new PendingScan.TableSources(
            client.rows(),
            client.slices(),
            client.table().backlog(),
            arrivals::willArrive,
            notes,
            client.progress());
    return new PendingScan(table, filter, after, Math.max(1, limit), Instant.now());
  }
}
