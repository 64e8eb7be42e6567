package io.delayline.ops.action.send;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.ops.base.BadInputException;
import io.delayline.ops.base.BadInputException.UnreadableInputException;
import io.delayline.ops.base.LineReader;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes one record of each line of a stream, and skips empty lines. A record's number and line do
 * not depend on the first line to send.
 */
public final class LineRecords implements RecordSource {
  /** The advice for a spreadsheet's file, which no option reads. */
  public static final String CSV_ADVICE =
      "Each line becomes one value, including a header row, and a cell of several lines is split."
          + " Convert the rows to JSON lines, and use --jsonl.";

  /** The names of two or more columns. In a sentence, a blank follows the comma. */
  private static final Pattern HEADER_ROW =
      Pattern.compile(
          "(?:\"[^\"]*+\"|\\p{L}[^,;\t\"]*+)?(?:[,;\t](?:\"[^\"]*+\"|\\p{L}[^,;\t\"]*+)){1,100}[,;"
              + "\t]*+");

  private static final int LAST_HEADER_ROW = 10;

  /** The heading of a query's output has fewer. */
  private static final int MAX_OTHER_LINES = 4;

  private static final Pattern QUOTED_CELL = Pattern.compile("(?:^|[,;\t])\"");

  private final LineReader lines;
  private final OutgoingRecord defaults;
  private final boolean json;
  private final long firstLine;
  private final Consumer<String> warnings;
  private final Set<String> warned = new HashSet<>();
  private @Nullable Predicate<OutgoingRecord> earlierLines;
  private long records;
  private long emptyLines;
  private boolean foundRecord;

  /** The number of lines before the first JSON object; negative after it. */
  private int otherLines;

  /**
   * @param json whether a line is a JSON object that describes the record, rather than its value
   * @param firstLine the lines before it are only counted, so they may be invalid
   * @param warnings receives the first line of each kind that is probably misread
   */
  public LineRecords(
      InputStream in,
      OutgoingRecord defaults,
      boolean json,
      long firstLine,
      Consumer<String> warnings) {
    this.lines = new LineReader(in);
    this.defaults = defaults;
    this.json = json;
    this.firstLine = firstLine;
    this.warnings = warnings;
  }

  @Override
  public Optional<OutgoingRecord> next() {
    for (byte[] line = readLine(); line != null; line = readLine()) {
      boolean selected = lines.number() >= firstLine;
      if (json ? isBlank(line) : line.length == 0) {
        emptyLines += selected ? 1 : 0;
      } else if (selected) {
        foundRecord = true;
        return Optional.of(toRecord(line, defaults.numbered(++records, line)));
      } else {
        passOver(line, ++records);
      }
    }
    if (!foundRecord) {
      warnings.accept(
          firstLine == 1
              ? "The input has no records. Check the file or the command that writes it."
              : "The input has no records from line %d on. --from-line needs the whole input, from line 1."
                  .formatted(firstLine));
    } else if (emptyLines > 0) {
      warnings.accept("Empty lines were skipped: " + emptyLines + ".");
    }
    return Optional.empty();
  }

  /** Passes the valid JSON lines before the first line to a listener, until it returns false. */
  void onEarlierLine(Predicate<OutgoingRecord> listener) {
    earlierLines = json ? listener : null;
  }

  private void passOver(byte[] line, long number) {
    try {
      if (earlierLines != null
          && !earlierLines.test(
              JsonLineParser.parse(line, defaults.numbered(number, line), _ -> {}))) {
        earlierLines = null;
        warnings.accept(
            "The ids from line %d to --from-line do not fit into the heap. If one of them has a further line, --if-absent skips that."
                .formatted(lines.number()));
      }
    } catch (BadInputException _) {
      // It was not sent.
    }
  }

  /** Is never before the first line, so that the advice after a failure repeats no record. */
  @Override
  public long line() {
    return Math.max(firstLine, lines.number());
  }

  private byte @Nullable [] readLine() {
    while (true) {
      try {
        return lines.next();
      } catch (BadInputException e) {
        records++;
        if (lines.number() >= firstLine || e instanceof UnreadableInputException) {
          throw e;
        }
      }
    }
  }

  private OutgoingRecord toRecord(byte[] line, OutgoingRecord numbered) {
    if (json) {
      requireJsonLines(line);
      return JsonLineParser.parse(line, numbered, this::warnOnce);
    }
    if (isBlank(line)) {
      warnOnce(
          "The line has only spaces or tabs, which become a record's value. To skip it, empty it.");
    } else if (!isUtf8(line)) {
      warnOnce(
          "The line is not UTF-8, and its bytes are sent unchanged. If the input is Windows-1252"
              + " and consumers expect UTF-8, convert it: iconv -f WINDOWS-1252 -t UTF-8");
    }
    if (looksLikeCsv(line)) {
      warnOnce("The line looks like CSV, but its cells are not read. " + CSV_ADVICE);
    }
    return numbered;
  }

  /** Spares the user the same advice for every line of a file in another format. */
  private void requireJsonLines(byte[] line) {
    if (otherLines < 0) {
      return;
    }
    String text = new String(line, UTF_8).strip();
    otherLines = text.startsWith("{") && text.endsWith("}") ? -1 : otherLines + 1;
    if (otherLines == MAX_OTHER_LINES) {
      throw new UnreadableInputException(
          "The input is not JSON lines, with one object on each line. Convert CSV to that, and"
              + " other JSON with jq -c.",
          null);
    }
  }

  /** Recognizes a header row, and a row that ends within a quoted cell. */
  private boolean looksLikeCsv(byte[] line) {
    if (line[0] == '{' || line[0] == '[') {
      return false;
    }
    String text = new String(line, UTF_8);
    return isHeaderRow(text)
        || (text.chars().filter(each -> each == '"').count() % 2 == 1
            && QUOTED_CELL.matcher(text).find());
  }

  /** Excel can name the separator first. Below a title, it takes three columns to tell a header. */
  private boolean isHeaderRow(String text) {
    if (records == 1) {
      return text.matches("sep=.") || HEADER_ROW.matcher(text).matches();
    }
    return records <= LAST_HEADER_ROW
        && HEADER_ROW.matcher(text).matches()
        && text.split("[,;\t]", -1).length >= 3;
  }

  private void warnOnce(String warning) {
    if (warned.add(warning)) {
      warnings.accept("Line %d, and maybe later ones: %s".formatted(line(), warning));
    }
  }

  private static boolean isUtf8(byte[] line) {
    try {
      UTF_8.newDecoder().decode(ByteBuffer.wrap(line));
      return true;
    } catch (CharacterCodingException _) {
      return false;
    }
  }

  private static boolean isBlank(byte[] line) {
    for (byte each : line) {
      if (each != ' ' && each != '\t') {
        return false;
      }
    }
    return true;
  }
}
