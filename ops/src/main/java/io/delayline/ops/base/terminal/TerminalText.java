package io.delayline.ops.base.terminal;

import io.delayline.model.Header;
import io.delayline.model.PrintableText;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Formats untrusted bytes for a terminal: UTF-8 as text, anything else as hexadecimal. Control
 * characters are escaped, so that a record cannot recolour, retitle or overwrite the screen.
 */
public final class TerminalText {
  private static final String ELLIPSIS = "…";
  private static final int DEFAULT_LINE_LIMIT = 600;
  private static final int MAX_HEX_BYTES = 64 * 1024;
  private static final int MAX_BYTES_PER_CHARACTER = 4;

  private static final Pattern ESCAPE =
      Pattern.compile("\\\\([nrt]|u(?:e0[01]\\p{XDigit}{2}|\\p{XDigit}{4}))");

  private TerminalText() {}

  /** Restores the characters that {@link #line} has escaped, including the tags in flag emojis. */
  public static String unescape(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(escape -> {
          String code = escape.group(1);
          int point =
              code.startsWith("u")
                  ? Integer.parseInt(code.substring(1), 16)
                  : "\n\r\t".charAt("nrt".indexOf(code));
          return Matcher.quoteReplacement(
              PrintableText.isPrintable(point) ? escape.group() : Character.toString(point));
        });
  }

  /**
   * Formats bytes as one line.
   *
   * @param limit maximum length of the result in code points, at least 2
   */
  public static String line(byte @Nullable [] bytes, int limit) {
    if (bytes == null) {
      return "null";
    }
    byte[] head = Arrays.copyOf(bytes, Math.min(bytes.length, MAX_BYTES_PER_CHARACTER * limit));
    boolean truncated = head.length < bytes.length;
    String text = decodeUtf8(head, truncated ? MAX_BYTES_PER_CHARACTER - 1 : 0);
    return abbreviate(text == null ? hex(head) : escapeLine(text), limit, truncated);
  }

  /** Formats text as one line of at most {@code limit} code points. */
  public static String line(String text, int limit) {
    return abbreviate(escapeLine(text), limit, false);
  }

  /** Formats text as one line of at most 600 code points. */
  public static String line(String text) {
    return line(text, DEFAULT_LINE_LIMIT);
  }

  /** Formats bytes as hexadecimal, truncated after 64 KiB. */
  public static String binary(byte[] bytes) {
    return bytes.length <= MAX_HEX_BYTES
        ? hex(bytes)
        : hex(Arrays.copyOf(bytes, MAX_HEX_BYTES)) + ELLIPSIS + " (" + bytes.length + " bytes)";
  }

  /** Formats the value of the last header with this name; empty if there is none. */
  public static String header(List<Header> headers, String name) {
    return headers.reversed().stream()
        .filter(header -> header.name().equals(name))
        .findFirst()
        .map(header -> line(header.value(), DEFAULT_LINE_LIMIT))
        .orElse("");
  }

  private static String hex(byte[] bytes) {
    return "0x" + HexFormat.of().formatHex(bytes);
  }

  /** Returns null unless the bytes are UTF-8, ignoring up to {@code maxTail} trailing bytes. */
  private static @Nullable String decodeUtf8(byte[] bytes, int maxTail) {
    for (int tail = 0; tail <= maxTail; tail++) {
      try {
        ByteBuffer buffer = ByteBuffer.wrap(bytes, 0, bytes.length - tail);
        return StandardCharsets.UTF_8.newDecoder().decode(buffer).toString();
      } catch (CharacterCodingException e) {
        // Truncation may have split the last character: retry with one byte less.
      }
    }
    return null;
  }

  private static String escapeLine(String text) {
    StringBuilder escaped = new StringBuilder(text.length());
    text.replace("\n", "\\n")
        .replace("\r", "\\r")
        .replace("\t", "\\t")
        .codePoints()
        .forEach(point -> {
          if (PrintableText.isPrintable(point)) {
            escaped.appendCodePoint(point);
          } else {
            escaped.append("\\u%04x".formatted(point));
          }
        });
    return escaped.toString();
  }

  private static String abbreviate(String text, int limit, boolean truncated) {
    int length = text.codePointCount(0, text.length());
    if (!truncated && length <= limit) {
      return text;
    }
    return text.substring(0, text.offsetByCodePoints(0, Math.min(limit - 1, length))) + ELLIPSIS;
  }
}
