package io.delayline.sim.harness.oracle;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.Bundle;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.Disruption;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * A replica forwards the records of a slice in many calls. If an outage keeps it from finishing,
 * those are sends in progress, and the next receiver repeats the ones that succeeded.
 */
public final class ForwardedSliceTracker {
  private record Lease(double since, Set<Integer> records, Set<Integer> forwarded) {}

  private final SimEnvironment env;

  /** The received messages with slice references, by message id. */
  private final Map<String, Lease> leases = new HashMap<>();

  public ForwardedSliceTracker(SimEnvironment env) {
    this.env = env;
  }

  public void received(ReceivedMessage message) {
    if (!isReference(message)) {
      return;
    }
    var records = Set.copyOf(env.catalog().recordsInBody(message.body()));
    Lease ended = leases.put(message.messageId(), new Lease(env.now(), records, new TreeSet<>()));
    if (ended != null && wasCutShortByAnOutage(ended)) {
      env.ledger().allowDuplicate(ended.forwarded(), "forwarded before an outage ended the lease");
    }
  }

  /** A lease outlasts an outage of DynamoDB, unless its replica stops. */
  private boolean wasCutShortByAnOutage(Lease lease) {
    Predicate<Disruption.Cause> happened =
        cause -> env.isDisrupted(cause, lease.since(), env.now());
    return happened.test(Disruption.Cause.QUEUE_OUTAGE)
        || (happened.test(Disruption.Cause.TABLE_OUTAGE)
            && happened.test(Disruption.Cause.HANDOVER));
  }

  private static boolean isReference(ReceivedMessage message) {
    try {
      return BundleBase64.parse(message.body()).isReference();
    } catch (UnreadableBundleException _) {
      return false;
    }
  }

  /** The bundle was sent to SQS or written to the table. */
  public void stored(Bundle bundle) {
    if (leases.isEmpty()) {
      return;
    }
    for (int number : env.catalog().recordsIn(bundle)) {
      leases.values().stream()
          .filter(lease -> lease.records().contains(number))
          .forEach(lease -> lease.forwarded().add(number));
    }
  }

  public void deleted(ReceivedMessage message) {
    leases.remove(message.messageId());
  }
}
