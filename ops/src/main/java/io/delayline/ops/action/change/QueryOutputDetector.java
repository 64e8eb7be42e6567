package io.delayline.ops.action.change;

import io.delayline.model.PrintableText;
import io.delayline.ops.action.change.IdListReader.Line;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what a database client has printed around the ids of a list. Such a list is refused and not
 * parsed, because clients also wrap and truncate the cells of their tables.
 *
 * @param isKnown whether a message has this id
 */
record QueryOutputDetector(Predicate<String> isKnown) {
  private static final String FIX =
      "Select only the id column, and print it without decoration: 'psql -At -qX', 'mysql -NBr',"
          + " 'sqlite3 -list -noheader', 'sqlcmd -h -1 -W' with SET NOCOUNT ON, or 'sqlplus -S'"
          + " with SET PAGESIZE 0 FEEDBACK OFF. If the line is an id, put it in double quotes.";

  /** Bounds the lookups for a list in which no id is known. */
  private static final int SAMPLE_LINES = 20;

  private static final Pattern RULE = Pattern.compile("[-=+|: \\p{InBoxDrawing}]+");

  /** Any words may follow the number, because clients translate them. */
  private static final Pattern ROW_COUNT = Pattern.compile("\\((\\d{1,9}) ?\\p{L}[\\p{L} ]*\\)");

  private static final Pattern MESSAGE =
      Pattern.compile(
          String.join(
              "|",
              "\\W*\\[ RECORD \\d+ ].*|\\* Record \\d+|\\*+ \\d+\\. row \\*+",
              "(\\d+|no) rows? (selected|in set).*|Empty set.*|Changed database context to .*",
              "(Time|Run Time|Elapsed): (real )?\\d.*|Timing is on\\.",
              "NULL|\\\\N|\\?column\\?|SET|BEGIN|COMMIT|(INSERT 0|UPDATE|DELETE) \\d+",
              "(SQL>|ORA-\\d+:|mysql:) .*"));

  private static final Pattern CELL_BORDER = Pattern.compile("[\\s|'\"<>\\p{InBoxDrawing}]+");

  /** Throws {@link IllegalArgumentException} for the first line that a client has added. */
  void check(List<Line> all) {
    List<Line> lines = all.stream().filter(line -> !line.isQuoted()).toList();
    for (int i = 0; i < lines.size(); i++) {
      Line line = lines.get(i);
      Matcher count = ROW_COUNT.matcher(line.cell());
      if (count.matches() && Long.parseLong(count.group(1)) < line.number()) {
        refuse(line, "is a database client's row count");
      } else if (MESSAGE.matcher(line.cell()).matches()) {
        refuse(line, "is a database client's own text");
      } else if (RULE.matcher(line.cell()).matches()
          && (i == 0 ? line.number() > 1 : isHeading(lines.get(i - 1), line))) {
        refuse(line, "is the rule of a database client's table");
      }
    }
    List<Line> sample = lines.subList(0, Math.min(lines.size(), SAMPLE_LINES));
    if (sample.stream().anyMatch(line -> CELL_BORDER.matcher(line.cell()).find())
        && sample.stream().noneMatch(this::isId)) {
      sample.stream()
          .filter(line -> CELL_BORDER.splitAsStream(line.cell()).anyMatch(isKnown))
          .forEach(line -> refuse(line, "has several columns, or decoration around an id"));
    }
  }

  private boolean isHeading(Line line, Line rule) {
    return line.cell().length() <= rule.cell().length() && !isId(line);
  }

  private boolean isId(Line line) {
    return Stream.of(line.cell(), line.text()).distinct().anyMatch(isKnown);
  }

  private void refuse(Line line, String cause) {
    if (!isId(line)) {
      throw IdListReader.invalid(
          line.number(), "%s %s. %s".formatted(PrintableText.quoted(line.cell()), cause, FIX));
    }
  }
}
