package io.delayline.sim.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.model.Bundle;
import io.delayline.model.RowPartitionKey;
import io.delayline.ops.recovery.plan.RecoveryPlan;
import io.delayline.relay.park.ParkedStore.StoredRow;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.recovery.Incident.Damage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the rows in which a recovery stores bursts and large records. */
class RecoveryBurstTest extends IncidentTestBase {
  private static final ScenarioConfig TIER = NEW_TABLE.with("S3_BUCKET", "bucket");
  private static final double DAMAGE = 100;
  private static final int BURST = 3_000;
  private static final int MESSAGE_BYTES = 1_024;
  private static final int QUEUE_BYTES = 256 * 1_024;
  private static final String PUT = "table rows put";

  private final List<String> calls = new ArrayList<>();

  private void prepareBurst(ScenarioConfig setup, Damage damage, double due) {
    prepare(setup, DAMAGE, damage);
    incident.onCall = calls::add;
    s.env().catalog().useRandomValues(MESSAGE_BYTES);
    IntStream.range(0, BURST).forEach(_ -> workload.messageWithoutId(20, due - 20));
  }

  private List<RowPartitionKey> keys() {
    return s.env().table().contents().rowKeys();
  }

  private Stream<Bundle> bundles(RowPartitionKey key) {
    return s.env().table().contents().rows(key).stream().map(row -> ((StoredRow) row).bundle());
  }

  private IntStream bytesPerKey() {
    return keys().stream().mapToInt(key -> bundles(key).mapToInt(Bundle::size).sum());
  }

  private void check(RecoveryPlan plan, double until) {
    s.run(until);
    assertThat(workload.violations(plan, true)).isEmpty();
  }

  /** A deleted table gets a frontier below the burst. At 150, the burst is overdue. */
  @ParameterizedTest
  @CsvSource({
    "QUEUES_PURGED, true, 150, false",
    "QUEUES_PURGED, true, 500, false",
    "QUEUES_PURGED, false, 500, false",
    "TABLE_DELETED, false, 500, false",
    "QUEUES_PURGED, true, 150, true",
    "QUEUES_PURGED, true, 500, true",
    "QUEUES_PURGED, false, 500, true",
    "TABLE_DELETED, false, 500, true"
  })
  void writesLittleOfABurstToAnyKey(Damage damage, boolean running, double due, boolean tier) {
    prepareBurst(tier ? TIER : NEW_TABLE, damage, due);
    incident.recoveredAt = 310;
    if (running) {
      incident.whileRunning(310);
    }

    RecoveryPlan plan = incident.run();

    assertThat(bytesPerKey().max().orElseThrow())
        .isLessThan(BURST * MESSAGE_BYTES / (tier ? 100 : 8));
    assertThat(Collections.frequency(calls, PUT)).isBetween(1, tier ? 1 : 4);
    assertThat(s.env().bucket().puts()).isEqualTo(tier ? 1 : 0);
    check(plan, 520);
  }

  @Test
  void spreadsABurstIfTheBucketRefusesIt() {
    prepareBurst(TIER, Damage.QUEUES_PURGED, 500);
    s.env().bucket().deny(_ -> true);

    RecoveryPlan plan = incident.whileRunning(200).run();

    assertThat(keys()).hasSizeGreaterThan(30);
    check(plan, 520);
  }

  @Test
  void spreadsABurstOnlyOverTheSecondsOfItsTick() {
    prepareBurst(NEW_TABLE.with("SHORT_DELAY_MAX", "850s"), Damage.TABLE_DELETED, 1_000);

    incident.run();

    assertThat(keys())
        .hasSizeGreaterThan(30)
        .allSatisfy(key ->
            assertThat(key.start())
                .isBetween(SimEnvironment.instant(120 + 850), SimEnvironment.instant(179 + 850)));
  }

  @Test
  void leavesDistantBurstsAndOtherMessagesWhereLookupsFindThem() {
    prepareBurst(NEW_TABLE, Damage.TABLE_DELETED, 2_000);
    workload.message(20, 980);

    incident.run();

    assertThat(keys())
        .extracting(RowPartitionKey::start)
        .containsOnly(SimEnvironment.instant(1_000), SimEnvironment.instant(2_000));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void findsTheBurstThatAnEarlierRunHasStored(boolean tier) {
    prepareBurst(tier ? TIER : NEW_TABLE, Damage.QUEUES_PURGED, 500);
    incident.interruptions = 2;
    RecoveryPlan plan = incident.run();
    calls.clear();

    incident.recoverUntilInterrupted(-1);

    assertThat(calls).doesNotContain(PUT);
    check(plan, 520);
    assertThat(s.duplicateCount()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void recoversASecondLossFromTheRowsOfTheFirstRecovery(boolean tier) {
    ScenarioConfig setup = tier ? TIER : NEW_TABLE;
    prepareBurst(setup, Damage.QUEUES_PURGED, 600);
    incident.whileRunning(200).run();
    incident = new Incident(s, setup, 330, EnumSet.of(Damage.QUEUES_PURGED)).whileRunning(400);
    retainFrom(50);

    assertThat(recoverAndCheck(620).messages()).isEqualTo(BURST);
  }

  @ParameterizedTest
  @CsvSource({
    "61440, 300000, false",
    "1048576, 100000, false",
    "1048576, 196000, false",
    "1048576, 196600, false",
    "1048576, 300000, false",
    "1048576, 300000, true"
  })
  void storesOnlyWhatFitsAQueueOf256KiB(String bundleBytes, int valueBytes, boolean tier) {
    prepare(
        (tier ? TIER : NEW_TABLE).with("BUNDLE_BYTES", bundleBytes), DAMAGE, Damage.QUEUES_PURGED);
    s.env().catalog().useRandomValues(valueBytes);
    IntStream.range(0, 6).forEach(_ -> workload.message(20, 380));

    RecoveryPlan plan = incident.whileRunning(200).run();

    var packer = new BundlePacker(new BundleCodec(), QUEUE_BYTES);
    List<Bundle> rows = keys().stream().flatMap(this::bundles).toList();
    assertThat(rows.stream().map(row -> BundleBase64.size(row.size())))
        .allMatch(size -> size <= QUEUE_BYTES);
    assertThat(rows.stream().flatMap(row -> s.env().catalog().messages(row).stream()))
        .hasSize(6)
        .allMatch(message -> packer.bundleIfOversized(message, QUEUE_BYTES).isEmpty());
    check(plan, 420);
  }
}
