package io.delayline.feature.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.model.DelayIdBloomFilter;
import io.delayline.model.ObjectRange;
import io.delayline.model.SliceReference;
import io.delayline.runtime.QueuedExecutor;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SliceWorkQueueTest {
  @ParameterizedTest
  @CsvSource({"2000000, 4", "8000000, 2", "15000000, 1"})
  @SuppressWarnings("NullAway") // no task runs, so the resolver and the leases are not used
  void reservesMemoryForEncodingALargeRecordAgain(int footprint, int started) {
    var threads = new QueuedExecutor();
    var queue = new SliceWorkQueue(null, 50_000_000, threads);
    Instant due = SampleMessages.NOON;
    var range = new ObjectRange("bucket", "key", 0, 500);
    var slice = new SliceReference(range, "", due, due, 1, footprint, DelayIdBloomFilter.MATCH_ALL);
    for (int i = 0; i < 5; i++) {
      queue.submit(List.of(slice), null);
    }

    assertThat(threads.waiting()).isEqualTo(started);
  }
}
