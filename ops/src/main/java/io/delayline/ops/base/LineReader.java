package io.delayline.ops.base;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.config.UserText;
import io.delayline.ops.base.BadInputException.UnreadableInputException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Splits a stream at LF, CRLF or CR, and holds only one line in memory. It removes byte order marks
 * and converts UTF-16 to UTF-8. All other bytes stay as they are, whatever their encoding.
 */
public final class LineReader {
  /** Twice the largest record, to leave room for JSON escapes and Base64. */
  public static final int MAX_LINE_BYTES = 32 << 20;

  private static final byte[] UTF_8_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

  /** Stands for malformed UTF-16, so that only its own line is bad. */
  private static final String UNENCODABLE = Character.toString(Character.MIN_LOW_SURROGATE);

  private static final int END = -1;

  private final BufferedInputStream in;
  private final char[] buffer = new char[8 << 10];
  private int position;
  private int limit;
  private @Nullable Reader reader;

  /** ISO 8859-1 unless the stream is UTF-16, because it has one character for each byte. */
  private Charset charset = ISO_8859_1;

  /** The last character that was read. It ends a line, unless that line was too long. */
  private int previous = '\n';

  private long number;

  public LineReader(InputStream in) {
    this.in = new BufferedInputStream(in);
  }

  /** The number of the line that {@link #next} returned or failed on, from 1. */
  public long number() {
    return number;
  }

  /**
   * Returns a line as soon as it is complete, without its terminator; null at the end. After a bad
   * line, the next call returns the following one.
   */
  public byte @Nullable [] next() {
    try {
      number++;
      while (!endsLine(previous)) {
        previous = read();
      }
      boolean afterCarriageReturn = previous == '\r';
      previous = read();
      if (afterCarriageReturn && previous == '\n') {
        previous = read();
      }
      return previous == END ? null : withoutMark(bytesOf(restOfLine()));
    } catch (IOException e) {
      throw new UnreadableInputException("Reading failed: " + e.getMessage() + ".", e);
    }
  }

  private String restOfLine() throws IOException {
    var line = new StringBuilder();
    for (; !endsLine(previous); previous = read()) {
      if (line.length() == MAX_LINE_BYTES) {
        throw new BadInputException(
            "The line is longer than %d MiB. Put each record on a line of its own."
                .formatted(MAX_LINE_BYTES >> 20));
      }
      line.append((char) previous);
      if (number == 1 && line.length() <= 2) {
        requireText(line.toString());
      }
    }
    return line.toString();
  }

  private static void requireText(String start) {
    if (start.equals("\037\213")) {
      throw new UnreadableInputException("The input is compressed. Pipe it through zcat.", null);
    } else if (start.contains("\0")) {
      throw new UnreadableInputException(
          "The input is binary, UTF-32, or UTF-16 without a byte order mark. Save it as UTF-8.",
          null);
    }
  }

  private static boolean endsLine(int character) {
    return character == END || character == '\n' || character == '\r';
  }

  private int read() throws IOException {
    if (reader == null) {
      charset = UserText.utf16Of(in).orElse(ISO_8859_1);
      reader =
          new InputStreamReader(
              in,
              charset
                  .newDecoder()
                  .onMalformedInput(CodingErrorAction.REPLACE)
                  .replaceWith(UNENCODABLE));
    }
    if (position == limit) {
      position = 0;
      limit = reader.read(buffer);
    }
    return limit == END ? END : buffer[position++];
  }

  private byte[] bytesOf(String line) {
    if (charset.equals(ISO_8859_1)) {
      return line.getBytes(ISO_8859_1);
    } else if (!UTF_8.newEncoder().canEncode(line)) {
      throw new BadInputException("The text is not valid UTF-16. Save it as UTF-8.");
    }
    return line.getBytes(UTF_8);
  }

  /** Concatenated files have a mark at the start of later lines too. */
  private static byte[] withoutMark(byte[] text) {
    int mark = UTF_8_MARK.length;
    return text.length >= mark && Arrays.equals(text, 0, mark, UTF_8_MARK, 0, mark)
        ? Arrays.copyOfRange(text, mark, text.length)
        : text;
  }
}
