package io.delayline.ops.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeArgumentsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.80173E+12                    | lost digits
          2E+12                          | lost digits
          2027-07-01 09:00 CET           | Europe/Berlin does not use CET
          2027-01-15 09:00cest           | Europe/Berlin does not use CEST
          Sat Oct 2 09:00:00 EST 2027    | America/New_York does not use EST
          2027-01-15 09:00 PDT           | America/Los_Angeles does not use PDT
          2027-01-15 09:00 AEST          | Australia/Sydney does not use AEST
          """)
  void refusesATimeThatMayStandForAnother(String text, String cause) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TimeArguments.absolute(text))
        .withMessageContaining(cause);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TimeArguments.future(text, Instant.EPOCH))
        .withMessageContaining(cause);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.8144252E12                   | 2027-07-01T07:00:00Z
          1.8144252e+12                  | 2027-07-01T07:00:00Z
          1.814425200000E+12             | 2027-07-01T07:00:00Z
          2027-07-01 09:00 CEST          | 2027-07-01T07:00:00Z
          2027-01-15 09:00 CET           | 2027-01-15T08:00:00Z
          2027-07-01 09:00 +0100 CET     | 2027-07-01T08:00:00Z
          2027-07-01 09:00 GMT           | 2027-07-01T09:00:00Z
          2027-07-01 09:00 Europe/Berlin | 2027-07-01T07:00:00Z
          """)
  void acceptsAnExactTime(String text, Instant time) {
    assertThat(TimeArguments.absolute(text)).isEqualTo(time);
  }

  @ParameterizedTest
  @CsvSource({"10", "1.5", "20270301", "1814425200"})
  void refusesANumberWithoutAUnit(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TimeArguments.future(text, Instant.EPOCH))
        .withMessageContaining("has no unit");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TimeArguments.past(text, Instant.EPOCH))
        .withMessageContaining("has no unit");
  }

  @ParameterizedTest
  @CsvSource({
    "0, 1970-01-01T00:00:00Z",
    "1999-01-01T00:00:00Z, 1999-01-01T00:00:00Z",
    "1814425200000, 2027-07-01T07:00:00Z"
  })
  void acceptsZeroAnEarlyDateAndEpochMilliseconds(String text, Instant time) {
    assertThat(TimeArguments.past(text, Instant.EPOCH)).isEqualTo(time);
  }

  @Test
  void aDirectionInWordsMeansTheSameInEveryArgument() {
    Instant now = Instant.parse("2026-01-01T12:00:00Z");

    assertThat(TimeArguments.future("2h ago", now))
        .isEqualTo(TimeArguments.past("2h ago", now))
        .isEqualTo("2026-01-01T10:00:00Z");
    assertThat(TimeArguments.past("in 2h", now))
        .isEqualTo(TimeArguments.future("in 2h", now))
        .isEqualTo("2026-01-01T14:00:00Z");
    assertThatThrownBy(() -> TimeArguments.past("in 2h ago", now))
        .hasMessageContaining("is not a time");
  }
}
