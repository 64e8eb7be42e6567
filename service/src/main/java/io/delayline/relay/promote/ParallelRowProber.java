package io.delayline.relay.promote;

import io.delayline.model.RowPartitionKey;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.ParkedStore.RowPage;
import io.delayline.runtime.Host;
import io.delayline.runtime.ParallelCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Probes several due seconds in parallel, to cross long empty ranges quickly. Each probe reads one
 * row at most, because that many full pages could exhaust the heap and the table's read capacity.
 *
 * <p>The caller cannot use the results behind a key that failed or has another page. Keys that were
 * found empty are therefore remembered. An instance serves one assignment, whose seconds are all
 * below the frontier, so a row that arrives later is enqueued by its writer.
 */
final class ParallelRowProber {
  private static final RowPage EMPTY = new RowPage(List.of(), Optional.empty());
  private static final RowProbe ABORTED =
      new RowProbe.ProbeFailed(new InterruptedException("interrupted"));

  private final ParkedStore store;
  private final Host host;
  private final Set<RowPartitionKey> emptyKeys = ConcurrentHashMap.newKeySet();

  ParallelRowProber(ParkedStore store, Host host) {
    this.store = store;
    this.host = host;
  }

  private sealed interface RowProbe {
    record ProbeSucceeded(RowPage page) implements RowProbe {}

    record ProbeFailed(Throwable cause) implements RowProbe {}
  }

  /**
   * Reads the first row of each key. Returns the pages of the keys before the first failed read.
   *
   * @throws ServiceUnavailableException if the first key could not be read
   */
  List<RowPage> read(List<RowPartitionKey> keys) throws InterruptedException {
    emptyKeys.removeIf(key -> key.second() < keys.getFirst().second());
    return pages(ParallelCalls.map(host, keys.size(), keys, this::probe, ABORTED));
  }

  boolean isKnownEmpty(RowPartitionKey key) {
    return emptyKeys.contains(key);
  }

  private RowProbe probe(RowPartitionKey key) {
    try {
      RowPage page = isKnownEmpty(key) ? EMPTY : store.readFirst(key);
      if (page.equals(EMPTY)) {
        emptyKeys.add(key);
      }
      return new RowProbe.ProbeSucceeded(page);
    } catch (Throwable e) { // the caller reports it
      return new RowProbe.ProbeFailed(e);
    }
  }

  private static List<RowPage> pages(List<RowProbe> results) {
    List<RowPage> pages = new ArrayList<>();
    for (RowProbe result : results) {
      switch (result) {
        case RowProbe.ProbeSucceeded(RowPage page) -> pages.add(page);
        case RowProbe.ProbeFailed(Throwable why) -> {
          if (pages.isEmpty()) {
            throw new ServiceUnavailableException(
                "Reading parked rows failed: " + why.getMessage(), why);
          }
          return pages;
        }
      }
    }
    return pages;
  }
}
