package io.delayline.adapter.aws.sqs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SqsQueueOwnersTest {
  @ParameterizedTest
  @ValueSource(strings = {"1803891600", "1803891600.987654"})
  void readsACreationTimeInWholeSeconds(String seconds) {
    assertThat(SqsQueueOwners.parseTime(seconds)).isEqualTo("2027-03-01T09:00:00Z");
  }
}
