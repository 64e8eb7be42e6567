package io.delayline.relay.intake;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.FakeDelayQueue;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A queue that permanently rejects bundles containing selected offsets. */
public final class OffsetRejectingQueue extends FakeDelayQueue {
  private final Set<Long> rejectedOffsets = new HashSet<>();

  OffsetRejectingQueue(InstantSource clock) {
    super(clock);
  }

  void rejectOffset(long offset) {
    rejectedOffsets.add(offset);
  }

  @Override
  public synchronized List<SendOutcome> send(List<OutgoingBundle> entries) {
    if (rejectedOffsets.isEmpty()) {
      return super.send(entries);
    }
    return entries.stream()
        .map(entry ->
            containsRejectedOffset(entry)
                ? permanentFailure()
                : super.send(List.of(entry)).getFirst())
        .toList();
  }

  private boolean containsRejectedOffset(OutgoingBundle entry) {
    try {
      return new BundleCodec()
          .decode(entry.bundle()).stream()
              .anyMatch(message -> rejectedOffsets.contains(message.source().origin().offset()));
    } catch (UnreadableBundleException | NewerBundleVersionException e) {
      throw new AssertionError(e);
    }
  }

  private static SendOutcome permanentFailure() {
    return new SendOutcome.PermanentFailure(
        new Rejection(RejectReason.UNREADABLE, "InvalidMessageContents"));
  }
}
