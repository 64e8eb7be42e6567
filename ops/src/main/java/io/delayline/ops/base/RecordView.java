package io.delayline.ops.base;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderProperty;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.terminal.TerminalText;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record's content as unescaped text. Bytes that are not UTF-8 appear as {@code 0x} and
 * hexadecimal digits.
 *
 * @param keyBytes null for a null key
 * @param valueBytes null for a tombstone
 * @param key null unless the payload was requested, like the value and the values of user headers
 */
public record RecordView(
    @Nullable Integer keyBytes,
    @Nullable Integer valueBytes,
    @Nullable String key,
    @Nullable String value,
    List<HeaderView> headers) {
  /** A header. Its value is null if it is null in the record or is withheld. */
  public record HeaderView(String name, @Nullable String value) {}

  public static RecordView of(SourceRecord record, boolean payload) {
    return new RecordView(
        length(record.key()),
        length(record.value()),
        payload ? text(record.key()) : null,
        payload ? text(record.value()) : null,
        record.headers().stream()
            .map(header ->
                new HeaderView(
                    header.name(),
                    payload || isMetadata(header.name()) ? text(header.value()) : null))
            .toList());
  }

  /** Whether the name has exactly the control prefix. A look-alike may be the user's own header. */
  public static boolean isReserved(String header) {
    return header.startsWith(HeaderNames.CONTROL_PREFIX);
  }

  /**
   * Whether a header's value is shown without the payload. That excludes {@code delay-failure},
   * whose text may quote the payload, and an unknown {@code delay-} header, which is the user's.
   */
  public static boolean isMetadata(String header) {
    return (HeaderNames.CONTROL.contains(header) && !HeaderProperty.FREE_TEXT.appliesTo(header))
        || HeaderNames.CANCELLING.contains(header)
        || HeaderNames.ON_DELIVERY.contains(header)
        || HeaderNames.ON_REJECTION.contains(header);
  }

  private static @Nullable Integer length(byte @Nullable [] bytes) {
    return bytes == null ? null : bytes.length;
  }

  private static @Nullable String text(byte @Nullable [] bytes) {
    if (bytes == null) {
      return null;
    }
    String text = new String(bytes, UTF_8);
    return Arrays.equals(text.getBytes(UTF_8), bytes) ? text : TerminalText.binary(bytes);
  }
}
