package io.delayline.config;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/** Reads text that users save: UTF-8, or UTF-16 with a byte order mark, as PowerShell writes it. */
public final class UserText {
  private UserText() {}

  /**
   * Returns the UTF-16 that a byte order mark names, and leaves the mark in the stream. It waits
   * for only two bytes, which the shortest line in a pipe has.
   */
  public static Optional<Charset> utf16Of(BufferedInputStream in) throws IOException {
    in.mark(2);
    String name =
        BOMInputStream.builder()
            .setInputStream(in)
            .setByteOrderMarks(ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
            .get()
            .getBOMCharsetName();
    in.reset();
    return Optional.ofNullable(name).map(Charset::forName);
  }

  /**
   * Returns the whole text without byte order marks; empty if it has more than {@code maxBytes}.
   *
   * @throws java.nio.charset.CharacterCodingException if it has another encoding
   */
  public static Optional<String> read(InputStream in, int maxBytes) throws IOException {
    var buffered = new BufferedInputStream(in);
    Charset charset = utf16Of(buffered).orElse(StandardCharsets.UTF_8);
    byte[] bytes = buffered.readNBytes(maxBytes + 1);
    if (bytes.length > maxBytes) {
      return Optional.empty();
    }
    // Concatenated files have a mark at the start of later lines too.
    String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    return Optional.of(text.replaceAll("(?m)^\\x{FEFF}+", ""));
  }
}
