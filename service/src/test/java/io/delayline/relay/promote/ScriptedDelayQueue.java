package io.delayline.relay.promote;

import io.delayline.codec.BundleBase64;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.relay.queue.FaultScript;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A fake delay queue that rejects selected records and runs a hook after each send. */
final class ScriptedDelayQueue extends FakeDelayQueue {
  private static final int FOR_EVER = Integer.MAX_VALUE;

  private final Map<Long, Integer> remainingFailures = new HashMap<>();
  private final Map<Long, SendOutcome> outcomesByOffset = new HashMap<>();
  private Runnable afterSend = () -> {};

  ScriptedDelayQueue(InstantSource clock) {
    super(clock);
  }

  /** Permanently rejects every bundle that contains this offset. */
  void rejectPermanently(long offset) {
    remainingFailures.put(offset, FOR_EVER);
    outcomesByOffset.put(offset, FaultScript.permanentFailure("InvalidMessageContents"));
  }

  /** Fails bundles that contain this offset with a retriable error, the given number of times. */
  void failTransiently(long offset, int times) {
    remainingFailures.put(offset, times);
    outcomesByOffset.put(offset, SendOutcome.notApplied("InternalError"));
  }

  void afterSend(Runnable action) {
    afterSend = action;
  }

  @Override
  public synchronized List<SendOutcome> send(List<OutgoingBundle> entries) {
    List<SendOutcome> outcomes =
        remainingFailures.isEmpty()
            ? super.send(entries)
            : entries.stream().map(this::sendOne).toList();
    afterSend.run();
    return outcomes;
  }

  private SendOutcome sendOne(OutgoingBundle entry) {
    for (long offset : PromoteFixture.offsets(BundleBase64.of(entry.bundle()))) {
      if (remainingFailures.getOrDefault(offset, 0) > 0) {
        remainingFailures.merge(offset, -1, Integer::sum);
        return outcomesByOffset.getOrDefault(offset, SendOutcome.ACKNOWLEDGED);
      }
    }
    return super.send(List.of(entry)).getFirst();
  }
}
