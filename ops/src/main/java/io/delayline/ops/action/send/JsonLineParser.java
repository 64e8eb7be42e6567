package io.delayline.ops.action.send;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.NameSuggester;
import io.delayline.model.PrintableText;
import io.delayline.model.WholeNumberParser;
import io.delayline.ops.base.BadInputException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses one line of {@code send --jsonl}. A key or value that is not a JSON string is sent exactly
 * as it is written, so that numbers keep their digits.
 */
final class JsonLineParser {
  private static final JsonFactory JSON = new JsonFactory();

  /** The parts of Jackson's messages that address a programmer. */
  private static final Pattern LIBRARY_DETAIL =
      Pattern.compile(
          "(?s)(?: \\(start marker| \\(for \\w+ start| \\(not recognized|: enable `).*");

  private static final Pattern ROUNDED_NUMBER = Pattern.compile("\\d[.,]\\d+E\\+\\d\\d");

  private static final Pattern BYTEA = Pattern.compile("\\\\x[0-9a-f]{2,}+");

  /** A header of two bytes takes a hundred on the heap. */
  private static final int MAX_MEMBERS = 100_000;

  private static final List<String> TIMES = List.of("time", "for", "until", "level");
  private static final List<String> HEADER_FIELDS = List.of("name", "value", "valueBase64");
  private static final List<String> FIELDS =
      List.of(
          "topic",
          "value",
          "valueBase64",
          "key",
          "keyBase64",
          "headers",
          "id",
          "partition",
          "time",
          "for",
          "until",
          "level",
          "spread",
          "every",
          "cron",
          "zone",
          "ends");

  /** A member of an object or array. The text is a string's content, or else the JSON itself. */
  private record Member(String name, JsonToken type, @Nullable String text) {}

  private JsonLineParser() {}

  /** Fields that the line omits come from {@code defaults}, and its headers follow theirs. */
  static OutgoingRecord parse(byte[] line, OutgoingRecord defaults, Consumer<String> warnings) {
    try {
      String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(line)).toString();
      Map<String, Member> fields = fields(text, FIELDS);
      if (!has(fields, "value")) {
        throw new BadInputException(
            "The field 'value' is missing. For a tombstone, write \"value\": null.");
      }
      warnOfFractions(fields, warnings);
      warnOfBytea(fields, warnings);
      String id = text(fields, "id");
      String partition = text(fields, "partition");
      List<Header> headers =
          headers(
              fields.get("headers"),
              ScheduleHeaders.override(defaults.headers(), name -> text(fields, name)));
      return new OutgoingRecord(
          target(text(fields, "topic"), defaults.target()),
          due(
              fields,
              defaults.due(),
              SeriesHeaderParser.isSeries(headers)
                  || HeaderNormalizer.contains(headers, HeaderNames.RETRY)),
          id == null ? defaults.id() : id,
          partition == null ? defaults.partition() : Integer.valueOf(partition(partition)),
          has(fields, "key") ? bytes(fields, "key") : defaults.key(),
          bytes(fields, "value"),
          headers,
          id == null && defaults.isNumbered());
    } catch (CharacterCodingException e) {
      throw new BadInputException("The line is not valid UTF-8. Save the input as UTF-8.", e);
    } catch (JsonProcessingException e) {
      // The parser quotes an unrecognized token, which can be a part of the value.
      String cause =
          e.getOriginalMessage().startsWith("Unrecognized token")
              ? "it has text without double quotes"
              : LIBRARY_DETAIL.matcher(e.getOriginalMessage()).replaceFirst("");
      throw new BadInputException(
          "The line is not valid JSON: %s. Write one complete object on each line."
              .formatted(cause));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (IllegalArgumentException e) {
      throw new BadInputException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Either could be meant if they differ, and the wrong one would reach real consumers. */
  private static String target(@Nullable String field, String argument) {
    if (field == null && argument.isEmpty()) {
      throw new BadInputException("The line has no topic. Add the field 'topic', or give TOPIC.");
    } else if (field != null
        && !argument.isEmpty()
        && !OutgoingRecord.plainTarget(field).equals(argument)) {
      throw new BadInputException(
          "The line is for the topic %s, but the command for %s. Remove the field or TOPIC."
              .formatted(PrintableText.quoted(field), PrintableText.quoted(argument)));
    }
    return field == null ? argument : field;
  }

  /** Spreadsheets and data frames export a column of whole numbers like this. */
  private static void warnOfFractions(Map<String, Member> fields, Consumer<String> warnings) {
    for (String name : List.of("id", "key")) {
      Member field = fields.get(name);
      if (field != null && ROUNDED_NUMBER.matcher(String.valueOf(field.text())).matches()) {
        throw new BadInputException(
            "The %s %s is a number in scientific notation, which may have lost digits. Export the column again from its source, formatted as text."
                .formatted(name, PrintableText.quoted(String.valueOf(field.text()))));
      } else if (field != null && field.type() == JsonToken.VALUE_NUMBER_FLOAT) {
        warnings.accept(
            "The %s is a number with a fraction or an exponent. It is sent as written, so 17.0 does not match 17. Write it as a string."
                .formatted(name));
      }
    }
  }

  private static void warnOfBytea(Map<String, Member> fields, Consumer<String> warnings) {
    for (String name : List.of("value", "key")) {
      Member field = fields.get(name);
      if (field != null && field.text() != null && BYTEA.matcher(field.text()).matches()) {
        warnings.accept(
            "The %1$s looks like the hexadecimal text of a PostgreSQL bytea, and is sent as that text. For its bytes, write encode(COLUMN, 'base64') into %1$sBase64."
                .formatted(name));
      }
    }
  }

  private static Map<String, Member> fields(String json, List<String> known) throws IOException {
    if (!json.stripLeading().startsWith("{")) {
      throw new BadInputException(
          "The line is not a JSON object. Write one object on each line; jq -c '.[]' splits an"
              + " array.");
    }
    Map<String, Member> fields = new HashMap<>();
    for (Member member : members(json)) {
      String name = PrintableText.quoted(member.name());
      if (!known.contains(member.name())) {
        String nearest =
            NameSuggester.closest(member.name(), known)
                .map(" Did you mean '%s'?"::formatted)
                .orElse("");
        throw new BadInputException(
            "The field %s is unknown.%s The fields are: %s."
                .formatted(name, nearest, String.join(", ", known)));
      }
      if (fields.put(member.name(), member) != null) {
        throw new BadInputException("The field %s appears twice. Remove one.".formatted(name));
      }
    }
    return fields;
  }

  /** Lists the members of an object or array. */
  private static List<Member> members(String json) throws IOException {
    List<Member> members = new ArrayList<>();
    try (JsonParser parser = JSON.createParser(json.toCharArray())) {
      parser.nextToken();
      for (JsonToken type = parser.nextValue(); !type.isStructEnd(); type = parser.nextValue()) {
        String name = Objects.requireNonNullElse(parser.currentName(), "");
        String text = type == JsonToken.VALUE_NULL ? null : parser.getText();
        if (type.isStructStart()) {
          int start = (int) parser.currentTokenLocation().getCharOffset();
          int last = (int) parser.skipChildren().currentTokenLocation().getCharOffset();
          text = json.substring(start, last + 1);
        }
        if (members.size() == MAX_MEMBERS) {
          throw new BadInputException(
              "The line has over %d fields or headers. Put the data into the value."
                  .formatted(MAX_MEMBERS));
        }
        members.add(new Member(wellFormed(name), type, text == null ? null : wellFormed(text)));
      }
      if (parser.nextToken() != null) {
        throw new BadInputException("Text follows the JSON object. Write one object on each line.");
      }
    }
    return members;
  }

  /** Encoding would silently replace half of a surrogate pair with a question mark. */
  private static String wellFormed(String text) {
    if (text.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
      throw new BadInputException(
          "A string has half of a surrogate pair. Write binary data as Base64, such as in"
              + " valueBase64.");
    }
    return text;
  }

  private static @Nullable Header due(
      Map<String, Member> fields, @Nullable Header fallback, boolean needsNoTime) {
    List<String> given = TIMES.stream().filter(name -> text(fields, name) != null).toList();
    if (given.isEmpty() && (fallback != null || needsNoTime)) {
      return fallback;
    }
    if (given.size() != 1) {
      throw new BadInputException(
          "The line has %s due time. Give exactly one of the fields %s."
              .formatted(given.isEmpty() ? "no" : "more than one", String.join(", ", TIMES)));
    }
    String text = Objects.requireNonNull(text(fields, given.getFirst()));
    return switch (given.getFirst()) {
      case "for" -> DueHeaders.after(text);
      case "until" -> DueHeaders.at(text);
      case "level" -> DueHeaders.level(withoutZeroFraction(text));
      default -> DueHeaders.afterOrAt(text);
    };
  }

  /** A data frame writes a column of whole numbers with gaps like this. */
  private static String withoutZeroFraction(String number) {
    return number.indexOf('.') < 0 ? number : number.replaceFirst("(?<=\\d)\\.0+$", "");
  }

  private static int partition(String text) {
    long number = WholeNumberParser.parse(withoutZeroFraction(text)).orElse(-1);
    if (number < 0 || number > Integer.MAX_VALUE) {
      throw new BadInputException(
          PrintableText.quoted(text) + " is not a partition; the first partition is 0.");
    }
    return (int) number;
  }

  private static List<Header> headers(@Nullable Member field, List<Header> defaults)
      throws IOException {
    if (field == null || field.text() == null || field.text().isEmpty()) {
      return defaults;
    }
    if (!field.type().isStructStart()) {
      throw invalidHeaders();
    }
    List<Header> headers = new ArrayList<>(defaults);
    for (Member member : members(field.text())) {
      headers.add(
          field.type() == JsonToken.START_OBJECT
              ? new Header(member.name(), utf8(member.text()))
              : listedHeader(member));
    }
    return headers;
  }

  /** Reads a header in the form that {@code watch --json} prints. */
  private static Header listedHeader(Member member) throws IOException {
    if (member.type() != JsonToken.START_OBJECT || member.text() == null) {
      throw invalidHeaders();
    }
    Map<String, Member> fields = fields(member.text(), HEADER_FIELDS);
    Member name = fields.get("name");
    if (name == null || name.text() == null) {
      throw invalidHeaders();
    }
    return new Header(Objects.requireNonNullElse(text(fields, "name"), ""), bytes(fields, "value"));
  }

  private static BadInputException invalidHeaders() {
    return new BadInputException(
        "The field 'headers' is invalid. Write {\"a\": \"1\"} or [{\"name\": \"a\", \"value\":"
            + " \"1\"}].");
  }

  private static boolean has(Map<String, Member> fields, String name) {
    return fields.containsKey(name) || fields.containsKey(name + "Base64");
  }

  private static byte @Nullable [] bytes(Map<String, Member> fields, String name) {
    String base64 = text(fields, name + "Base64");
    Member plain = fields.get(name);
    if (base64 == null && plain != null) {
      return utf8(plain.text());
    } else if (base64 == null) {
      Member empty = fields.get(name + "Base64");
      return empty == null ? null : utf8(empty.text());
    } else if (plain != null && plain.text() != null && !plain.text().isEmpty()) {
      throw new BadInputException("Give either '%s' or '%sBase64'.".formatted(name, name));
    }
    try {
      return Base64.getDecoder().decode(base64.replace("\n", "").replace("\r", ""));
    } catch (IllegalArgumentException e) {
      throw new BadInputException(
          "The field '%sBase64' is invalid. Write standard Base64.".formatted(name), e);
    }
  }

  /**
   * Returns a string or number; null if the field is absent, null or empty. A converted table has
   * an empty string in each unused column.
   */
  private static @Nullable String text(Map<String, Member> fields, String name) {
    Member field = fields.get(name);
    if (field != null && (field.type().isStructStart() || field.type().isBoolean())) {
      throw new BadInputException("The field '%s' must be a string or a number.".formatted(name));
    }
    return field == null || "".equals(field.text()) ? null : field.text();
  }

  private static byte @Nullable [] utf8(@Nullable String text) {
    return text == null ? null : text.getBytes(UTF_8);
  }
}
