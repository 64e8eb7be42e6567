package io.delayline.feature.requests.intake;

import static io.delayline.relay.intake.RequestProgress.ANY_TIME;
import static io.delayline.relay.intake.RequestProgress.NEVER;
import static io.delayline.relay.intake.RequestProgress.OTHER_TARGETS;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.relay.intake.RequestProgress.Applied;
import io.delayline.relay.intake.SettledRanges;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PendingRequestsTest {
  private static final String SHOP = "orders";
  private static final String BILLING = "invoices";
  private final PendingRequests pending = new PendingRequests();

  @Test
  void aDeferredRequestHoldsBackEverySecondUntilPollingHasAppliedIt() {
    pending.defer(SHOP, 5, ANY_TIME);
    assertThat(progressAt(5)).isEqualTo(new RequestProgress(9_000, ANY_TIME, 0));

    pending.addPolledRequest(SHOP, 5);
    assertThat(progressAt(6).earliestDue()).isEqualTo(ANY_TIME);

    pending.remove(5);
    assertThat(progressAt(6).earliestDue()).isEqualTo(NEVER);
  }

  @Test
  void aPolledRequestCountsOnlyIfTheReadAheadHasNotAppliedIt() {
    pending.defer(SHOP, 5, NEVER);
    pending.addPolledRequest(SHOP, 5);
    pending.addPolledRequest(SHOP, 6);

    assertThat(progressAt(7)).isEqualTo(new RequestProgress(6, NEVER, 0));
  }

  /** Rising times exceed the number of steps that are kept. */
  @ParameterizedTest
  @ValueSource(ints = {0, 5_000})
  void neverOverstatesTheEarliestDeferredTime(int rise) {
    var random = new Random(1);
    List<Long> times =
        LongStream.range(0, 3_000).mapToObj(i -> 60 + rise * i + random.nextInt(6_000)).toList();
    IntStream.range(0, times.size()).forEach(i -> pending.defer(SHOP, i, times.get(i)));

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

  @Test
  void aRecordHoldsBackOnlyItsTarget() {
    pending.defer(BILLING, 5, ANY_TIME);
    pending.defer(SHOP, 6, NEVER);
    pending.addPolledRequest(BILLING, 5);
    pending.addPolledRequest(SHOP, 6);
    pending.add(SHOP, 8_000);
    pending.add("mail", 7, 6_000);

    assertThat(pending.hasDeferredRequestById(SHOP)).isFalse();
    assertThat(pending.progressByTarget(new PartitionOffsets(5, 9_000)))
        .isEqualTo(
            Map.of(
                BILLING,
                new Applied(9_000, ANY_TIME),
                SHOP,
                new Applied(8_000, NEVER),
                "mail",
                new Applied(9_000, 6_000),
                OTHER_TARGETS,
                new Applied(9_000, NEVER)));
  }

  @Test
  void theRecordsOfTooManyTargetsHoldBackAll() {
    IntStream.range(0, 1_000).forEach(i -> pending.defer("topic" + i, i, 6_000));
    pending.add(SHOP, 8_000);

    assertThat(pending.progressByTarget(new PartitionOffsets(0, 9_000)))
        .hasSizeLessThan(200)
        .containsEntry(SHOP, new Applied(8_000, 6_000))
        .containsEntry(OTHER_TARGETS, new Applied(9_000, 6_000));
  }

  @Test
  void aCommitNamesTheSlowestTargetsAndCountsTheRestAmongTheOthers() {
    Map<String, Applied> targets = new HashMap<>(Map.of(OTHER_TARGETS, new Applied(9_000, NEVER)));
    String initials = "ABCDEFGHIJKLMNOPQRSTUVWXYZacdefghijklmnopqrstuvwxyz";
    IntStream.range(0, initials.length())
        .forEach(i -> targets.put(initials.charAt(i) + "-topic", new Applied(100 + i, NEVER)));
    targets.put(BILLING, new Applied(9_000, ANY_TIME));

    Map<String, Applied> named = TargetNames.slowestOf(targets, 0, Instant.EPOCH);

    assertThat(named).containsKeys(BILLING, "A-topic").hasSizeLessThan(50);
    assertThat(named.get(OTHER_TARGETS)).isEqualTo(new Applied(100 + named.size() - 2, NEVER));
  }

  @Test
  void theNextOwnerDoesNotCountABackfillOfManyTargetsAgainstAQuietOne() {
    Map<String, Applied> targets = new HashMap<>(Map.of(OTHER_TARGETS, new Applied(9_000, NEVER)));
    IntStream.range(100, 300).forEach(i -> targets.put("tenant-" + i, new Applied(9_000, 86_400)));

    pending.inherit(
        new RequestProgress(9_000, 86_400, 0, TargetNames.slowestOf(targets, 0, Instant.EPOCH), 0));

    assertThat(pending.hasDeferred(SHOP)).isFalse();
    assertThat(pending.earliestDeferred("tenant-299")).isEqualTo(86_400);
  }

  @Test
  void laggingTargetsThatDoNotFitAreCutToCommonPrefixes() {
    var current = new Applied(9_000, NEVER);
    Map<String, Applied> targets = new HashMap<>(Map.of(OTHER_TARGETS, current, SHOP, current));
    IntStream.range(100, 300).forEach(i -> targets.put("tenant-" + i, new Applied(i, NEVER)));

    assertThat(TargetNames.slowestOf(targets, 8_000, Instant.EPOCH))
        .hasSize(22)
        .containsEntry("tenant-29*", new Applied(290, NEVER))
        .containsEntry(OTHER_TARGETS, current);
  }

  @Test
  void anInheritedPrefixHoldsBackOnlyItsTargets() {
    var targets =
        Map.of(OTHER_TARGETS, new Applied(900, NEVER), "tenant-*", new Applied(900, ANY_TIME));
    pending.inherit(new RequestProgress(900, ANY_TIME, 0, targets, 0));
    pending.add("tenant-1", 950);

    assertThat(pending.hasDeferred(SHOP)).isFalse();
    assertThat(pending.hasDeferredRequestById("tenant-2")).isTrue();
    assertThat(pending.progressByTarget(new PartitionOffsets(0, 1_000)))
        .containsEntry("tenant-1", new Applied(950, ANY_TIME))
        .containsEntry(OTHER_TARGETS, new Applied(1_000, NEVER));
  }

  @Test
  void theNextOwnerLeavesOnlyTheTargetThatIsFarBehindToPolling() {
    Map<String, Applied> targets =
        Map.of(
            BILLING, new Applied(80, NEVER),
            SHOP, new Applied(99_000, NEVER),
            OTHER_TARGETS, new Applied(100_000, NEVER));
    PartitionOffsets resumed =
        new PartitionOffsets(10, 100_000)
            .with(Optional.of(new RequestProgress(80, NEVER, 0, targets, 0)))
            .forNextOwner();

    pending.inherit(resumed.requests().orElseThrow());

    assertThat(resumed.readAhead()).isEqualTo(99_000);
    assertThat(pending.progressByTarget(resumed))
        .isEqualTo(
            Map.of(
                BILLING, new Applied(99_000, ANY_TIME), OTHER_TARGETS, new Applied(99_000, NEVER)));
  }

  private RequestProgress progressAt(long polled) {
    return pending.progress(new PartitionOffsets(polled, 9_000));
  }
}
