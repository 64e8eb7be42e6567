package io.delayline.loadtest.sizing;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Matches deliveries with the messages that were sent and not cancelled. Thread-safe. */
final class ExpectedDeliveries {
  private final Map<String, Long> dueMillis = new HashMap<>();
  private final Set<String> delivered = new HashSet<>();
  private final Set<String> despiteCancel = new HashSet<>();
  private long latestMillis;
  private long wrong;

  synchronized void onSend(String id, long due) {
    dueMillis.put(id, due);
  }

  synchronized void onCancel(String id) {
    dueMillis.remove(id);
  }

  /** Ignores a duplicate. */
  synchronized void onDelivery(String id, long appendedMillis) {
    if (delivered.add(id)) {
      Long due = dueMillis.remove(id);
      if (due == null || appendedMillis < due) {
        wrong++;
        if (due == null) {
          despiteCancel.add(id);
        }
      } else {
        latestMillis = Math.max(latestMillis, appendedMillis - due);
      }
    }
  }

  /** Returns the highest lateness. */
  synchronized long latestMillis() {
    return latestMillis;
  }

  synchronized long missingBefore(Instant time) {
    return dueMillis.values().stream().filter(due -> due < time.toEpochMilli()).count();
  }

  /** Returns the number of messages that arrived early, or despite their cancel. */
  synchronized long wrong() {
    return wrong;
  }

  /** Returns how many of these messages arrived despite their cancel. */
  synchronized long deliveredAmong(Set<String> cancelledIds) {
    return cancelledIds.stream().filter(despiteCancel::contains).count();
  }
}
