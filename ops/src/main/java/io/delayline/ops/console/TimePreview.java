package io.delayline.ops.console;

import io.delayline.ops.base.NewDueTime;
import io.delayline.ops.base.TimeArguments;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * What the text of a time field means, according to the parser that will read it.
 *
 * @param past whether a change to this time needs {@code deliverNow}
 */
record TimePreview(Instant time, long aheadMillis, String description, boolean past) {
  static TimePreview of(ApiRequest request) {
    Instant now = Instant.now();
    String text = request.required("text").strip();
    Instant present = request.optionalTime("due").orElse(null);
    NewDueTime typed =
        request.flag("countsBack")
            ? new NewDueTime(TimeArguments.past(text, now), now)
            : NewDueTime.parse(text, present, now);
    return new TimePreview(
        typed.time(),
        TimeUnit.MILLISECONDS.convert(Duration.between(now, typed.time())),
        typed.describe(present),
        typed.isPast());
  }
}
