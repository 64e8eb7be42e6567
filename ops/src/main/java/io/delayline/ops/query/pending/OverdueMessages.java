package io.delayline.ops.query.pending;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages that are over 2 s late, and are still to be delivered.
 *
 * @param atLeast whether the count ran out of time or failed, so that there may be more
 * @param oldestDue null if there are none
 * @param notes the reasons why the number may be wrong
 */
public record OverdueMessages(
    long messages, boolean atLeast, @Nullable Instant oldestDue, List<String> notes) {
  public static final OverdueMessages NONE = new OverdueMessages(0, false, null, List.of());
}
