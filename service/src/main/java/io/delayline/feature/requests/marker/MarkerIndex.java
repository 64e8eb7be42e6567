package io.delayline.feature.requests.marker;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds markers by their subject, in 38 bytes for each marker whatever the length of its id. It
 * keeps a digest of 93 bits instead of the target and the id. With ten million messages and markers
 * in one second, the chance of any false match is about one in 10^14. It drops the tags of markers,
 * which do not change their effect. Thread-safe.
 */
public final class MarkerIndex {
  // The words of an entry. The second has 32 bits of the digest, the source and the millisecond.
  private static final int DIGEST = 0;
  private static final int DETAILS = 1;
  private static final int TIMESTAMP = 2;
  private static final int OFFSET = 3;
  private static final int WORDS = 4;

  private static final SubjectHash FIRST_HASH = new SubjectHash();
  private static final SubjectHash SECOND_HASH = new SubjectHash();

  private static final int MILLIS_BITS = 10;
  private static final int MILLIS_MASK = (1 << MILLIS_BITS) - 1;
  private static final long DIGEST_MASK = -1L << Integer.SIZE;

  /** Growing by blocks needs neither a copy of all entries nor one large array. */
  private static final int BLOCK_ENTRIES = 4_096;

  /** The words, a link, and half a bucket. */
  private static final int ENTRY_BYTES = WORDS * Long.BYTES + Integer.BYTES + Integer.BYTES / 2;

  /** An estimate for a source with its map entry. */
  private static final int SOURCE_BYTES = 160;

  /** What many markers have in common. */
  private record Source(String topic, int partition, CancelMarker.Scope scope) {}

  private final List<long[]> blocks = new ArrayList<>();
  private final List<Source> sources = new ArrayList<>();
  private final Map<Source, Integer> sourceNumbers = new HashMap<>();
  private int count;

  /**
   * The first entry of each hash chain, or -1. The first lookup after a change builds the chains.
   */
  private int[] buckets = {};

  /** The next entry in the chain of each entry, or -1. */
  private int[] links = {};

  public synchronized void add(CancelMarker marker) {
    CancelKey subject = marker.subject();
    RecordOrigin origin = marker.position().origin();
    append(
        hash(FIRST_HASH, subject),
        hash(SECOND_HASH, subject),
        sourceOf(marker, origin.partition()),
        subject.due().toEpochMilli(),
        marker.position().timestamp().toEpochMilli(),
        origin.offset());
  }

  /**
   * Adds single markers, and those effective markers of packs whose due epoch second is wanted.
   *
   * @throws UnreadablePackException without adding anything
   */
  public synchronized void addAll(
      Collection<CancelMarker> markers, List<MarkerPack> packs, LongPredicate isWanted) {
    int before = count;
    markers.forEach(this::add);
    for (MarkerPack pack : packs) {
      try {
        if (pack.state() == MarkerState.CANCELLED) {
          addPack(new PackCursor(pack.content()), isWanted);
        }
      } catch (RuntimeException e) {
        count = before;
        throw new UnreadablePackException(pack, e.toString());
      }
    }
  }

  private void addPack(PackCursor pack, LongPredicate isWanted) {
    @Nullable CancelMarker decoded = null;
    while (pack.next()) {
      if (decoded == null || !pack.resemblesPrevious()) {
        decoded = pack.decode();
        if (isWanted.test(decoded.shard().second())) {
          add(decoded);
        }
      } else if (isWanted.test(pack.dueMillis() / 1_000)) {
        append(
            pack.hash(FIRST_HASH),
            pack.hash(SECOND_HASH),
            sourceOf(decoded, pack.partition()),
            pack.dueMillis(),
            pack.timestampMillis(),
            pack.offset());
      }
    }
  }

  private void append(
      long firstHash, long secondHash, long source, long dueMillis, long timestamp, long offset) {
    long[] block = blockWithRoom();
    int start = count++ % BLOCK_ENTRIES * WORDS;
    block[start + DIGEST] = firstHash;
    block[start + DETAILS] =
        (secondHash << Integer.SIZE) | (source << MILLIS_BITS) | Math.floorMod(dueMillis, 1_000);
    block[start + TIMESTAMP] = timestamp;
    block[start + OFFSET] = offset;
  }

  private int sourceOf(CancelMarker marker, int partition) {
    var source =
        new Source(marker.position().origin().topic(), partition, marker.withoutTag().scope());
    return sourceNumbers.computeIfAbsent(
        source,
        _ -> {
          sources.add(source);
          return sources.size() - 1;
        });
  }

  private long[] blockWithRoom() {
    int number = count / BLOCK_ENTRIES;
    int used = count % BLOCK_ENTRIES;
    if (number == blocks.size()) {
      blocks.add(new long[number == 0 ? WORDS : BLOCK_ENTRIES * WORDS]);
    } else if (used * WORDS == blocks.get(number).length) {
      int entries = Math.min(BLOCK_ENTRIES, used + used / 4 + 1);
      blocks.set(number, Arrays.copyOf(blocks.get(number), entries * WORDS));
    }
    return blocks.get(number);
  }

  /** Returns the markers for all messages with this key, and those for single ones. */
  public List<CancelMarker> markersOf(CancelKey subject) {
    int wanted = Math.floorMod(subject.due().toEpochMilli(), 1_000);
    return find(subject, millis -> millis == wanted);
  }

  /** Like {@link #markersOf}, but for any millisecond of the subject's due second. */
  public List<CancelMarker> markersInSecondOf(CancelKey subject) {
    return find(subject, _ -> true);
  }

  private synchronized List<CancelMarker> find(
      CancelKey subject, IntPredicate isWantedMillisecond) {
    List<CancelMarker> markers = new ArrayList<>();
    if (count == 0) {
      return markers;
    }
    if (links.length != count) {
      buildChains();
    }
    long first = hash(FIRST_HASH, subject);
    long second = hash(SECOND_HASH, subject) << Integer.SIZE;
    for (int i = buckets[Math.floorMod(first, buckets.length)]; i >= 0; i = links[i]) {
      if (word(i, DIGEST) == first
          && (word(i, DETAILS) & DIGEST_MASK) == second
          && isWantedMillisecond.test((int) word(i, DETAILS) & MILLIS_MASK)) {
        markers.add(marker(i, subject));
      }
    }
    return markers;
  }

  private void buildChains() {
    links = new int[count];
    buckets = new int[Math.ceilDiv(count, 2)];
    Arrays.fill(buckets, -1);
    for (int i = count - 1; i >= 0; i--) {
      int bucket = Math.floorMod(word(i, DIGEST), buckets.length);
      links[i] = buckets[bucket];
      buckets[bucket] = i;
    }
  }

  private CancelMarker marker(int entry, CancelKey inSameSecond) {
    int details = (int) word(entry, DETAILS);
    Source source = sources.get(details >>> MILLIS_BITS);
    Instant due =
        inSameSecond.due().truncatedTo(ChronoUnit.SECONDS).plusMillis(details & MILLIS_MASK);
    return new CancelMarker(
        new CancelKey(inSameSecond.topic(), new MessageId(inSameSecond.id().delayId(), due)),
        source.scope(),
        new RecordPosition(
            Instant.ofEpochMilli(word(entry, TIMESTAMP)),
            new RecordOrigin(source.topic(), source.partition(), word(entry, OFFSET))));
  }

  private long word(int entry, int word) {
    return blocks.get(entry / BLOCK_ENTRIES)[entry % BLOCK_ENTRIES * WORDS + word];
  }

  private static long hash(SubjectHash hash, CancelKey subject) {
    byte[] text = StoredMarker.targetAndIdOf(subject).getBytes(UTF_8);
    return hash.of(subject.due().getEpochSecond(), text, 0, text.length);
  }

  /** Returns an estimate of the memory, which is zero if there has never been a marker. */
  public synchronized long bytes() {
    return (long) count * ENTRY_BYTES + (long) sources.size() * SOURCE_BYTES;
  }
}
