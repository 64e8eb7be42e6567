package io.delayline.relay.drain;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Caches the progress of bundles whose deletion is unconfirmed, so that settled records are not
 * sent again when SQS redelivers them. Evicts the oldest entry first; an eviction can cause
 * duplicates but never a loss. Thread-safe.
 */
final class RedeliveryCache {
  private static final int MAX_BUNDLES = 50_000;

  /**
   * The progress of one bundle.
   *
   * @param settled the indexes of the settled records
   * @param receiveCount the SQS receive count; a later increase by more than one means that another
   *     replica received the bundle
   */
  record BundleProgress(BitSet settled, DuplicateRisk risk, int receiveCount) {
    static final BundleProgress NONE = new BundleProgress(new BitSet(), DuplicateRisk.NONE, 0);

    /** Combines the progress of two leases, which can overlap after one has expired. */
    BundleProgress merge(BundleProgress other) {
      BitSet both = (BitSet) settled.clone();
      both.or(other.settled);
      return new BundleProgress(
          both, risk.max(other.risk), Math.max(receiveCount, other.receiveCount));
    }
  }

  private final Map<String, BundleProgress> bundles = new LinkedHashMap<>();

  synchronized BundleProgress get(String messageId) {
    return bundles.getOrDefault(messageId, BundleProgress.NONE);
  }

  synchronized void merge(String messageId, BundleProgress progress) {
    BundleProgress before = bundles.remove(messageId);
    bundles.put(messageId, before == null ? progress : progress.merge(before));
    if (bundles.size() > MAX_BUNDLES) {
      var oldest = bundles.keySet().iterator();
      oldest.next();
      oldest.remove();
    }
  }

  synchronized void remove(String messageId) {
    bundles.remove(messageId);
  }
}
