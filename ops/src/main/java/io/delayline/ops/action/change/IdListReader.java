package io.delayline.ops.action.change;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.MessageId;
import io.delayline.model.PrintableText;
import io.delayline.ops.base.BadInputException;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.base.LineReader;
import io.delayline.ops.fact.id.IdSelector;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a list with one id on each line, as editors and spreadsheets save it. An id can be any
 * text, so a line counts as quoted, padded, damaged or a header only if it is not itself a known
 * id.
 */
final class IdListReader {
  /** Bounds the memory of a command, which keeps the state of every id. */
  static final int MAX_IDS = 100_000;

  /** Leaves room for padding and quotes around the longest id. */
  private static final int MAX_LINE_BYTES = 1_024;

  /** Includes the spaces that come with text from web pages, and the end-of-file mark of DOS. */
  private static final String SPACE = "[\\s\\h\\u200B\\u200E\\u200F\\uFEFF\\x1A]";

  private static final Pattern PADDING = Pattern.compile("^" + SPACE + "+|" + SPACE + "+$");
  private static final Pattern EMPTY_ROW = Pattern.compile("(?:[,;]|\"\"|" + SPACE + ")*+");

  /** Exports write {@code ="007"} to keep a spreadsheet from reading the cell as a number. */
  private static final Pattern QUOTED = Pattern.compile("=?\"((?:[^\"]|\"\")*+)\"");

  private static final Pattern SEPARATOR = Pattern.compile("[,;\t]");
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}&&[^\t]]");
  private static final Pattern SCIENTIFIC =
      Pattern.compile("-?\\d([.,]\\d+)?[Ee]\\+\\d{1,3}|-?\\d[.,]\\d+[Ee]\\d{1,3}");
  private static final Pattern HEADER =
      Pattern.compile(
          "(?i:([\\p{L} _.-]*[ _.-])?(ids?|uuid|key|identifier))|\\p{L}*\\p{Ll}I[Dd]s?");

  /**
   * @param ids distinct, in the order of their first lines
   * @param duplicates the number of lines that repeat an id
   */
  record IdList(List<String> ids, int duplicates, List<String> warnings) {}

  /**
   * @param cell the text without its padding
   */
  record Line(long number, String text, String cell) {
    boolean isQuoted() {
      return QUOTED.matcher(cell).matches();
    }
  }

  private final Predicate<String> isKnown;

  /**
   * @param isKnown whether a message has this id; called concurrently, and only for ambiguous lines
   */
  IdListReader(Predicate<String> isKnown) {
    this.isKnown = text -> isValid(text) && isKnown.test(text);
  }

  /**
   * Reads the whole input.
   *
   * @throws IllegalArgumentException for the first bad line, or if there is no id
   */
  IdList read(InputStream in) {
    List<Line> lines = nonEmptyLines(in);
    new QueryOutputDetector(isKnown).check(lines);
    List<String> ids = new ArrayList<>(ConcurrentReads.map(lines, this::idOf));
    List<String> warnings = new ArrayList<>();
    if (!ids.isEmpty()
        && HEADER.matcher(ids.getFirst()).matches()
        && !isKnown.test(ids.getFirst())) {
      String header = ids.getFirst();
      ids.removeIf(header::equals); // Concatenated exports repeat the header.
      warnings.add(
          "Line %d was skipped as a header, because no message has the id %s."
              .formatted(lines.getFirst().number(), PrintableText.quoted(header)));
    }
    if (ids.isEmpty()) {
      throw new IllegalArgumentException("The list has no ids. Put one id on each line.");
    }
    List<String> distinct = ids.stream().distinct().toList();
    return new IdList(distinct, ids.size() - distinct.size(), warnings);
  }

  private static List<Line> nonEmptyLines(InputStream in) {
    var reader = new LineReader(in);
    List<Line> lines = new ArrayList<>();
    try {
      for (byte[] bytes = reader.next(); bytes != null; bytes = reader.next()) {
        String text = decode(bytes, reader.number());
        if (!EMPTY_ROW.matcher(text).matches()) {
          lines.add(new Line(reader.number(), text, unpadded(text)));
        }
        if (lines.size() > MAX_IDS + 1) {
          // The limit allows one extra line for a header.
          throw invalid(reader.number(), "The list has more than " + MAX_IDS + " ids. Split it.");
        }
      }
    } catch (BadInputException e) {
      throw new IllegalArgumentException(
          describe(reader.number(), String.valueOf(e.getMessage())), e);
    }
    return lines;
  }

  private static String decode(byte[] bytes, long line) {
    String text = new String(bytes, UTF_8);
    if (text.startsWith("PK\3\4") || text.contains("\0")) {
      throw invalid(
          line,
          "The input is binary, such as a workbook. Save the column with the ids as CSV in UTF-8.");
    }
    if (!Arrays.equals(text.getBytes(UTF_8), bytes)) {
      throw invalid(
          line,
          PrintableText.quoted(text)
              + " is not UTF-8, but perhaps Windows-1252. Save the list as UTF-8, or convert it"
              + " with 'iconv -f WINDOWS-1252 -t UTF-8'.");
    }
    if (bytes.length > MAX_LINE_BYTES) {
      throw invalid(
          line, "The line is too long for an id. Keep one column, with one id on each line.");
    }
    return text;
  }

  private String idOf(Line line) {
    String cell = line.cell();
    Matcher quoted = QUOTED.matcher(cell);
    boolean isQuoted = quoted.matches();
    String content = isQuoted ? quoted.group(1).replace("\"\"", "\"") : cell;
    String id = unpadded(content);
    Optional<String> literal =
        Stream.of(line.text(), cell, content)
            .distinct()
            .filter(text -> !text.equals(id))
            .filter(isKnown)
            .findFirst();
    if (literal.isPresent()) {
      return literal.get();
    }
    Optional<String> problem = problemOf(id, isQuoted);
    if (problem.isPresent() && !isKnown.test(id)) {
      throw invalid(line.number(), PrintableText.quoted(cell) + " " + problem.get());
    }
    return id;
  }

  private static Optional<String> problemOf(String id, boolean isQuoted) {
    if (SCIENTIFIC.matcher(id).matches()) {
      return Optional.of(
          "is a number in scientific notation, which may have lost digits. Export the ids again"
              + " from their source, with the column formatted as text.");
    }
    if (!isQuoted && SEPARATOR.matcher(id).find()) {
      return Optional.of(
          "has several columns. Keep only the column with the ids. If the line is one id, put it in"
              + " double quotes.");
    }
    if (!isQuoted && id.startsWith("\"")) {
      return Optional.of(
          "has an unmatched quote. Remove the quote, or the line break in the cell.");
    }
    if (CONTROL.matcher(id).find()) {
      return Optional.of("contains a control character. Remove it.");
    }
    return isValid(id)
        ? Optional.empty()
        : Optional.of(
            "is not an id, which has 1 to %d bytes. Correct the line."
                .formatted(MessageId.MAX_BYTES));
  }

  private static boolean isValid(String id) {
    try {
      return !IdSelector.meaningsOf("any", id, null).isEmpty();
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  private static String unpadded(String text) {
    return PADDING.matcher(text).replaceAll("");
  }

  static IllegalArgumentException invalid(long line, String problem) {
    return new IllegalArgumentException(describe(line, problem));
  }

  private static String describe(long line, String problem) {
    return "Line %d: %s Nothing was cancelled.".formatted(line, problem);
  }
}
