package io.delayline.relay.headers;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.DurationFormat;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** These answers are part of the stored formats {@code ahead-v2} and {@code ahead-v1}. */
class DeferrableRecordsTest {
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          for=15m, false, false
          for=900001ms, true, true
          for=P7D, true, true
          for=99999999999999999999d, true, true
          for=1w, true, true
          for=1h30m, true, true
          For="1h", true, true
          for=30M, false, false
          for=1h Replaces=1767226500000, false, false
          until=2026-01-02T00:00+01:00[Europe/Berlin], true, false
          for=, false, false
          until=1767226500000, false, false
          until=1767226500001, true, true
          until=2026-01-02T00:00:00Z, true, true
          until=2026-01-02, false, false
          until=1767226500000 cancel=true, false, false
          until=1767226500001 cancel=true, true, true
          for=1h replaces=1767226500000, false, false
          for=1h replaces=1767226500001, true, true
          for=5s replaces=1767226500001, false, false
          for=1h replaces=any, true, false
          for=1h For=5s, true, true
          cancel=true, true, false
          until=2026-01-01T01:15[Europe/Berlin], false, false
          until=2026-01-01T01:16[Europe/Berlin], true, false
          until=2026/1/2T00:00Z, true, false
          for=15m replaces=any, false, false
          for=1h Replaces=ANY, true, false
          level=18 replaces=any, false, false
          level=18 for=1h, true, true
          level=18, false, false
          retry=default, false, false
          """)
  void defersOnlyRecordsWhoseTimesAreAllDistant(
      String controlHeaders, boolean expected, boolean inVersion1) {
    List<Header> headers =
        Arrays.stream(controlHeaders.split(" "))
            .map(header -> header.split("=", -1))
            .map(
                parts -> new Header("delay-" + parts[0], parts[1].getBytes(StandardCharsets.UTF_8)))
            .toList();
    var record =
        new SourceRecord(
            new RecordOrigin("delay", 0, 0),
            Instant.parse("2026-01-01T00:00:00Z"),
            null,
            null,
            headers);

    assertThat(DeferrableRecords.isDeferrable(record)).isEqualTo(expected);
    assertThat(DeferrableRecords.isDeferrableInVersion1(record)).isEqualTo(inVersion1);
  }

  @Test
  void defersACopyOfAReplacementById() {
    List<Header> headers =
        List.of(
            Header.of("delay-for", "1h"), Header.of("delay-replaces", "any; up-to=1 delay-0-0"));
    var copy =
        new SourceRecord(new RecordOrigin("delay", 0, 1), Instant.EPOCH, null, null, headers);

    assertThat(DeferrableRecords.isDeferrable(copy)).isTrue();
    assertThat(DeferrableRecords.isRequestById(copy)).isTrue();
  }

  @Test
  void defersACopyOfAReplacementByDueTime() {
    List<Header> headers =
        List.of(
            Header.of("delay-for", "1h"),
            Header.of("delay-replaces", "1970-01-02T00:00:00Z; up-to=1 delay-0-0"));
    var copy =
        new SourceRecord(new RecordOrigin("delay", 0, 1), Instant.EPOCH, null, null, headers);

    assertThat(DeferrableRecords.isDeferrable(copy)).isTrue();
    assertThat(DeferrableRecords.isDeferrableInVersion1(copy)).isFalse();
  }

  /** Examples cannot reveal a new spelling, so this pins the tables that define the spellings. */
  @Test
  void dependsOnUnchangedTimeFormats() throws ReflectiveOperationException {
    List<Object> tables =
        List.of(
            constant(DurationFormat.class, "FORMATS"),
            constant(InstantParser.class, "EPOCH_MILLIS"),
            constant(InstantParser.class, "DATE_TIMES"),
            constant(InstantParser.class, "SPACES"),
            constant(TimeZoneParser.class, "ANNOTATION"),
            constant(TimeZoneParser.class, "OFFSET"),
            constant(TimeZoneParser.class, "REGION"),
            new TreeMap<>((Map<?, ?>) constant(TimeZoneParser.class, "ABBREVIATIONS")));

    assertThat(tables.toString().hashCode())
        .as(
            "Replicas that accept different time formats can skip records. Raise the version in"
                + " ReadAheadMetadata before updating this hash.")
        .isEqualTo(1_260_684_663);
  }

  private static Object constant(Class<?> owner, String name) throws ReflectiveOperationException {
    Field field = owner.getDeclaredField(name);
    field.setAccessible(true);
    return field.get(null);
  }
}
