package io.delayline.feature.requests.intake;

import static io.delayline.relay.intake.RequestProgress.ANY_TIME;
import static io.delayline.relay.intake.RequestProgress.NEVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.relay.intake.SettledRanges;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PendingRequestsTest {
  private final PendingRequests pending = new PendingRequests();

  @Test
  void aDeferredRequestHoldsBackEverySecondUntilPollingHasAppliedIt() {
    pending.defer(5, ANY_TIME);
    assertThat(progressAt(5)).isEqualTo(new RequestProgress(9_000, ANY_TIME, 0));

    pending.addPolledRequest(5);
    assertThat(progressAt(6).earliestDue()).isEqualTo(ANY_TIME);

    pending.remove(5);
    assertThat(progressAt(6).earliestDue()).isEqualTo(NEVER);
  }

  @Test
  void aPolledRequestCountsOnlyIfTheReadAheadHasNotAppliedIt() {
    pending.defer(5, NEVER);
    pending.addPolledRequest(5);
    pending.addPolledRequest(6);

    assertThat(progressAt(7)).isEqualTo(new RequestProgress(6, NEVER, 0));
  }

  /** Rising times exceed the number of steps that are kept. */
  @ParameterizedTest
  @ValueSource(ints = {0, 5_000})
  void neverOverstatesTheEarliestDeferredTime(int rise) {
    var random = new Random(1);
    List<Long> times =
        LongStream.range(0, 3_000).mapToObj(i -> 60 + rise * i + random.nextInt(6_000)).toList();
    IntStream.range(0, times.size()).forEach(i -> pending.defer(i, times.get(i)));

    for (int i = 0; i < times.size(); i++) {
      long earliest = Collections.min(times.subList(i, times.size()));
      assertThat(progressAt(i).earliestDue()).isBetween(i < 900 ? earliest - 59 : 1, earliest);
    }
    assertThat(progressAt(times.size()).earliestDue()).isEqualTo(NEVER);
  }

  @Test
  void theNextOwnerReadsAheadFromTheFirstUnappliedRequest() {
    var progress = Optional.of(new RequestProgress(80, 6_000, 0));

    assertThat(new PartitionOffsets(10, 100).with(progress).forNextOwner())
        .isEqualTo(
            new PartitionOffsets(
                10, 80, new SettledRanges(List.of(), List.of(80L, 100L)), progress));
  }

  @Test
  void theNextOwnerLeavesDistantOrUnknownRequestsToPolling() {
    var commit = new PartitionOffsets(10, 100_000);
    var resumed = commit.with(Optional.of(new RequestProgress(100_000, ANY_TIME, 0)));

    assertThat(commit.forNextOwner()).isEqualTo(resumed);
    assertThat(commit.with(Optional.of(new RequestProgress(80, 6_000, 0))).forNextOwner())
        .isEqualTo(resumed);
  }

  private RequestProgress progressAt(long polled) {
    return pending.progress(new PartitionOffsets(polled, 9_000));
  }
}
