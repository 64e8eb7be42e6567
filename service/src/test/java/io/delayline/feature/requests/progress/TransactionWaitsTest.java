package io.delayline.feature.requests.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.model.TopicPatterns;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransactionWaitsTest {
  @ParameterizedTest
  @CsvSource({"1000, true", "998, true", "900, false"})
  void includesWhatAnotherReplicaMayHaveHeld(long dueSecond, boolean isIncluded) {
    var waits = new TransactionWaits();

    waits.update(List.of(TopicPatterns.ALL), 1_000, 0);

    assertThat(waits.includes(SampleMessages.message(0, Instant.ofEpochSecond(dueSecond), 1)))
        .isEqualTo(isIncluded);
  }
}
