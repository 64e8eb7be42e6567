package io.delayline.feature.installation;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.SliceReferenceCodec;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.requests.check.CancelStatusQuery;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.feature.tier.SliceReader;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SliceReference;
import io.delayline.order.RecordPosition;
import io.delayline.relay.park.ParkedStore;
import io.delayline.runtime.Sleeper;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Finds the series and parked messages of one delay topic that are still to be delivered. It omits
 * those that are stopped, cancelled or purged, and ends at a limit. Use an instance once.
 */
final class LeftoverSearch {
  /** Limits the reads of series states, slices and cancels, and the messages that are kept. */
  static final int MAX_LOOKUPS = 1_000;

  private static final int MAX_BYTES = 32 << 20;
  private static final int CANCEL_CACHE_BYTES = 16 << 20;
  private static final int PAGE_SIZE = 500;
  private static final int MAX_PAGES_PER_SHARD = 10;

  /** A series or a message, with its record's timestamp. */
  record Leftover(String target, String id, Instant written) {}

  private final Installation own;
  private final ObjectStore objects;
  private final String topic;
  private final InstantSource wall;
  private final PurgeRules purges;
  private final CancelStatusQuery cancels;
  private final BundleCodec codec = new BundleCodec();
  private final Set<Leftover> messages = new HashSet<>();
  private int lookups;
  private long bytes;
  private boolean hasSkipped;

  LeftoverSearch(
      Installation own,
      ObjectStore objects,
      String topic,
      InstantSource wall,
      Supplier<Sleeper> sleepers) {
    this.own = own;
    this.objects = objects;
    this.topic = topic;
    this.wall = wall;
    this.purges = own.table().purges().read();
    this.cancels = new CancelStatusQuery(own.table().markers(), sleepers, CANCEL_CACHE_BYTES);
  }

  /** Whether the search has seen all that it was looking for. */
  boolean isComplete() {
    return !hasSkipped && !isAtLimit();
  }

  private boolean isAtLimit() {
    return lookups >= MAX_LOOKUPS || bytes >= MAX_BYTES;
  }

  List<Leftover> series() {
    List<Leftover> found = new ArrayList<>();
    for (int shard = 0; shard < SeriesStore.LIST_SHARDS; shard++) {
      Optional<IndexEntry> after = Optional.empty();
      int pages = 0;
      do {
        List<IndexEntry> page = own.table().series().listShard(shard, after, PAGE_SIZE);
        page.stream()
            .filter(this::isRunning)
            .map(
                it -> new Leftover(it.key().topic(), it.key().delayId(), it.position().timestamp()))
            .forEach(found::add);
        after = page.size() < PAGE_SIZE ? Optional.empty() : Optional.of(page.getLast());
        pages++;
      } while (after.isPresent() && pages < MAX_PAGES_PER_SHARD);
      hasSkipped |= after.isPresent();
    }
    return found;
  }

  private boolean isRunning(IndexEntry series) {
    RecordPosition position = series.position();
    if (isAtLimit()
        || !position.origin().topic().equals(topic)
        || purges.rules().stream()
            .anyMatch(
                rule -> rule.covers(series.key().topic(), position.timestamp(), wall.instant()))) {
      return false;
    }
    lookups++;
    return own.table().series().state(series).filter(state -> !state.hasEnded()).isPresent();
  }

  List<Leftover> parkedMessages() {
    var search = new TableSearch(own.table(), own.settings(), wall);
    long from = search.firstWaitingSecond();
    if (search.rows(from, item -> visit(item, from)) != TableSearch.SearchResult.NONE) {
      hasSkipped = true;
    }
    return List.copyOf(messages);
  }

  /** Decodes one row at a time, which bounds the memory. Returns true to end the search. */
  private synchronized boolean visit(ParkedStore.StoredItem item, long from) {
    if (item instanceof ParkedStore.StoredRow row && !isAtLimit()) {
      bytes += row.bundle().size();
      try {
        read(row.bundle(), message -> addIfWaiting(message, from));
      } catch (UnreadableBundleException | NewerBundleVersionException _) {
        hasSkipped = true;
      }
    }
    return isAtLimit();
  }

  private void read(Bundle bundle, Consumer<DelayedMessage> visitor)
      throws UnreadableBundleException, NewerBundleVersionException {
    if (!bundle.isReference() || own.settings().bucket().isEmpty()) {
      codec.decode(bundle).forEach(visitor);
      return;
    }
    for (SliceReference slice : SliceReferenceCodec.decode(bundle)) {
      lookups++;
      bytes += slice.range().length();
      new SliceReader(objects, codec).read(slice).forEach(visitor);
    }
  }

  private void addIfWaiting(DelayedMessage message, long from) {
    if (isAtLimit()
        || !message.source().origin().topic().equals(topic)
        || message.dueSecond() < from
        || Occurrence.is(message)
        || purges.find(message).isPresent()) {
      return;
    }
    lookups++;
    if (!cancels.isCancelled(message)) {
      messages.add(
          new Leftover(
              message.target().topic(), message.id().delayId(), message.source().timestamp()));
    }
  }
}
