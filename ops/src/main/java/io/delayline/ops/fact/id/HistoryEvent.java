package io.delayline.ops.fact.id;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A lifecycle event of a message.
 *
 * @param detail the lateness, rejection reason, cancel bound or new due time in words; may be empty
 */
public record HistoryEvent(
    Instant at, String event, @Nullable String origin, @Nullable Instant due, String detail) {}
