package io.delayline.config;

import io.delayline.model.PrintableText;
import io.delayline.runtime.ConfigurationException;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the {@code --config} file: Java properties, extended by the {@code export}, quotes and
 * trailing comments of shell and dotenv files. Variables are not expanded.
 */
final class ConfigFile {
  /** One setting, and the line on which it begins. */
  record ConfigLine(int number, String name, String value) {}

  private static final int MAX_BYTES = 1 << 20;

  private static final Pattern NAME = Pattern.compile("[\\w.-]{1,200}");
  private static final Pattern BLANK_OR_COMMENT = Pattern.compile("(?s)\\h*+(?:[#!].*|\\\\)?");
  private static final Pattern JSON = Pattern.compile("[\\s\\[]*+\\{");
  private static final Pattern CONTINUED = Pattern.compile("(?<!\\\\)(?:\\\\\\\\)*+\\\\\\z");
  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          "(?s)\\h*+(?<export>export\\h++)?(?<name>[^\\h=:]*+)\\h*+[=:]?[ \\t]*+(?<value>.*)");

  /** The shell writes a single quote inside single quotes as {@code '\''}. */
  private static final Pattern QUOTED =
      Pattern.compile(
          "(?s)(?<quoted>'(?<single>(?:[^']++|'\\\\'')*+)'|\"(?<double>(?:[^\"\\\\]++|\\\\.)*+)\")"
              + "(?:\\h++(?:#.*)?)?");

  private static final Pattern OPEN_QUOTE =
      Pattern.compile("(?s)'(?:[^']++|'\\\\'')*+|\"(?:[^\"\\\\]++|\\\\.?)*+");

  private static final Pattern FURTHER_ASSIGNMENT = Pattern.compile("\\h[A-Z_][A-Z\\d_]*+=");

  private ConfigFile() {}

  /**
   * Returns the settings in file order, including repeated ones.
   *
   * @throws ConfigurationException if the file is unreadable
   */
  static List<ConfigLine> read(Path file) {
    if (Files.isDirectory(file)) {
      throw unreadable(file, "is a directory. Name a file of NAME=VALUE lines");
    }
    try (InputStream in = Files.newInputStream(file)) {
      String text =
          UserText.read(in, MAX_BYTES)
              .orElseThrow(() -> unreadable(file, "is larger than 1 MiB. Name a file of settings"));
      if (JSON.matcher(text).lookingAt()) {
        throw unreadable(
            file, "is JSON. Write one NAME=VALUE on each line, such as DELAYLINE_TOPIC=delay");
      }
      return parse(file, text.lines().toList());
    } catch (IOException | IllegalArgumentException e) {
      throw unreadable(file, describe(e));
    }
  }

  /** No error repeats a line, because any line can be a part of a secret. */
  private static List<ConfigLine> parse(Path file, List<String> lines) throws IOException {
    List<ConfigLine> settings = new ArrayList<>();
    for (var rest = lines.listIterator(); rest.hasNext(); ) {
      String line = rest.next();
      int number = rest.nextIndex();
      if (BLANK_OR_COMMENT.matcher(line.strip()).matches()) {
        continue;
      }
      Matcher parts = ASSIGNMENT.matcher(continued(line, rest).stripLeading());
      String name = parts.matches() ? ConfigKey.exactName(unescape(parts.group("name"))) : "";
      if (!NAME.matcher(name).matches() || (isBare(parts) && !name.matches("(DELAY|AWS).*"))) {
        throw unreadable(
            file,
            "has no NAME=VALUE on line %d. Put a value of several lines in quotes"
                .formatted(number));
      }
      String text =
          upToClosingQuote(parts.group("value"), rest)
              .orElseThrow(() ->
                  unreadable(
                      file, "has a quote on line %d that is never closed".formatted(number)));
      if (parts.group("export") != null && hasFurtherAssignment(text)) {
        throw unreadable(
            file,
            "sets several variables on line %d. Put each on a line of its own, or the value in quotes"
                .formatted(number));
      }
      settings.add(new ConfigLine(number, name, value(name, text, parts.group("export") != null)));
    }
    return settings;
  }

  private static boolean hasFurtherAssignment(String value) {
    return !QUOTED.matcher(value).matches()
        && FURTHER_ASSIGNMENT.matcher(value.replaceFirst("\\h#.*", "")).find();
  }

  /** Whether the line has no value. A line of Base64 can end with equals signs. */
  private static boolean isBare(Matcher assignment) {
    return assignment.group("value").matches("=?\\h*");
  }

  /** Joins the lines that end with a backslash. */
  private static String continued(String first, Iterator<String> rest) {
    var joined = new StringBuilder(first);
    for (String last = first; CONTINUED.matcher(last).find() && rest.hasNext(); ) {
      last = rest.next().stripLeading();
      joined.deleteCharAt(joined.length() - 1).append(last);
    }
    return joined.toString();
  }

  /** Adds the further lines of a quoted value, such as a PEM key. Empty if it has no end. */
  private static Optional<String> upToClosingQuote(String first, Iterator<String> rest) {
    if (!OPEN_QUOTE.matcher(first).matches()) {
      return Optional.of(first);
    }
    var text = new StringBuilder(first);
    while (rest.hasNext()) {
      String line = rest.next();
      text.append('\n').append(line);
      if (!OPEN_QUOTE.matcher(first.charAt(0) + line).matches()) {
        return Optional.of(text.toString()).filter(QUOTED.asMatchPredicate());
      }
    }
    return Optional.empty();
  }

  private static String value(String name, String text, boolean exported) throws IOException {
    Matcher quoted = QUOTED.matcher(text);
    if (!quoted.matches()) {
      // In a properties file, a Kafka password may contain " #".
      boolean mayHaveComment = exported || !KafkaClientScope.isPassedThrough(name);
      return unescape(mayHaveComment ? text.replaceFirst("\\h#.*", "") : text).strip();
    }
    if (!exported && name.equals(ConfigKeys.GROUP_ID.variable())) {
      return unescape(quoted.group("quoted")); // kept for Config.TopicSettings.quotedGroupId
    }
    String single = quoted.group("single");
    return single == null ? unescape(quoted.group("double")) : single.replace("'\\''", "'");
  }

  /** Resolves the backslash escapes of the properties format. */
  private static String unescape(String text) throws IOException {
    Properties properties = new Properties();
    // The bar preserves leading spaces.
    properties.load(new StringReader("text=|" + text.replaceAll("(?<!\\\\)\n", "\\\\n")));
    return properties.getProperty("text").substring(1);
  }

  private static String describe(Exception failure) {
    return switch (failure) {
      case NoSuchFileException _ -> "does not exist. Correct the path";
      case AccessDeniedException _ ->
          "cannot be read: permission denied. Grant this user read permission";
      case CharacterCodingException _ -> "is not valid UTF-8. Save it as UTF-8";
      case IllegalArgumentException _ ->
          "has a \\u that is not followed by four hexadecimal digits. Write a backslash as \\\\";
      default -> "cannot be read. Check the path";
    };
  }

  private static ConfigurationException unreadable(Path file, String reason) {
    return new ConfigurationException(
        "The --config file %s %s.".formatted(PrintableText.quoted(file.toString()), reason));
  }
}
