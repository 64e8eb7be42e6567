package io.delayline.codec;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads a CBOR sequence strictly: a value of an unexpected type makes the bundle unreadable. */
final class CborReader {
  private static final byte[] SKIPPED = {};

  private final JsonParser parser;
  private final boolean readsBytes;

  CborReader(JsonParser parser) {
    this(parser, true);
  }

  /**
   * @param readsBytes false to skip each byte string and return an empty one
   */
  CborReader(JsonParser parser, boolean readsBytes) {
    this.parser = parser;
    this.readsBytes = readsBytes;
  }

  /** Enters the next array of the sequence, or returns false at the end of the input. */
  boolean nextArray() throws IOException, UnreadableBundleException {
    JsonToken token = parser.nextToken();
    if (token != null) {
      expect(token == JsonToken.START_ARRAY, "an array");
    }
    return token != null;
  }

  void startArray(String description) throws IOException, UnreadableBundleException {
    expect(parser.nextToken() == JsonToken.START_ARRAY, description);
  }

  /** Returns true if the current array ends, or false after entering a nested array. */
  boolean endsOrStartsArray(String description) throws IOException, UnreadableBundleException {
    JsonToken token = parser.nextToken();
    expect(token == JsonToken.END_ARRAY || token == JsonToken.START_ARRAY, description);
    return token == JsonToken.END_ARRAY;
  }

  void endArray(String description) throws IOException, UnreadableBundleException {
    expect(parser.nextToken() == JsonToken.END_ARRAY, "the end of " + description);
  }

  int intValue(String description, int min, int max) throws IOException, UnreadableBundleException {
    return withinRange(longValue(description), description, min, max);
  }

  long longValue(String description) throws IOException, UnreadableBundleException {
    parser.nextToken();
    return currentLong(description);
  }

  @Nullable Integer nullableIndex(String description)
      throws IOException, UnreadableBundleException {
    if (parser.nextToken() == JsonToken.VALUE_NULL) {
      return null;
    }
    return withinRange(currentLong(description), description, 0, Integer.MAX_VALUE);
  }

  private int withinRange(long value, String description, int min, int max)
      throws UnreadableBundleException {
    if (value < min || value > max) {
      expect(false, description + " within " + min + "…" + max);
    }
    return (int) value;
  }

  /**
   * Reads well-formed UTF-8. The parser accepts encoded lone surrogates, which cannot come from
   * Kafka, so they are rejected here.
   */
  String text(String description) throws IOException, UnreadableBundleException {
    expect(parser.nextToken() == JsonToken.VALUE_STRING, description);
    String text = parser.getText();
    if (!isWellFormed(text)) {
      expect(false, description + " in UTF-8");
    }
    return text;
  }

  /** Whether the text has no lone surrogate. */
  private static boolean isWellFormed(String text) {
    int codePoint;
    for (int i = 0; i < text.length(); i += Character.charCount(codePoint)) {
      codePoint = text.codePointAt(i);
      if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
        return false;
      }
    }
    return true;
  }

  byte[] bytes(String description) throws IOException, UnreadableBundleException {
    parser.nextToken();
    return currentBytes(description);
  }

  /** Like {@link #bytes}, for a byte string that is not payload and so is never skipped. */
  byte[] unskippedBytes(String description) throws IOException, UnreadableBundleException {
    expect(parser.nextToken() == JsonToken.VALUE_EMBEDDED_OBJECT, description);
    return parser.getBinaryValue();
  }

  byte @Nullable [] nullableBytes(String description)
      throws IOException, UnreadableBundleException {
    return parser.nextToken() == JsonToken.VALUE_NULL ? null : currentBytes(description);
  }

  private byte[] currentBytes(String description) throws IOException, UnreadableBundleException {
    expect(parser.currentToken() == JsonToken.VALUE_EMBEDDED_OBJECT, description);
    return readsBytes ? parser.getBinaryValue() : SKIPPED;
  }

  private long currentLong(String description) throws IOException, UnreadableBundleException {
    expect(parser.currentToken() == JsonToken.VALUE_NUMBER_INT, description);
    return parser.getLongValue();
  }

  private void expect(boolean found, String description) throws UnreadableBundleException {
    if (!found) {
      throw new UnreadableBundleException(
          "Expected "
              + description
              + " before byte "
              + parser.currentLocation().getByteOffset()
              + ".");
    }
  }
}
