package io.delayline.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.PrintableText;
import io.delayline.runtime.ConfigurationException;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The arguments and variables of this process, as they were written. The JVM decodes them with the
 * locale's charset, which is ASCII without a locale, and silently replaces every other byte. Such
 * text is decoded again as UTF-8 from the bytes that Linux keeps, or else refused.
 */
public final class ProcessInput {
  private static final char REPLACEMENT = 0xFFFD;
  private static final String FIX =
      "is not valid text in UTF-8 or in the locale's charset. Write it in UTF-8, or set LC_ALL to"
          + " an installed locale with its charset.";

  private ProcessInput() {}

  /**
   * Restores the arguments of {@code main}.
   *
   * @throws ConfigurationException if one cannot be decoded
   */
  public static String[] arguments(String[] decoded) {
    if (Stream.of(decoded).noneMatch(ProcessInput::hasReplacement)) {
      return decoded;
    }
    List<byte[]> line = read("cmdline"); // The command line begins with the JVM's own options.
    String[] restored = decoded.clone();
    for (int i = 0; i < decoded.length; i++) {
      if (hasReplacement(decoded[i])) {
        int index = line.size() - decoded.length + i;
        String name = "Argument %d, %s,".formatted(i + 1, PrintableText.quoted(decoded[i]));
        restored[i] =
            restore(decoded[i], index < 0 ? Stream.empty() : Stream.of(line.get(index)))
                .orElseThrow(() -> new ConfigurationException(name + " " + FIX));
      }
    }
    return restored;
  }

  /**
   * Returns the environment, with Delayline's own variables restored.
   *
   * @throws ConfigurationException if one of those cannot be decoded. It omits the value, which may
   *     be a secret.
   */
  public static Map<String, String> environment() {
    Map<String, String> restored = new HashMap<>(System.getenv());
    restored.replaceAll((name, value) ->
        name.startsWith("DELAYLINE_") && hasReplacement(value)
            ? restore(name + "=" + value, read("environ").stream())
                .map(entry -> entry.substring(entry.indexOf('=') + 1))
                .orElseThrow(() -> new ConfigurationException("The value of " + name + " " + FIX))
            : value);
    return restored;
  }

  /**
   * Like {@link Path#of}, but encodes the name as UTF-8 if the locale's charset cannot encode it.
   */
  public static Path path(String name) {
    try {
      return Path.of(name);
    } catch (InvalidPathException _) {
      // Only a URI can give the bytes of a name, and it must be absolute.
      String absolute = name.startsWith("/") ? name : "/proc/self/cwd/" + name;
      String escaped = HexFormat.of().withPrefix("%").formatHex(absolute.getBytes(UTF_8));
      return Path.of(URI.create("file://" + escaped.replace("%2f", "/")));
    }
  }

  private static boolean hasReplacement(String text) {
    return text.indexOf(REPLACEMENT) >= 0;
  }

  /** Finds the bytes that the JVM has decoded to this text, and decodes them strictly. */
  private static Optional<String> restore(String decoded, Stream<byte[]> candidates) {
    Charset locale = Charset.forName(System.getProperty("sun.jnu.encoding"), UTF_8);
    return candidates
        .filter(bytes -> new String(bytes, locale).equals(decoded))
        .findFirst()
        .flatMap(ProcessInput::decodeUtf8);
  }

  private static Optional<String> decodeUtf8(byte[] bytes) {
    try {
      return Optional.of(UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException _) {
      return Optional.empty();
    }
  }

  /** Returns the entries of a file in which a zero byte ends each; none on other systems. */
  private static List<byte[]> read(String file) {
    try {
      List<String> entries =
          List.of(Files.readString(Path.of("/proc/self", file), ISO_8859_1).split("\0", -1));
      return entries.stream()
          .limit(entries.size() - 1)
          .map(entry -> entry.getBytes(ISO_8859_1))
          .toList();
    } catch (IOException _) {
      return List.of();
    }
  }
}
