package io.delayline.relay.drain;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundlePacker;
import io.delayline.model.Bundle;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Decides how long {@link PostponedBundles} keeps the bundles whose dead letters fail. Bundles with
 * the same targets and {@linkplain BundleLease#deadLetterFaults faults} share a wait. The first of
 * them is its <em>probe</em>, which is retried from memory and so costs no call to SQS. The wait
 * lasts while the probe keeps failing in the same way. Thread-safe.
 */
final class DeadLetterWaits {
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

  /** Senders choose the targets. Beyond these limits, bundles are retried through SQS. */
  private static final int MAX_PROBES = 2_000;

  private static final int MAX_PROBE_BYTES = 4 << 20;

  private record Cause(List<String> targets, Set<String> faults) {}

  /** The wait of the bundles that have one cause. */
  final class Wait {
    private final Cause cause;
    private final String probeId;
    private final String probeBody;
    private final long since = nanos.getAsLong();
    private volatile long failedAt = since;
    private volatile boolean hasEnded;

    private Wait(Cause cause, String probeId, String probeBody) {
      this.cause = cause;
      this.probeId = probeId;
      this.probeBody = probeBody;
    }

    /** A probe that has not failed again within a lease is lost, or cannot be retried now. */
    boolean lasts() {
      return !hasEnded && nanos.getAsLong() - failedAt < RETRY_INTERVAL.plus(lease).toNanos();
    }

    Duration waited() {
      return Duration.ofNanos(nanos.getAsLong() - since);
    }

    boolean hasProbe(String messageId) {
      return probeId.equals(messageId);
    }

    boolean isRetryDue() {
      return lasts() && nanos.getAsLong() - failedAt >= RETRY_INTERVAL.toNanos();
    }

    String probeBody() {
      return probeBody;
    }
  }

  private final BundlePacker packer;
  private final Duration lease;
  private final LongSupplier nanos;
  private final Map<Cause, Wait> byCause = new HashMap<>();
  private final Map<String, Wait> byProbe = new HashMap<>();
  private long probeBytes;

  DeadLetterWaits(BundlePacker packer, Duration lease, LongSupplier nanos) {
    this.packer = packer;
    this.lease = lease;
    this.nanos = nanos;
  }

  /** Returns the wait that a failed bundle would join, if there is one already. */
  synchronized Optional<Wait> find(BundleLease failed) {
    return causeOf(failed)
        .flatMap(cause -> Optional.ofNullable(byCause.get(cause)))
        .filter(Wait::lasts);
  }

  /** Returns the wait of a failed bundle, and makes the bundle its probe if the wait is new. */
  Optional<Wait> join(BundleLease failed) {
    String id = failed.incoming().messageId();
    Optional<Wait> wait = find(failed);
    if (wait.isPresent() && wait.get().hasProbe(id)) {
      wait.get().failedAt = nanos.getAsLong();
      return wait;
    }
    endProbe(id);
    return wait.or(() ->
        causeOf(failed)
            .filter(_ -> hasRoom())
            .map(cause -> add(new Wait(cause, id, bodyOf(failed)))));
  }

  private synchronized boolean hasRoom() {
    return byProbe.size() < MAX_PROBES && probeBytes < MAX_PROBE_BYTES;
  }

  /** Another thread may have added the same cause while this one encoded its probe. */
  private synchronized Wait add(Wait wait) {
    Wait other = byCause.get(wait.cause);
    if (other != null && other.lasts()) {
      return other;
    } else if (other != null) {
      endProbe(other.probeId);
    }
    endProbe(wait.probeId);
    byCause.put(wait.cause, wait);
    byProbe.put(wait.probeId, wait);
    probeBytes += wait.probeBody.length();
    return wait;
  }

  /** Ends the wait of which this SQS message is the probe, if any. */
  synchronized void endProbe(String messageId) {
    Wait wait = byProbe.remove(messageId);
    if (wait != null) {
      wait.hasEnded = true;
      byCause.remove(wait.cause);
      probeBytes -= wait.probeBody.length();
    }
  }

  /** Frees the memory of the waits that have timed out. */
  synchronized void removeEnded() {
    List.copyOf(byProbe.values()).stream()
        .filter(wait -> !wait.lasts())
        .forEach(wait -> endProbe(wait.probeId));
  }

  private static Optional<Cause> causeOf(BundleLease failed) {
    Set<String> faults = failed.deadLetterFaults();
    return faults.isEmpty()
        ? Optional.empty()
        : Optional.of(new Cause(failed.unsettledTargets(), faults));
  }

  /** One bundle holds one due second, so packing keeps the order of the records. */
  private String bodyOf(BundleLease failed) {
    if (failed.contents() instanceof LeaseContents.Unreadable unreadable) {
      return unreadable.body();
    }
    return BundleBase64.of(
        Bundle.joined(
            packer.pack(failed.unsettled().stream().map(failed::message).toList()).stream()
                .map(BundlePacker.PackedBundle::bundle)
                .toList()));
  }
}
