package io.delayline.ops.query.pending;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages that are over 2 s late, and are still to be delivered.
 *
 * @param oldestDue null if there are none
 * @param notes the reasons why the number may be wrong
 */
public record OverdueMessages(long messages, @Nullable Instant oldestDue, List<String> notes) {
  public static final OverdueMessages NONE = new OverdueMessages(0, null, List.of());
}
