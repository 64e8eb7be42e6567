package io.delayline.sim.harness.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.sim.harness.oracle.SimLedger;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cancellation or replacement that a generated record requests.
 *
 * @param original the message to cancel or replace
 * @param replaces whether the record is delivered in place of that message
 */
public record CancelIntent(SimLedger.TrackedRecord original, boolean replaces) {
  /** The control headers of a record. */
  public static List<Header> headers(SimLedger.TrackedRecord entry) {
    CancelIntent cancelIntent = entry.cancelIntent;
    SimLedger.TrackedRecord message =
        cancels(entry) && cancelIntent != null ? cancelIntent.original : entry;
    List<Header> headers = new ArrayList<>();
    if (!message.target.isEmpty()) { // without one it is rejected
      headers.add(header(HeaderNames.TOPIC, message.target));
    }
    headers.add(header(HeaderNames.UNTIL, Long.toString(message.due.toEpochMilli())));
    headers.add(header(HeaderNames.ID, message.id));
    if (cancelIntent != null) {
      headers.add(
          cancelIntent.replaces
              ? header(
                  HeaderNames.REPLACES, Long.toString(cancelIntent.original.due.toEpochMilli()))
              : header(HeaderNames.CANCEL, "true"));
    }
    return headers;
  }

  /** Whether the record only cancels, and is not delivered itself. */
  public static boolean cancels(SimLedger.TrackedRecord entry) {
    @Nullable CancelIntent cancelIntent = entry.cancelIntent;
    return entry.cancelsById || (cancelIntent != null && !cancelIntent.replaces);
  }

  private static Header header(String name, String value) {
    return new Header(name, value.getBytes(UTF_8));
  }
}
