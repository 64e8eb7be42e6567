package io.delayline.sim.harness.fake;

import io.delayline.adapter.aws.dynamodb.ItemSizes;
import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.backlog.BacklogStore;
import io.delayline.sim.harness.fault.RemoteOperation;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * One replica process's access to the backlog counts, with simulated latency and faults. It makes
 * the calls of {@code DynamoBacklogStore}, which has one item for each hour.
 */
public final class SimBacklogStore implements BacklogStore {
  private static final String PARTITION = "backlog";
  private static final int MAX_LISTED_SECONDS = 400;
  private static final int HOUR = 3_600;

  private final SimQuery queries;
  private final BacklogStore store;
  private final Set<Long> denseHours;
  private final Set<Long> knownDenseHours = new HashSet<>();

  public SimBacklogStore(SimQuery queries) {
    this.queries = queries;
    this.store = queries.calls().env().table().backlog();
    this.denseHours = queries.calls().env().table().denseBacklogHours();
  }

  @Override
  public void add(List<BacklogMinute> minutes) {
    long hour = hourOf(minutes);
    boolean sparse =
        !knownDenseHours.contains(hour)
            && dueSeconds(minutes) <= MAX_LISTED_SECONDS
            && minutes.stream().anyMatch(minute -> minute.secondMask() != BacklogMinute.ANY_SECOND);
    if (sparse && update(hour, () -> addIfListHasRoom(minutes))) {
      return;
    }
    var _ =
        update(
            hour,
            () -> {
              store.add(minutes);
              return denseHours.add(hour);
            });
    knownDenseHours.add(hour);
  }

  private boolean addIfListHasRoom(List<BacklogMinute> minutes) {
    long hour = hourOf(minutes);
    boolean hasRoom =
        !denseHours.contains(hour)
            && dueSeconds(store.read(hour, hour)) + dueSeconds(minutes) <= MAX_LISTED_SECONDS;
    if (hasRoom) {
      store.add(minutes);
    }
    return hasRoom;
  }

  private boolean update(long hour, Supplier<Boolean> effect) {
    return queries
        .calls()
        .write(RemoteOperation.ADD_BACKLOG, PARTITION, effect, () -> bytes(store.read(hour, hour)));
  }

  @Override
  public List<BacklogMinute> read(long from, long to) {
    var request =
        new SimQuery.Request<List<BacklogMinute>>(
            RemoteOperation.READ_BACKLOG,
            PARTITION,
            /* consistent= */ false,
            (last, _) -> hoursAfter(last, from, to),
            this::bytes);
    return queries.readAll(request).stream().flatMap(List::stream).toList();
  }

  private List<List<BacklogMinute>> hoursAfter(
      Optional<List<BacklogMinute>> last, long from, long to) {
    return List.copyOf(
        store.read(last.map(item -> hourOf(item) + HOUR).orElse(from), to).stream()
            .collect(
                Collectors.groupingBy(
                    minute -> BacklogMinute.hour(minute.start()),
                    TreeMap::new,
                    Collectors.toList()))
            .values());
  }

  private long bytes(List<BacklogMinute> item) {
    return item.isEmpty() ? 0 : ItemSizes.backlog(item, !denseHours.contains(hourOf(item)));
  }

  private static long hourOf(List<BacklogMinute> minutes) {
    return BacklogMinute.hour(minutes.getFirst().start());
  }

  private static int dueSeconds(List<BacklogMinute> minutes) {
    return minutes.stream().mapToInt(minute -> Long.bitCount(minute.secondMask())).sum();
  }
}
