package io.delayline.ops.fact.topic;

import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.PartitionRange;
import io.delayline.ops.source.Scan;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Searches topics outwards from a time, so that the cost depends on how far a record is from that
 * time, and not on the size of the topics. It visits no record twice, and none that was written
 * after its first call. A call throws as {@link Cluster} does. Not thread-safe.
 */
public final class OutwardSearch {
  /** The offsets of each partition that a first step covers. */
  public static final long FIRST_REACH = 256;

  /** How much further each step reaches than the one before. */
  public static final int GROWTH = 4;

  /** A step reaches this many times further forwards than backwards, and in a likely partition. */
  private static final int BIAS = 16;

  /** What a record costs beside its content. */
  private static final int RECORD_BYTES = 50;

  /**
   * Where a record is expected.
   *
   * @param time {@link Instant#MAX} for the newest records
   * @param earliest no record before it is read; {@link Instant#MIN} for no limit
   * @param partition the likely one. The others are searched too, but more slowly.
   */
  public record Place(Instant time, Instant earliest, Optional<SourcePartition> partition) {
    public static Place near(Instant time, Instant earliest) {
      return new Place(time, earliest, Optional.empty());
    }
  }

  private final Cluster cluster;
  private final Duration timeLimit;
  private final Consumer<SourceRecord> visitor;
  private final Supplier<List<PartitionRange>> ranges;
  private final Map<Instant, Map<SourcePartition, Long>> offsetsAt = new HashMap<>();

  /** The ranges of offsets that are left, from the first to the exclusive end. */
  private final Map<SourcePartition, NavigableMap<Long, Long>> unread = new HashMap<>();

  private final Supplier<Deadline> deadline;
  private boolean isTimedOut;
  private long bytes;

  /**
   * @param timeLimit for all calls together
   */
  public OutwardSearch(
      Cluster cluster,
      Supplier<Set<String>> topics,
      Duration timeLimit,
      Consumer<SourceRecord> visitor) {
    this.cluster = cluster;
    this.timeLimit = timeLimit;
    this.visitor = visitor;
    this.ranges = new Lazy<>(() -> cluster.ranges(topics.get()));
    this.deadline = new Lazy<>(() -> Deadline.after(timeLimit));
  }

  public List<PartitionRange> ranges() {
    return ranges.get();
  }

  /** Whether the time limit has ended the search. */
  public boolean isTimedOut() {
    return isTimedOut;
  }

  /** Whether every record since this time has been visited. */
  public boolean hasReadSince(Instant time) {
    return ranges().stream()
        .allMatch(range -> firstUnread(range, offsetOf(range, time), range.stableEnd()).isEmpty());
  }

  /** Reads about this many bytes around a place, nearest first. */
  public void sample(Place place, long maxBytes) {
    long before = bytes;
    BooleanSupplier isSpent = () -> bytes - before >= maxBytes;
    for (long reach = FIRST_REACH;
        !isSpent.getAsBoolean() && !isTimedOut && !hasReadSince(place.earliest());
        reach *= GROWTH) {
      step(place, reach, isSpent);
    }
  }

  /** Reads up to {@code reach} offsets of each partition from a place on, and fewer before it. */
  public void step(Place place, long reach, BooleanSupplier isDone) {
    List<PartitionRange> likely =
        ranges().stream()
            .filter(range -> place.partition().equals(Optional.of(range.partition())))
            .toList();
    read(likely, place, reach * BIAS, isDone);
    read(ranges(), place, reach, isDone);
  }

  private void read(
      List<PartitionRange> partitions, Place place, long reach, BooleanSupplier isDone) {
    for (long[] window : List.of(new long[] {0, reach}, new long[] {-reach / BIAS, 0})) {
      while (!isTimedOut && !isDone.getAsBoolean()) {
        Map<SourcePartition, Long> from = new HashMap<>();
        Map<SourcePartition, Long> until = new HashMap<>();
        for (PartitionRange range : partitions) {
          long centre = offsetOf(range, place.time());
          long first = Math.max(centre + window[0], offsetOf(range, place.earliest()));
          firstUnread(range, first, centre + window[1])
              .ifPresent(part -> {
                from.put(range.partition(), part.getKey());
                until.put(range.partition(), part.getValue());
              });
        }
        if (from.isEmpty()) {
          break;
        }
        scan(from, until, isDone);
      }
    }
  }

  /** Scans the given partitions of one of the topics. */
  private void scan(
      Map<SourcePartition, Long> from, Map<SourcePartition, Long> until, BooleanSupplier isDone) {
    String topic = Collections.min(from.keySet().stream().map(SourcePartition::topic).toList());
    until.keySet().removeIf(partition -> !partition.topic().equals(topic));
    Map<SourcePartition, Long> reached = new HashMap<>();
    Deadline end = deadline.get();
    boolean isComplete =
        cluster.scan(
            Scan.of(topic).from(from).until(until).within(timeLimit),
            record -> {
              reached.put(SourcePartition.of(record.origin()), record.origin().offset() + 1);
              bytes += record.size() + RECORD_BYTES;
              visitor.accept(record);
              return !isDone.getAsBoolean() && !end.hasPassed();
            });
    isTimedOut = !isComplete && !isDone.getAsBoolean();
    (isComplete ? until : reached)
        .forEach(
            (partition, next) -> markRead(partition, from.getOrDefault(partition, next), next));
  }

  private Optional<Map.Entry<Long, Long>> firstUnread(PartitionRange range, long from, long until) {
    return unread
        .computeIfAbsent(
            range.partition(), _ -> new TreeMap<>(Map.of(range.begin(), range.stableEnd())))
        .entrySet()
        .stream()
        .map(part -> Map.entry(Math.max(from, part.getKey()), Math.min(until, part.getValue())))
        .filter(part -> part.getKey() < part.getValue())
        .findFirst();
  }

  /** Splits the unread range that contains these offsets. */
  private void markRead(SourcePartition partition, long from, long until) {
    NavigableMap<Long, Long> parts = Objects.requireNonNull(unread.get(partition));
    Map.Entry<Long, Long> part = Objects.requireNonNull(parts.floorEntry(from));
    parts.put(part.getKey(), from);
    parts.merge(until, part.getValue(), Math::max);
  }

  private long offsetOf(PartitionRange range, Instant time) {
    if (time.equals(Instant.MIN) || time.equals(Instant.MAX)) {
      return time.equals(Instant.MIN) ? range.begin() : range.stableEnd();
    }
    long offset =
        offsetsAt.computeIfAbsent(time, this::seek).getOrDefault(range.partition(), Long.MAX_VALUE);
    return Math.min(offset, range.stableEnd());
  }

  private Map<SourcePartition, Long> seek(Instant time) {
    return cluster
        .firstSince(ranges().stream().map(PartitionRange::partition).toList(), time)
        .entrySet()
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, first -> first.getValue().origin().offset()));
  }
}
