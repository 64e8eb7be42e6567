package io.delayline.relay.park;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.model.SendOutcome;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Parking rows close to DynamoDB's item size limit. */
class LargeRowsTest {
  private final ParkFixture fixture = new ParkFixture();

  /** The fake table asserts count and bytes of each call. */
  @Test
  void writesLargeRowsWithinBatchLimits() {
    List<ParkedRow> rows =
        IntStream.range(0, 25)
            .mapToObj(i ->
                fixture.row(
                    SampleMessages.message(
                        i, SampleMessages.NOON.plus(Duration.ofHours(1)), 390_000)))
            .toList();
    for (ParkedRow row : rows) {
      assertThat(fixture.parker.park(List.of(row))).containsExactly(SendOutcome.ACKNOWLEDGED);
      fixture.clock.advance(Duration.ofSeconds(2));
    }
    assertThat(fixture.table.contents().rowCount()).isEqualTo(25);
    assertThat(fixture.parker.park(rows)).containsOnly(SendOutcome.ACKNOWLEDGED);
  }
}
