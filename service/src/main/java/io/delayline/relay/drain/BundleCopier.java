package io.delayline.relay.drain;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCounts;
import io.delayline.codec.BundlePacker;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.relay.payload.PayloadRenewer;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.relay.queue.QueueWriter.QueueEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Makes the SQS messages that replace an unfinished one. SQS deletes a message after the queue's
 * retention, so every bundle that keeps failing or waiting is copied in time. Thread-safe.
 */
public record BundleCopier(DelayQueue queue, BundlePacker packer, PayloadRenewer payloads) {
  /** SQS also keeps a message invisible for at most 12 hours after its receipt. */
  private static final Duration MAX_COPY_AGE = Duration.ofHours(6);

  /**
   * One SQS message of a copy.
   *
   * @param records how many of the lease's unsettled records it holds, in their order
   */
  record Part(QueueEntry entry, int records) {}

  /**
   * Returns the age from which a bundle is copied, which is also the longest time for which it may
   * be out of reach. A younger one can wait that long and then be abandoned, and still has time.
   */
  static Duration copyAge(DelayQueue queue) {
    return Collections.min(List.of(MAX_COPY_AGE, queue.limits().retention().dividedBy(4)));
  }

  /** After an attempt with an unknown outcome, a duplicate is risked only to prevent a loss. */
  boolean needsCopy(BundleLease lease, Instant now) {
    Duration age = copyAge(queue).multipliedBy(lease.isPossiblyRequeued() ? 2 : 1);
    return lease.incoming().sentAt().isBefore(now.minus(age));
  }

  /** Returns the unsettled contents. May block while it renews the payloads of large records. */
  List<Part> copy(BundleLease lease, Instant now) throws InterruptedException {
    return switch (lease.contents()) {
      case LeaseContents.Records _ -> copyRecords(lease);
      case LeaseContents.References(Bundle bundle) -> List.of(unchanged(bundle, now));
      case LeaseContents.Unreadable(String body, _) ->
          parse(body).map(bundle -> unchanged(bundle, now)).stream().toList();
      case LeaseContents.Encoded _ -> List.of(); // Its lease ended before it was opened.
    };
  }

  /** One bundle holds one due second, so packing keeps the order of the records. */
  private List<Part> copyRecords(BundleLease lease) throws InterruptedException {
    List<DelayedMessage> messages =
        payloads.renew(
            lease.unsettled().stream().map(lease::message).toList(),
            () -> {
              lease.reportProgress();
              return lease.covers(Duration.ZERO);
            });
    return packer.pack(messages).stream()
        .map(packed -> new Part(QueueEntry.of(packed), packed.messages().size()))
        .toList();
  }

  /** The receiver of the copy finds out when its records are due. */
  private static Part unchanged(Bundle bundle, Instant now) {
    return new Part(new QueueEntry(bundle, now, BundleCounts.NONE), 1);
  }

  private static Optional<Bundle> parse(String body) {
    try {
      return Optional.of(BundleBase64.parse(body));
    } catch (UnreadableBundleException _) {
      return Optional.empty(); // No replica has written this message.
    }
  }
}
