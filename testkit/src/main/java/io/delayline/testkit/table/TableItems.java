package io.delayline.testkit.table;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The items of one table, with their recent versions for eventually consistent reads. An expired
 * item stays until it is removed, because DynamoDB can take days to delete it. Thread-safe.
 */
public final class TableItems {
  /** Observes every write and delete. A missing item is null. */
  public interface ChangeListener {
    void changed(@Nullable TableItem before, @Nullable TableItem after);
  }

  /** Like DynamoDB's order of partitions, this one has no meaning. */
  private static final Comparator<String> HASH_ORDER =
      Comparator.comparingInt((String key) -> Integer.reverse(key.hashCode()))
          .thenComparing(Comparator.naturalOrder());

  private static final NavigableMap<String, TableItem> NO_ITEMS =
      Collections.unmodifiableNavigableMap(new TreeMap<>(AttributeValues::compareText));

  private record Change(Instant at, ItemKey key, @Nullable TableItem before) {}

  private final String name;
  private final InstantSource clock;
  private final Duration history;
  private final Map<String, NavigableMap<String, TableItem>> partitions = new HashMap<>();
  private final Deque<Change> changes = new ArrayDeque<>();
  private final List<ChangeListener> listeners = new ArrayList<>();

  /** Creates a table whose reads are never stale. */
  public TableItems(String name) {
    this(name, InstantSource.system(), Duration.ZERO);
  }

  /** Creates a table whose eventually consistent reads can be as stale as {@code history}. */
  public TableItems(String name, InstantSource clock, Duration history) {
    this.name = name;
    this.clock = clock;
    this.history = history;
  }

  public String name() {
    return name;
  }

  public synchronized void onChange(ChangeListener listener) {
    listeners.add(listener);
  }

  public synchronized Optional<TableItem> get(ItemKey key) {
    return Optional.ofNullable(partitions.getOrDefault(key.partition(), NO_ITEMS).get(key.sort()));
  }

  public synchronized void put(TableItem item) {
    ItemKey key = item.key();
    TableItem before =
        partitions
            .computeIfAbsent(key.partition(), _ -> new TreeMap<>(AttributeValues::compareText))
            .put(key.sort(), item);
    changed(key, before, item);
  }

  public synchronized void remove(ItemKey key) {
    NavigableMap<String, TableItem> partition = partitions.get(key.partition());
    if (partition != null && partition.containsKey(key.sort())) {
      TableItem before = partition.remove(key.sort());
      if (partition.isEmpty()) {
        partitions.remove(key.partition());
      }
      changed(key, before, null);
    }
  }

  private void changed(ItemKey key, @Nullable TableItem before, @Nullable TableItem after) {
    if (history.isPositive()) {
      Instant now = clock.instant();
      changes.add(new Change(now, key, before));
      Instant oldest = now.minus(history);
      while (changes.element().at().isBefore(oldest)) {
        changes.remove();
      }
    }
    listeners.forEach(listener -> listener.changed(before, after));
  }

  /** Returns the items under the matching partition keys, in the order of a scan. */
  public synchronized List<TableItem> select(Predicate<String> partitionKey) {
    return partitions.keySet().stream()
        .filter(partitionKey)
        .sorted(HASH_ORDER)
        .flatMap(key -> partition(key, Duration.ZERO).values().stream())
        .toList();
  }

  /** Returns the items of one partition key, in the order of their sort keys. */
  public synchronized List<TableItem> select(String partitionKey) {
    return List.copyOf(partition(partitionKey, Duration.ZERO).values());
  }

  /** Whether a scan returns the first key after the second. */
  static boolean scansAfter(ItemKey key, ItemKey other) {
    int byPartition = HASH_ORDER.compare(key.partition(), other.partition());
    return (byPartition == 0 ? AttributeValues.compareText(key.sort(), other.sort()) : byPartition)
        > 0;
  }

  /** Returns a partition as it was some time ago. The caller holds the lock while it uses it. */
  NavigableMap<String, TableItem> partition(String key, Duration ago) {
    NavigableMap<String, TableItem> current = partitions.getOrDefault(key, NO_ITEMS);
    if (ago.isZero()) {
      return current;
    }
    Instant then = clock.instant().minus(ago);
    NavigableMap<String, TableItem> earlier = new TreeMap<>(current);
    for (Change change : changes.reversed()) {
      if (!change.at().isAfter(then)) {
        break;
      }
      if (change.key().partition().equals(key)) {
        earlier.compute(change.key().sort(), (_, _) -> change.before());
      }
    }
    return earlier;
  }
}
