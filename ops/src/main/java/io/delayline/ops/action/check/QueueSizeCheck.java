package io.delayline.ops.action.check;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.feature.journal.JournalEntry.QueueSettings;
import io.delayline.feature.journal.JournalStore;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.DelayedMessage;
import io.delayline.model.PrintableText;
import java.util.List;
import java.util.Optional;

/**
 * Finds what the delay queue would refuse although replicas split bundles and store large records.
 */
record QueueSizeCheck(String queue, int messageBytes) {
  /** A message of this size can hold any reference to chunks or to a slice. */
  private static final int MIN_MESSAGE_BYTES = 4096;

  private static final int PAGE_SIZE = 1_000;

  /**
   * Describes what the queue is too small for, if anything. Reads the definitions of series only if
   * the queue's size limit was lowered, because intake checks their size when it accepts them.
   */
  Optional<String> problem(JournalStore journal, SeriesStore series) {
    if (messageBytes < MIN_MESSAGE_BYTES) {
      return Optional.of(tooSmallFor("the reference to a large record", MIN_MESSAGE_BYTES));
    }
    int largest =
        QueueSettings.history(journal, queue).stream()
            .map(entry -> entry.attributes().getOrDefault("MaximumMessageSize", ""))
            .filter(size -> size.matches("\\d{1,9}"))
            .mapToInt(Integer::parseInt)
            .max()
            .orElse(0);
    if (largest <= messageBytes) {
      return Optional.empty();
    }
    return firstOversized(series)
        .map(found ->
            "the series %s for %s"
                .formatted(PrintableText.quoted(found.id().delayId()), found.target().topic()))
        .map(what -> tooSmallFor(what, largest));
  }

  private Optional<DelayedMessage> firstOversized(SeriesStore series) {
    var packer = new BundlePacker(new BundleCodec(), messageBytes);
    List<IndexEntry> page = series.list(Optional.empty(), Optional.empty(), PAGE_SIZE);
    while (!page.isEmpty()) {
      for (IndexEntry entry : page) {
        Optional<DelayedMessage> found =
            series
                .definition(entry)
                .filter(each -> packer.bundleIfOversized(each, messageBytes).isPresent());
        if (found.isPresent()) {
          return found;
        }
      }
      page = series.list(Optional.empty(), Optional.of(page.getLast()), PAGE_SIZE);
    }
    return Optional.empty();
  }

  private String tooSmallFor(String what, int wantedBytes) {
    return "The queue '%s' takes messages up to %d bytes, which is too little for %s. Raise its MaximumMessageSize to at least %d."
        .formatted(queue, messageBytes, what, wantedBytes);
  }
}
