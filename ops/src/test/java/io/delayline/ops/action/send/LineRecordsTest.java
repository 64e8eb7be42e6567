package io.delayline.ops.action.send;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.model.Header;
import io.delayline.ops.base.BadInputException;
import io.delayline.ops.base.LineReader;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LineRecordsTest {
  private static final String MARK = Character.toString(0xFEFF);
  private static final OutgoingRecord DEFAULTS =
      new OutgoingRecord(
          "t",
          DueHeaders.after("1s"),
          "x",
          null,
          "k".getBytes(UTF_8),
          null,
          List.of(Header.of("h", "0")));

  private final List<String> warnings = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void readsEveryLineEndingInEveryEncoding(String encoding) {
    for (String end : List.of("\n", "\r\n", "\r")) {
      // U+010A and U+0D0A contain the bytes of line endings in UTF-16.
      String text = MARK + String.join(end, "Ċ😀", "", " ഊ ", MARK + "c");
      for (String input : List.of(text, text + end)) {
        var source =
            new LineRecords(byteByByte(input, encoding), DEFAULTS, false, 1, warnings::add);

        assertThat(all(source).map(record -> record.id() + "=" + new String(record.value(), UTF_8)))
            .containsExactly("x-1=Ċ😀", "x-2= ഊ ", "x-3=c");
        assertThat(warnings).containsExactly("Empty lines were skipped: 1.");
        warnings.clear();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "id,text\r\n1,a",
        "sep=;\n1;2",
        "Open orders,,\nExported: today,,\nid,text,due\n1,a,2",
        "Kunde;Größe\n1;2",
        "id\tdue date\n",
        "\"id\",\"text\"",
        "1,\"two\nlines\"",
        "1;2\n\"two\nlines\";3"
      })
  void warnsOfASpreadsheet(String text) {
    assertThat(all(new LineRecords(byteByByte(text, "UTF-8"), DEFAULTS, false, 1, warnings::add)))
        .isNotEmpty();
    assertThat(warnings).singleElement().asString().contains("looks like CSV", "--jsonl");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Hello, world",
        "{\"a\":\"5\\\" disk\",\"b\":1}",
        "1,2\na,b",
        "a 5\" disk",
        "order-1"
      })
  void takesOtherLinesForNoSpreadsheet(String text) {
    assertThat(all(new LineRecords(byteByByte(text, "UTF-8"), DEFAULTS, false, 1, warnings::add)))
        .isNotEmpty();
    assertThat(warnings).isEmpty();
  }

  @Test
  void keepsBytesThatAreNotUtf8() {
    var source =
        new LineRecords(byteByByte("Köln\n", "ISO-8859-1"), DEFAULTS, false, 1, warnings::add);

    assertThat(source.next().orElseThrow().value()).isEqualTo("Köln".getBytes(ISO_8859_1));
  }

  @ParameterizedTest
  @CsvSource({"UTF-16LE, ''", "UTF-16BE, ''", "X-UTF-32LE-BOM, ''", "ISO-8859-1, ö"})
  void refusesJsonInAnEncodingThatItWouldMisread(String encoding, String value) {
    var input = byteByByte("{\"value\": \"" + value + "\"}", encoding);

    assertThatThrownBy(new LineRecords(input, DEFAULTS, true, 1, warnings::add)::next)
        .isInstanceOf(BadInputException.class)
        .hasMessageEndingWith("as UTF-8.");
  }

  @Test
  void returnsALineWithoutWaitingForMoreAndStopsAtAnEndlessOne() {
    var source =
        new LineRecords(
            new InputStream() {
              private int reads;

              @Override
              public int read() {
                throw new UnsupportedOperationException();
              }

              @Override
              public int read(byte[] buffer, int offset, int length) {
                Arrays.fill(buffer, offset, offset + length, (byte) 'a');
                buffer[offset + 1] = (byte) (reads == 0 ? '\r' : 'a');
                return reads++ == 0 ? 2 : length;
              }
            },
            DEFAULTS,
            false,
            1,
            warnings::add);

    assertThat(source.next().orElseThrow().value()).containsExactly('a');
    assertThatThrownBy(source::next).hasMessageContaining("longer than 32 MiB");
    assertThat(source.line()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"value":"a"}                                 | k a delay-for=1s delay-id=x-1 h=0
          {"value":null,"key":null,"id":7,"for":"2s"}   | null null delay-for=2s delay-id=7 h=0
          {"value": {"ü": [1.10, "}"]} ,"key":1e3}      | 1e3 {"ü": [1.10, "}"]} delay-for=1s delay-id=x-1 h=0
          {"valueBase64":"Yg==","time":"3d","level":null} | k b delay-for=3d delay-id=x-1 h=0
          {"value":"","time":1767225600000,"partition":2} | k  delay-until=1767225600000 delay-id=x-1 delay-partition=2 h=0
          {"value":"x","time":"3d","every":"","cron":"","id":"","headers":""} | k x delay-for=3d delay-id=x-1 h=0
          {"value":"a","valueBase64":"","key":"","topic":"t","partition":""} | ' a delay-for=1s delay-id=x-1 h=0'
          {"value":null,"valueBase64":"Yg=="}           | k b delay-for=1s delay-id=x-1 h=0
          {"valueBase64":"YW\\nJj\\r\\n","partition":0.0} | k abc delay-for=1s delay-id=x-1 delay-partition=0 h=0
          {"value":1,"level":3,"headers":{"a":1,"a":"2"}} | k 1 delay-level=3 delay-id=x-1 h=0 a=1 a=2
          {"value":1,"headers":[{"name":"a","valueBase64":"Yg=="}]} | k 1 delay-for=1s delay-id=x-1 h=0 a=b
          """)
  void readsJsonFieldsOverTheDefaults(String line, String expected) {
    OutgoingRecord record = json(line).next().orElseThrow();
    Stream<String> payload =
        Stream.of(record.key(), record.value())
            .map(bytes -> bytes == null ? "null" : new String(bytes, UTF_8));
    Stream<String> headers =
        record.allHeaders().stream().skip(1).map(header -> header.name() + "=" + header.text());

    assertThat(String.join(" ", Stream.concat(payload, headers).toList())).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"value\": SECRET}",
        "{\"valueBase64\":\"SECRET!\"}",
        "SECRET text",
        "{\"value\":\"SECRET\\ud800\"}"
      })
  void anErrorRepeatsNoValue(String line) {
    assertThatThrownBy(json(line)::next)
        .isInstanceOf(BadInputException.class)
        .hasMessageNotContaining("SECRET");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [{"value":1}]                          | jq -c
          {                                      | not valid JSON
          {"value":{"a":                         | not valid JSON
          {"value":NaN}                          | token 'NaN'. Write
          {"value":1}{"value":2}                 | Text follows
          {"key":"k"}                            | For a tombstone
          {"vaule":1}                            | Did you mean 'value'?
          {"value":1,"value":2}                  | appears twice
          {"value":1,"valueBase64":"Yg=="}       | Give either
          {"valueBase64":"?"}                    | standard Base64
          {"value":"\\ud800"}                    | surrogate
          {"value":1,"for":5}                    | is not a duration
          {"value":1,"time":"10:00:00"}          | is not a time
          {"value":1,"for":"5s","level":1}       | more than one due time
          {"value":1,"id":{}}                    | a string or a number
          {"value":1,"partition":-1}             | not a partition
          {"value":1,"cron":"0 0 9 * * *"}       | does not have five fields
          {"value":1,"cron":"0 9 * * MON,"}      | ends with a comma
          {"value":1,"time":"2030-01-01T09:00"}  | has no time zone
          {"value":1,"every":"1h","cron":"@daily"} | only one of every and cron
          {"value":1,"time":"1.80173E+12"}       | lost digits
          {"value":1,"time":1.80204e+12}         | lost digits
          {"value":1,"partition":0.5}            | not a partition
          {"valueBase64":"Yg ?=="}               | standard Base64
          {"value":1,"id":"4.00638E+12"}         | lost digits
          {"value":1,"topic":"other"}            | Remove the field or TOPIC
          {"value":1,"spread":60}                | has no unit
          {"value":1,"headers":["a=1"]}          | field 'headers' is invalid
          """)
  void explainsABadLineAndKnowsItsNumber(String line, String message) {
    LineRecords source = json(" \r\n\r\n" + line);

    assertThatThrownBy(source::next)
        .isInstanceOf(BadInputException.class)
        .hasMessageContaining(message)
        .hasMessageNotContaining("Source");
    assertThat(source.line()).isEqualTo(3);
  }

  @Test
  void refusesALineWithMillionsOfHeaders() {
    String line = "{\"value\":1,\"headers\":{" + "\"a\":1,".repeat(3_000_000) + "\"a\":1}}";

    assertThatThrownBy(() -> JsonLineParser.parse(line.getBytes(UTF_8), DEFAULTS, _ -> {}))
        .hasMessageContaining("over 100000 fields or headers");
  }

  @Test
  void aLineOverridesTheScheduleOfTheOptionsAndASeriesNeedsNoTime() {
    List<Header> options =
        ScheduleHeaders.override(
            List.of(), Map.of("cron", "@daily", "zone", "Asia/Tokyo", "spread", "1h")::get);
    var defaults = new OutgoingRecord("t", null, "x", null, null, null, options);
    String lines =
        """
        {"value":1}
        {"value":1,"zone":"Europe/Berlin","spread":"1m"}
        {"value":1,"every":"1h","time":"0s"}
        """;

    assertThat(all(new LineRecords(byteByByte(lines, "UTF-8"), defaults, true, 1, warnings::add)))
        .map(record -> record.allHeaders().stream().skip(1).map(Header::text).toList().toString())
        .containsExactly(
            "[x-1, 1h, @daily, Asia/Tokyo]",
            "[x-2, @daily, 1m, Europe/Berlin]",
            "[0s, x-3, 1h, 1h]");
  }

  @Test
  void warnsOnceOfEachKindOfLineThatIsProbablyMisread() {
    var input = byteByByte("ok\nKöln\n \t\n€\n  \n", "windows-1252");
    assertThat(all(new LineRecords(input, DEFAULTS, false, 1, warnings::add))).hasSize(5);
    String numbers =
        "{\"value\":1.5,\"id\":17,\"key\":\"1.0\"}\n"
            + "{\"value\":1,\"id\":17.0,\"key\":1e3}\n".repeat(2);
    assertThat(all(json(numbers)).map(OutgoingRecord::id)).containsExactly("17", "17.0", "17.0");

    assertThat(warnings)
        .satisfiesExactly(
            warning -> assertThat(warning).startsWith("Line 2,").contains("Windows-1252"),
            warning -> assertThat(warning).startsWith("Line 3,").contains("only spaces"),
            warning -> assertThat(warning).startsWith("Line 2,").contains("The id is a number"),
            warning -> assertThat(warning).startsWith("Line 2,").contains("The key is a number"));
  }

  @Test
  void countsTheLinesBeforeTheFirstEvenIfTheyAreUnreadable() {
    byte[] input =
        ("a".repeat(LineReader.MAX_LINE_BYTES + 9) + "\r\n\r\nbad\r\n{\"value\":1}")
            .getBytes(UTF_8);
    var source = new LineRecords(new ByteArrayInputStream(input), DEFAULTS, true, 4, warnings::add);

    assertThat(source.next().map(OutgoingRecord::id)).contains("x-3");
    assertThat(source.line()).isEqualTo(4);
    assertThat(source.next()).isEmpty();
    assertThat(warnings).isEmpty();
  }

  @Test
  void warnsIfTheFirstLineIsPastTheEnd() {
    assertThat(
            new LineRecords(byteByByte("a\nb\n", "UTF-8"), DEFAULTS, false, 3, warnings::add)
                .next())
        .isEmpty();
    assertThat(warnings).singleElement().asString().contains("no records from line 3 on");
  }

  private LineRecords json(String text) {
    return new LineRecords(byteByByte(text, "UTF-8"), DEFAULTS, true, 1, warnings::add);
  }

  private static Stream<OutgoingRecord> all(RecordSource source) {
    return Stream.generate(source::next).takeWhile(Optional::isPresent).map(Optional::get);
  }

  /** A pipe may split the input anywhere. */
  private static InputStream byteByByte(String text, String encoding) {
    return new ByteArrayInputStream(text.getBytes(Charset.forName(encoding))) {
      @Override
      public synchronized int read(byte[] buffer, int offset, int length) {
        return super.read(buffer, offset, 1);
      }
    };
  }
}
