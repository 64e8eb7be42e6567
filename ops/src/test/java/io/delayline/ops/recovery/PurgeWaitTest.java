package io.delayline.ops.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.ops.recovery.context.RecoveryOptions;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PurgeWaitTest {
  @ParameterizedTest
  @CsvSource({
    ", 159, true",
    ", 160, false",
    "https://sqs.example, 159, true",
    "http://127.0.0.1, 100, false"
  })
  void waitsOnAwsUntilAMinuteAfterTheLatestTimeOfTheLoss(
      @Nullable String endpoint, long now, boolean waits) {
    var options =
        new RecoveryOptions(Instant.EPOCH, Instant.ofEpochSecond(100), Optional.empty(), 0);

    assertThat(PurgeWait.end(options, Optional.ofNullable(endpoint), Instant.ofEpochSecond(now)))
        .isEqualTo(Optional.of(Instant.ofEpochSecond(160)).filter(_ -> waits));
  }
}
