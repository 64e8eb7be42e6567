package io.delayline.feature.requests.index;

import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.model.ApplicationId;
import io.delayline.model.DerivedIds;
import io.delayline.model.MessageId;
import io.delayline.model.RetryId;
import io.delayline.order.WriteOrder;
import io.delayline.text.QuotedText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the index entries that show which message a request by due time names. */
public record DueTimeReader(IdIndexStore store, WriteOrder order, CancelRequest cancel) {
  private static final int FIRST_PAGE_SIZE = 24;
  private static final int PAGE_SIZE = 512;

  /** Returns the ids that a subject can mean: itself and its text without JSON quotes. */
  public static List<String> meaningsOf(CancelKey subject) {
    String id = subject.id().delayId();
    return Stream.concat(QuotedText.parseJson(id).stream(), Stream.of(id)).toList();
  }

  /** Returns the keys that can hold a subject. A retry is stored under its application's id. */
  public static List<IndexKey> keysOf(CancelKey subject) {
    return meaningsOf(subject).stream()
        .flatMap(id ->
            Stream.concat(
                Stream.of(new ApplicationId(id)),
                DerivedIds.parseRetryId(id).map(RetryId::application).stream()))
        .map(id -> new IndexKey(subject.topic(), id))
        .toList();
  }

  /** Returns whether the marker of a request by due time can name a record in another partition. */
  public static boolean namesAnotherPartition(IdIndexStore store, CancelMarker marker) {
    CancelKey subject = marker.subject();
    return keysOf(subject).stream()
        .flatMap(key -> store.entriesOf(key, FIRST_PAGE_SIZE).stream())
        .filter(entry -> entry.isSeries() || entry.scheduled().equals(Optional.of(subject.id())))
        .anyMatch(entry -> !entry.position().sharesPartition(marker.position()));
  }

  /** Like {@link #read(Map, List)}, from the table alone. */
  public List<IndexEntry> read() {
    return read(Map.of(), List.of());
  }

  /**
   * Returns the entries before the request, latest first for each key. Of a long history, it
   * returns the latest requests, and the messages back to the first that names the due time.
   *
   * @param known all entries of some keys
   * @param unwritten entries that the table may lack
   */
  List<IndexEntry> read(Map<IndexKey, List<IndexEntry>> known, List<IndexEntry> unwritten) {
    List<IndexEntry> result = new ArrayList<>();
    for (IndexKey key : keysOf(cancel.subject())) {
      List<IndexEntry> stored = Optional.ofNullable(known.get(key)).orElseGet(() -> query(key));
      List<IndexEntry> entries =
          Stream.concat(stored.stream(), unwritten.stream().flatMap(each -> each.stored().stream()))
              .filter(entry -> entry.key().equals(key) && precedes(entry))
              .distinct()
              .toList();
      result.addAll(entries.stream().sorted(new IndexOrder(entries, order).reversed()).toList());
    }
    return result;
  }

  private List<IndexEntry> query(IndexKey key) {
    List<IndexEntry> entries = new ArrayList<>(store.entriesOf(key, FIRST_PAGE_SIZE));
    if (entries.size() < FIRST_PAGE_SIZE) {
      return entries;
    }
    IndexEntry last = entries.getLast();
    IndexRange messages = IndexRange.all(key, IndexEntry.EntryKind.MESSAGE);
    if (last.kind() == IndexEntry.EntryKind.REQUEST) {
      IndexEntry own = IndexEntry.skip(cancel.subject(), cancel.position());
      entries.addAll(store.latest(IndexRange.all(key, last.kind()).before(own), FIRST_PAGE_SIZE));
      entries.addAll(store.latest(messages, FIRST_PAGE_SIZE));
    }
    Instant lastRequest =
        entries.stream()
            .filter(entry -> entry.kind() == IndexEntry.EntryKind.REQUEST)
            .filter(request -> !request.isDefinition() && precedes(request))
            .map(request -> request.position().timestamp())
            .findFirst()
            .orElse(Instant.EPOCH);
    List<IndexEntry> page = List.copyOf(entries);
    while (!page.isEmpty()
        && page.getLast().kind() == IndexEntry.EntryKind.MESSAGE
        && !page.getLast().position().timestamp().isBefore(lastRequest)
        && page.stream().noneMatch(this::namesDueTime)) {
      page = store.latest(messages.before(page.getLast()), PAGE_SIZE);
      page.stream().filter(this::namesDueTime).forEach(entries::add);
    }
    return entries;
  }

  private boolean precedes(IndexEntry entry) {
    return !entry.position().equals(cancel.position())
        && !order.isAfter(entry.position(), cancel.position());
  }

  /**
   * Returns whether a message has the request's id and due time, or was moved away from them. A
   * duplicate of the request itself does not count.
   */
  public boolean namesDueTime(IndexEntry message) {
    MessageId named = cancel.subject().id();
    return !message.isDefinition()
        && precedes(message)
        && message
            .scheduled()
            .filter(id -> meaningsOf(cancel.subject()).contains(id.delayId()))
            .filter(id -> !cancel.replacement().equals(Optional.of(id)))
            .filter(id ->
                id.due().equals(named.due())
                    || message.movedFrom().equals(Optional.of(named.due())))
            .isPresent();
  }
}
