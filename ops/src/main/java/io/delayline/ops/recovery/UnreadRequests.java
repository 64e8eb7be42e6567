package io.delayline.ops.recovery;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import java.time.Instant;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;

/**
 * The requests that no replica has read yet. A recovery applies them according to their timestamps.
 * It must skip a request whose message was delivered meanwhile, because a replica would otherwise
 * report that message as {@code cancelled}. Thread-safe.
 */
final class UnreadRequests {
  private static final int BITS = 1 << 24;
  private static final Pattern ATTEMPT_AND_DUE = Pattern.compile("(#\\d+)*(@\\d+)?$");

  private final PastResults results;

  /**
   * The hashes of the requested ids. Only deliveries with one of these hashes are kept in memory.
   */
  private final BitSet ids = new BitSet();

  private final Map<String, Instant> firstByTarget = new HashMap<>();
  private final Map<String, Set<String>> deliveredByTarget = new HashMap<>();

  UnreadRequests(PastResults results) {
    this.results = results;
  }

  void onRecord(SourceReader.TopicRecord record) {
    if (!record.settled()) {
      record
          .requestedIds()
          .forEach(id -> add(id.topic(), id.delayId(), record.source().timestamp()));
    }
  }

  private synchronized void add(String target, String delayId, Instant written) {
    ids.set(hash(delayId + "@0"));
    firstByTarget.merge(target, written, BinaryOperator.minBy(Comparator.naturalOrder()));
  }

  /**
   * Returns whether the message was delivered before a replica read its request. Call this method
   * after the last {@link #onRecord}. The first call for a target reads that topic.
   */
  synchronized boolean hasMissed(CancelKey subject) {
    String delayedId = subject.id().toString();
    return ids.get(hash(delayedId))
        && firstByTarget.containsKey(subject.topic())
        && deliveredByTarget.computeIfAbsent(subject.topic(), this::read).contains(delayedId);
  }

  private Set<String> read(String target) {
    Set<String> delivered = new HashSet<>();
    results.read(
        target,
        Optional.ofNullable(firstByTarget.get(target)),
        record ->
            Header.lastText(record.headers(), HeaderNames.DELAYED_ID)
                .filter(id -> ids.get(hash(id)))
                .ifPresent(delivered::add));
    return delivered;
  }

  /** Hashes an id without its attempt and its due time. */
  private static int hash(String delayedId) {
    return Math.floorMod(ATTEMPT_AND_DUE.matcher(delayedId).replaceFirst("").hashCode(), BITS);
  }
}
