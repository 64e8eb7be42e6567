package io.delayline.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.text.QuotedText;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Gives control headers their exact names and plain text values. Records are stored and
 * dead-lettered as they were written, so every reader of control headers normalizes them first.
 *
 * <p>A look-alike is a control header's name in another letter case or with underscores. It stays
 * the user's own header if an exact name already supplies the same thing, or if the record is
 * complete without it and its value is not an instruction.
 */
public final class HeaderNormalizer {
  private static final String STEM = "delay";
  private static final Set<String> AFFIRMATIVE = Set.of("true", "yes", "on", "1");

  /** MySQL, SQL Server and SQLite store a boolean as a number. */
  private static final Map<String, String> BOOLEANS =
      Map.of("true", "true", "1", "true", "0", "false");

  private static final byte[] JSON_NULL = "null".getBytes(UTF_8);

  private HeaderNormalizer() {}

  /** Returns a new list in the same order, in which the user's own headers are unchanged. */
  public static List<Header> normalize(List<Header> headers) {
    List<Header> normalized = new ArrayList<>(headers.size());
    ControlNames present = null; // Most records have no look-alike.
    for (Header header : headers) {
      String name = exactName(header.name());
      if (!HeaderNames.isControl(name)) {
        normalized.add(header);
      } else if (name.equals(header.name()) && !isNullId(header)) {
        normalized.add(withPlainValue(header));
      } else if (!HeaderProperty.LOOK_ALIKES.appliesTo(name)) {
        normalized.add(header);
      } else {
        present = present == null ? ControlNames.of(headers) : present;
        Header control = withPlainValue(new Header(name, header.value()));
        boolean accepted = name.equals(header.name()) || present.acceptsLookAlike(control);
        normalized.add(accepted ? present.withoutJsonNull(control) : header);
      }
    }
    return normalized;
  }

  /**
   * Like {@link #normalize}, but without the control headers that count as absent. In a cancel,
   * that includes {@code delay-replaces: any}, which an outbox column adds by default.
   */
  public static List<Header> effective(List<Header> headers) {
    List<Header> normalized = normalize(headers);
    normalized.removeIf(HeaderNormalizer::isAbsent);
    if (normalized.stream().anyMatch(header -> is(header, HeaderNames.CANCEL, "true"))) {
      normalized.removeIf(header -> is(header, HeaderNames.REPLACES, HeaderNames.REPLACES_ANY));
    }
    return normalized;
  }

  private static boolean is(Header header, String name, String value) {
    return header.name().equals(name) && header.text().equalsIgnoreCase(value);
  }

  /**
   * Returns whether a control header counts as absent. An outbox table writes a header for every
   * column, even one that is NULL or false. A {@code delay-cancel} without a value does not count
   * as absent: it could mean either true or false, so the decoder rejects it.
   */
  static boolean isAbsent(Header normalized) {
    return switch (normalized.name()) {
      case HeaderNames.TOPIC, HeaderNames.TOKEN -> false;
      case HeaderNames.CANCEL -> normalized.text().equalsIgnoreCase("false");
      case HeaderNames.ID -> normalized.value() == null;
      default ->
          (normalized.value() == null || Arrays.equals(normalized.value(), JSON_NULL))
              && HeaderNames.isControl(normalized.name());
    };
  }

  private static boolean isNullId(Header header) {
    return header.name().equals(HeaderNames.ID) && Arrays.equals(header.value(), JSON_NULL);
  }

  /** Returns whether a control header is in effect under any of its names. */
  public static boolean contains(List<Header> headers, String name) {
    return headers.stream().anyMatch(header -> header.name().length() == name.length())
        && effective(headers).stream().anyMatch(header -> header.name().equals(name));
  }

  static String exactName(String name) {
    return !HeaderNames.isControl(name) && name.regionMatches(true, 0, STEM, 0, STEM.length())
        ? name.toLowerCase(Locale.ROOT).replace('_', '-')
        : name;
  }

  /** Leaves blank and malformed values as they are, for the decoder to report. */
  private static Header withPlainValue(Header header) {
    String name = header.name();
    byte[] bytes = header.value();
    if (bytes == null || name.equals(HeaderNames.ID)) {
      return header;
    }
    if (isBinaryTime(bytes) && HeaderProperty.INSTANT.appliesTo(name)) {
      return Header.of(name, plainTime(header));
    }
    if (!name.equals(HeaderNames.CANCEL) && hasPlainEnds(bytes)) {
      return header;
    }
    String text = header.text();
    String plain =
        HeaderProperty.FREE_TEXT.appliesTo(name) ? QuotedText.trim(text) : QuotedText.unquote(text);
    if (name.equals(HeaderNames.CANCEL)) {
      plain = BOOLEANS.getOrDefault(plain.toLowerCase(Locale.ROOT), plain);
    }
    return plain.equals(text) || plain.isEmpty() || !Arrays.equals(text.getBytes(UTF_8), bytes)
        ? header
        : Header.of(name, plain);
  }

  /** Returns the text of a header that holds a point in time. */
  static String plainTime(Header header) {
    byte[] bytes = header.value();
    return bytes != null && isBinaryTime(bytes)
        ? Long.toString(ByteBuffer.wrap(bytes).getLong())
        : QuotedText.unquote(header.text());
  }

  /** Big-endian epoch milliseconds begin with a zero byte, which text never does. */
  private static boolean isBinaryTime(byte[] value) {
    return value.length == Long.BYTES && value[0] == 0;
  }

  /** Whether there is nothing to trim or unquote, which spares most values their decoding. */
  private static boolean hasPlainEnds(byte[] value) {
    return value.length > 0
        && Character.isLetterOrDigit(value[0])
        && Character.isLetterOrDigit(value[value.length - 1]);
  }

  /**
   * @param exact the control headers that a record spells exactly
   * @param isJson whether the values are JSON, as the quotes around the target show
   */
  private record ControlNames(Set<String> exact, boolean isJson) {
    static ControlNames of(List<Header> headers) {
      Set<String> exact = new HashSet<>();
      headers.stream().map(Header::name).filter(HeaderNames::isControl).forEach(exact::add);
      return new ControlNames(
          exact,
          headers.stream()
              .filter(header -> exactName(header.name()).equals(HeaderNames.TOPIC))
              .anyMatch(header -> header.text().startsWith("\"")));
    }

    /** Outside JSON, the text {@code null} is an id like any other. */
    Header withoutJsonNull(Header control) {
      return isJson && isNullId(control) ? new Header(HeaderNames.ID, null) : control;
    }

    boolean acceptsLookAlike(Header control) {
      boolean hasTime = HeaderNames.TIMES.stream().anyMatch(exact::contains);
      if (exact.contains(control.name())
          || (hasTime && HeaderNames.TIMES.contains(control.name()))) {
        return false;
      }
      // A series needs no time header. That must not decide about a cancel, on which all releases
      // have to agree, because it makes a record deferrable.
      boolean isSeries = exact.contains(HeaderNames.EVERY) || exact.contains(HeaderNames.CRON);
      boolean needsNoTime = isSeries && !control.name().equals(HeaderNames.CANCEL);
      boolean complete = (hasTime || needsNoTime) && exact.contains(HeaderNames.TOPIC);
      return !complete || isInstruction(control);
    }

    private boolean isInstruction(Header control) {
      String text = control.text();
      byte[] utf8 = text.getBytes(UTF_8);
      if (text.isEmpty() || !Arrays.equals(utf8, control.value())) {
        return false;
      }
      return switch (control.name()) {
        case HeaderNames.CANCEL -> AFFIRMATIVE.contains(text.toLowerCase(Locale.ROOT));
        case HeaderNames.ID -> utf8.length <= MessageId.MAX_BYTES;
        case HeaderNames.PARTITION -> WholeNumberParser.parse(text).isPresent();
        case HeaderNames.FAILURE -> exact.contains(HeaderNames.RETRY);
        case HeaderNames.EXPIRES_AFTER -> DurationFormat.parse(text).isPresent();
        default -> true;
      };
    }
  }
}
