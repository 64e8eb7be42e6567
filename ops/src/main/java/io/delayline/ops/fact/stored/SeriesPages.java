package io.delayline.ops.fact.stored;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.series.SeriesStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the whole list of the running series. */
public final class SeriesPages {
  private static final int PAGE_SIZE = 500;

  private SeriesPages() {}

  /**
   * Visits the definitions, a page at a time.
   *
   * @param topic the target; empty for all targets
   */
  public static void forEach(
      SeriesStore index, Optional<String> topic, Consumer<List<IndexEntry>> visitor) {
    Optional<IndexEntry> after = Optional.empty();
    do {
      List<IndexEntry> page = index.list(topic, after, PAGE_SIZE);
      visitor.accept(page);
      after = page.size() < PAGE_SIZE ? Optional.empty() : Optional.of(page.getLast());
    } while (after.isPresent());
  }
}
