package io.delayline.ops.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewDueTimeTest {
  private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
  private static final Instant PRESENT = Instant.parse("2026-06-01T17:00:00Z");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2h                   | 2 h from now, 3 h earlier than before
          1h59m58s             | 2 h from now, 3 h earlier than before
          0s                   | now, 5 h earlier than before
          90s                  | 1 min 30 s from now, 4 h 59 min earlier than before
          5h                   | 5 h from now, the same as before
          2d                   | 2 d from now, 1 d 19 h later than before
          2025-06-01T12:00:00Z | 365 d ago, 365 d 5 h earlier than before
          """)
  void describesTheChange(String text, String description) {
    assertThat(NewDueTime.parse(text, PRESENT, NOW).describe(PRESENT)).isEqualTo(description);
  }

  @Test
  void aTimeOverAMinutePastNeedsConsent() {
    Instant limit = NOW.minusSeconds(60);
    assertThat(new NewDueTime(limit, NOW).confirmed(false, "agree")).isEqualTo(limit);

    var past = new NewDueTime(limit.minusMillis(1), NOW);
    assertThat(past.confirmed(true, "agree")).isEqualTo(past.time());
    assertThatIllegalArgumentException()
        .isThrownBy(() -> past.confirmed(false, "agree"))
        .withMessageContainingAll("was 1 min ago", "or agree.");
  }

  @ParameterizedTest
  @CsvSource({"+2h, later, 2026-06-01T19:00:00Z", "-2h, earlier, 2026-06-01T15:00:00Z"})
  void aSignedDurationNamesBothMeanings(String text, String direction, String exact) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> NewDueTime.parse(text, PRESENT, NOW))
        .withMessageContainingAll("For 2h from now, write 2h.", direction + ", write " + exact);
  }
}
