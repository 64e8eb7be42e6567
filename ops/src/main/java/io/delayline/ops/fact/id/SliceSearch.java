package io.delayline.ops.fact.id;

import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.fact.stored.BundleReader;
import io.delayline.ops.fact.stored.SliceLocator;
import io.delayline.relay.checkpoint.CheckpointSnapshot;
import io.delayline.relay.checkpoint.Cursor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Searches the S3 tier for the records of one message.
 *
 * @param timeLimit the id filters of a burst's slices are full, so very many slices can match
 */
record SliceSearch(SliceLocator locator, Duration timeLimit) {
  /** The content of a candidate slice, or the reason why it is missing or corrupt. */
  record SliceContent(
      SliceLocator.SliceRow row, List<DelayedMessage> messages, Optional<String> error) {}

  /**
   * Reads the candidate slices lazily.
   *
   * @throws ServiceUnavailableException while the stream is consumed, if S3 or DynamoDB is
   *     unavailable or the time limit has passed
   */
  Stream<SliceContent> read(MessageId id, CheckpointSnapshot checkpoint) {
    long lowestCursor =
        checkpoint.cursors().values().stream()
            .mapToLong(Cursor::second)
            .min()
            .orElse(checkpoint.frontier().second());
    // The last promoted mixed slices may not be regrouped yet.
    long mixedFrom = locator.windowOf(lowestCursor) - 1;
    Deadline deadline = Deadline.after(timeLimit);
    return locator
        .candidates(id, checkpoint.frontier().shards(), mixedFrom)
        .gather(
            Gatherers.mapConcurrent(
                BundleReader.MAX_CONCURRENT_SLICES, row -> read(row, deadline)));
  }

  private SliceContent read(SliceLocator.SliceRow row, Deadline deadline) {
    if (deadline.hasPassed()) {
      throw new ServiceUnavailableException(
          "The search of the S3 tier reached its time limit. Use the command 'delayline find',"
              + " which has no limit.");
    }
    try {
      return new SliceContent(row, locator.rows().bundles().read(row.slice()), Optional.empty());
    } catch (UnreadableBundleException e) {
      return new SliceContent(row, List.of(), Optional.of(String.valueOf(e.getMessage())));
    }
  }
}
