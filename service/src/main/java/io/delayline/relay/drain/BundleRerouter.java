package io.delayline.relay.drain;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker.PackedBundle;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Rejection;
import io.delayline.model.Route;
import io.delayline.model.SendOutcome;
import io.delayline.relay.park.OverflowSink;
import io.delayline.relay.park.OverflowSink.OverflowedBundle;
import io.delayline.relay.queue.QueueWriter;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/**
 * Requeues or parks bundles that were received too early for the delivery timer. The original SQS
 * message is deleted only after the new location has acknowledged the records. Thread-safe.
 */
public record BundleRerouter(
    BundleCodec codec,
    QueueWriter writer,
    OverflowSink parking,
    LeasedRecordSender sender,
    Route.Limits limits,
    InstantSource wall,
    DrainMetrics metrics) {
  /** A bundle to move, and the indexes of its records in the lease. */
  private record EarlyBundle(BundleLease lease, Bundle bundle, List<Integer> records) {
    OverflowedBundle forParking() {
      return new OverflowedBundle(bundle, records.stream().map(lease::message).toList());
    }

    QueueWriter.QueueEntry forRequeue() {
      var packed = new PackedBundle(bundle, records.stream().map(lease::message).toList());
      return QueueWriter.QueueEntry.of(packed).asRequeue(0);
    }
  }

  RerouteBatch newBatch() {
    return new RerouteBatch();
  }

  /** Collects the early bundles of one receive so that they share calls. Not thread-safe. */
  final class RerouteBatch {
    private final List<EarlyBundle> toRequeue = new ArrayList<>();
    private final List<EarlyBundle> toPark = new ArrayList<>();

    void add(BundleLease lease, Bundle bundle) {
      if (Route.of(lease.due().orElseThrow(), wall.instant(), limits) instanceof Route.Park) {
        // Parking is idempotent, so it is safe even after an attempt with an unknown outcome.
        List<Integer> rest = lease.unsettled();
        toPark.add(
            new EarlyBundle(lease, lease.noneSettled() ? bundle : encode(lease, rest), rest));
      } else if (!lease.noneSettled()) {
        lease.completeAll(SendOutcome.notApplied("the unsettled records are requeued separately"));
      } else if (lease.isPossiblyRequeued()) {
        lease.completeAll(SendOutcome.notApplied("the bundle may already have been requeued"));
      } else {
        toRequeue.add(new EarlyBundle(lease, bundle, lease.unsettled()));
      }
    }

    /** Calls SQS and DynamoDB, and blocks until they respond. */
    void send() {
      requeue(beginReroutes(toRequeue));
      park(beginReroutes(toPark));
      // A buffered bundle of the same receive keeps this batch for many seconds.
      toRequeue.clear();
      toPark.clear();
    }
  }

  private Bundle encode(BundleLease lease, List<Integer> records) {
    List<DelayedMessage> messages = records.stream().map(lease::message).toList();
    return Bundle.of(List.of(codec.encode(messages).bytes()));
  }

  /**
   * Marks bundles as in flight and returns them. Fails those whose lease was given up or may expire
   * during the move, because another replica could move them too.
   */
  private List<EarlyBundle> beginReroutes(List<EarlyBundle> bundles) {
    List<EarlyBundle> started = new ArrayList<>();
    for (EarlyBundle early : bundles) {
      if (early.lease().beginReroute(early.records(), LeaseFinalizer.REQUEUE_TIME)) {
        started.add(early);
      } else {
        SendOutcome late =
            SendOutcome.notApplied(
                "the lease was given up or may expire before rerouting completes");
        early.records().forEach(record -> early.lease().complete(record, late));
      }
    }
    return started;
  }

  private void requeue(List<EarlyBundle> bundles) {
    List<SendOutcome> outcomes =
        writer.sendAll(bundles.stream().map(EarlyBundle::forRequeue).toList());
    for (int i = 0; i < bundles.size(); i++) {
      BundleLease lease = bundles.get(i).lease();
      recordOutcome(lease, outcomes.get(i));
      if (lease.isPossibleDuplicate() && outcomes.get(i) instanceof SendOutcome.Acknowledged) {
        // Counts the possible duplicates now, because the new SQS message does not show that its
        // records were received before.
        metrics.possibleDuplicates.increment(bundles.get(i).records().size());
      }
      lease.completeAll(asRetriable(outcomes.get(i)));
    }
  }

  /**
   * Retries permanently rejected records one by one, then dead-letters those that DynamoDB still
   * rejects: SQS retention could end before they are due.
   */
  private void park(List<EarlyBundle> bundles) {
    if (bundles.isEmpty()) {
      return;
    }
    List<List<SendOutcome>> outcomes =
        parking.park(bundles.stream().map(EarlyBundle::forParking).toList());
    List<EarlyBundle> singleRecords = new ArrayList<>();
    for (int i = 0; i < bundles.size(); i++) {
      BundleLease lease = bundles.get(i).lease();
      outcomes.get(i).stream().distinct().forEach(outcome -> recordOutcome(lease, outcome));
      List<Integer> records = bundles.get(i).records();
      for (int at = 0; at < records.size(); at++) {
        int record = records.get(at);
        switch (outcomes.get(i).get(at)) {
          case SendOutcome.PermanentFailure never when records.size() > 1 ->
              singleRecords.add(
                  new EarlyBundle(lease, encode(lease, List.of(record)), List.of(record)));
          case SendOutcome.PermanentFailure(Rejection reason) ->
              sender.deadLetter(lease, record, reason.asStorageFailure());
          case SendOutcome.Settled done -> lease.completeSend(record, done);
          case SendOutcome.Retriable later -> lease.completeSend(record, later);
        }
      }
    }
    park(beginReroutes(singleRecords));
  }

  private void recordOutcome(BundleLease lease, SendOutcome outcome) {
    if (outcome instanceof SendOutcome.Acknowledged) {
      metrics.rerouted.increment();
    } else if (outcome instanceof SendOutcome.Retriable later && later.unknown()) {
      lease.markPossiblyRequeued();
    }
  }

  /**
   * If SQS rejects the new message, the original remains and is due within the retention period.
   */
  private static SendOutcome asRetriable(SendOutcome outcome) {
    return outcome instanceof SendOutcome.PermanentFailure(Rejection reason)
        ? SendOutcome.notApplied(reason.detail())
        : outcome;
  }
}
