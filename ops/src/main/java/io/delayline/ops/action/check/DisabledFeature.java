package io.delayline.ops.action.check;

import io.delayline.config.Config;
import java.util.ArrayList;
import java.util.List;

/**
 * An optional feature that is off. It is neither a problem nor a warning.
 *
 * @param setting the setting that turns the feature on
 */
public record DisabledFeature(String feature, String setting, String consequence) {
  public static List<DisabledFeature> of(Config config) {
    var cancel = config.cancellation();
    List<DisabledFeature> off = new ArrayList<>();
    if (cancel.mode() == Config.CancelMode.OFF || cancel.mode() == Config.CancelMode.OBEY) {
      off.add(
          new DisabledFeature(
              "cancellation",
              "DELAYLINE_CANCEL",
              "Requests to cancel or reschedule are dead-lettered, and the message is still"
                  + " delivered."));
    }
    if (cancel.idIndex().isEmpty()) {
      off.add(
          new DisabledFeature(
              "id index",
              "DELAYLINE_ID_INDEX",
              "To find, cancel or reschedule a message, you need its due time as well as its id."));
    }
    if (cancel.eventsTopic().isEmpty()) {
      off.add(
          new DisabledFeature(
              "events",
              "DELAYLINE_EVENTS_TOPIC",
              "Applications do not learn whether a cancel succeeded or came too late."));
    }
    if (!cancel.history()) {
      off.add(
          new DisabledFeature(
              "history",
              "DELAYLINE_HISTORY",
              "No events record when a message was scheduled or delivered."));
    }
    boolean hasQueue = config.burst().queue().isPresent();
    if (!hasQueue || !config.burst().writes()) {
      off.add(
          new DisabledFeature(
              "burst queue",
              hasQueue ? "DELAYLINE_BURST_WRITES" : "DELAYLINE_BURST_QUEUE",
              "A large burst makes other messages late that are due while it is delivered."));
    }
    boolean hasBucket = config.tier().bucket().isPresent();
    if (!hasBucket || !config.tier().writes()) {
      off.add(
          new DisabledFeature(
              "S3 tier",
              hasBucket ? "DELAYLINE_S3_WRITES" : "DELAYLINE_S3_BUCKET",
              "Long delays are stored in DynamoDB, which under load can cost over ten times as"
                  + " much."));
    }
    return off;
  }

  public String line() {
    return "off      %s (%s): %s".formatted(feature, setting, consequence);
  }
}
