package io.delayline.relay.headers;

import io.delayline.model.RecordOrigin;
import io.delayline.runtime.RateLimitedLogger;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Warns of an id that is valid UTF-8 only by chance, such as a small number in four or eight bytes.
 * Released versions accept such an id, so it cannot be rejected.
 */
public final class BinaryIdWarning {

  private BinaryIdWarning() {}

  /** Logs a warning if the record's id has control characters other than tabs and line breaks. */
  public static void check(RecordOrigin origin, DecodedRecord decoded, RateLimitedLogger log) {
    decoded
        .delayId()
        .filter(BinaryIdWarning::isBinary)
        .ifPresent(id ->
            log.log(
                "binary id",
                ("The delay-id of record %s is not text: its bytes are 0x%s. Ids are compared as"
                        + " bytes, so a cancel misses its message if only one of them has the id as"
                        + " text. Send every id as text, even if it is a number.")
                    .formatted(
                        origin, HexFormat.of().formatHex(id.getBytes(StandardCharsets.UTF_8)))));
  }

  private static boolean isBinary(String id) {
    for (int i = 0; i < id.length(); i++) {
      char each = id.charAt(i);
      if (Character.isISOControl(each) && each != '\t' && each != '\n' && each != '\r') {
        return true;
      }
    }
    return false;
  }
}
