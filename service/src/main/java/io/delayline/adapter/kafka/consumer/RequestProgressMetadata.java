package io.delayline.adapter.kafka.consumer;

import io.delayline.relay.intake.RequestProgress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@link RequestProgress} in the metadata of an offset commit. It follows the ranges of {@link
 * ReadAheadMetadata} in the same field, and uses only characters of base64url. Earlier releases
 * decode the whole field, and ignore what follows the zlib stream of the ranges. With a field of
 * its own, they would discard the read-ahead offset and repeat records.
 */
final class RequestProgressMetadata {
  private static final Pattern VERSION_1 =
      Pattern.compile("-requests-v1-(\\d{1,18})-(\\d{1,18})-(\\d{1,18})_?$");

  private RequestProgressMetadata() {}

  /** Empty for any other field, including later versions. */
  static Optional<RequestProgress> parse(String field) {
    Matcher v1 = VERSION_1.matcher(field);
    return v1.find()
        ? Optional.of(
            new RequestProgress(
                Long.parseLong(v1.group(1)),
                Long.parseLong(v1.group(2)),
                Long.parseLong(v1.group(3))))
        : Optional.empty();
  }

  static String append(String ranges, RequestProgress progress) {
    String field =
        ranges
            + "-requests-v1-"
            + progress.appliedBelow()
            + "-"
            + progress.earliestDue()
            + "-"
            + progress.busyAt();
    return field.length() % 4 == 1 ? field + "_" : field; // Base64 never has that length.
  }
}
