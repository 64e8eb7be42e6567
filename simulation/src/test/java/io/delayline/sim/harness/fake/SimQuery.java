package io.delayline.sim.harness.fake;

import io.delayline.resilience.CallRetrier;
import io.delayline.runtime.Host;
import io.delayline.sim.harness.fault.RemoteOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * One process's paginated queries. Each page is a call of its own, which sees the table as it is
 * then and can be throttled. As in the adapters, every page but the first is retried.
 */
public record SimQuery(RemoteCallSimulator calls, Host host) {
  private static final int PAGE_BYTES = 1024 * 1024;

  /** The items that a query matches, in its order. */
  interface ItemSource<T> {
    /** Returns the items after the given one. It may stop at the limit. */
    List<T> after(Optional<T> last, int limit);
  }

  /**
   * What a query reads.
   *
   * @param key the partition key
   * @param consistent false for a query at half the price
   */
  record Request<T>(
      RemoteOperation operation,
      String key,
      boolean consistent,
      ItemSource<T> items,
      ToLongFunction<T> itemBytes) {}

  private record Page<T>(List<T> items, long bytes, boolean hasNext) {}

  <T> List<T> readAll(Request<T> request) {
    return read(request, Integer.MAX_VALUE);
  }

  /** Reads pages until the query ends or has this many items. */
  <T> List<T> read(Request<T> request, int limit) {
    Page<T> page = call(request, Optional.empty(), limit);
    List<T> found = new ArrayList<>(page.items());
    while (page.hasNext() && found.size() < limit) {
      Optional<T> last = found.isEmpty() ? Optional.empty() : Optional.of(found.getLast());
      page =
          new CallRetrier(host, CallRetrier.Policy.STANDARD)
              .get(() -> call(request, last, limit - found.size()));
      found.addAll(page.items());
    }
    return found;
  }

  private <T> Page<T> call(Request<T> request, Optional<T> last, int limit) {
    Supplier<Page<T>> read = () -> page(request, last, limit);
    return request.consistent()
        ? calls.read(request.operation(), request.key(), read, Page::bytes)
        : calls.readAtHalfPrice(request.operation(), request.key(), read, Page::bytes);
  }

  private <T> Page<T> page(Request<T> request, Optional<T> last, int limit) {
    List<T> rest = request.items().after(last, limit);
    int matches = Math.min(limit, rest.size());
    OptionalInt cut = calls.env().behavior().shortPage(matches);
    List<T> items = new ArrayList<>();
    long bytes = 0;
    for (T item : rest.subList(0, cut.orElse(matches))) {
      long size = request.itemBytes().applyAsLong(item);
      if (bytes + size > PAGE_BYTES) {
        return new Page<>(items, bytes, true);
      }
      items.add(item);
      bytes += size;
    }
    return new Page<>(items, bytes, cut.isPresent());
  }
}
