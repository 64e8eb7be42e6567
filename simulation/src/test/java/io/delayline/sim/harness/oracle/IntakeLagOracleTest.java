package io.delayline.sim.harness.oracle;

import static io.delayline.sim.harness.SimEnvironment.DELAY_TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.SourcePartition;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that lagging intake excuses only the targets, partitions and times that it reaches. */
class IntakeLagOracleTest {

  private static final SourcePartition BILLING = new SourcePartition("billing", 0);

  private static final ScenarioConfig WITHOUT_LISTS =
      ScenarioConfig.DEFAULT.partitions(2).with("CANCEL", "on").with("TOPIC", "delay,billing");

  private static final ScenarioConfig WITH_LISTS =
      WITHOUT_LISTS.with("TOPIC_TARGETS", "delay=orders,invoices; billing=inv*");

  private SimEnvironment env = new Scenario(0, WITH_LISTS).env();

  @ParameterizedTest
  @CsvSource({
    "invoices, 150, true, 80",
    "invoices, 150, false, 2",
    "orders, 150, true, 2",
    "invoices, 120, true, 2",
    "invoices, 240, true, 2"
  })
  void aTransactionMakesOnlyItsTopicsTargetsWait(
      String target, double due, boolean hasId, double allowed) {
    env.stalls().transaction(List.of(BILLING), 100, 200);
    TrackedRecord record = env.produce(shared(0), 90, due - 90, target);
    record.hasId = hasId;

    assertThat(allowedLateness(record)).isEqualTo(allowed);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 200, 160, 205, true",
    "1, 200, 160, 205, false",
    "0, 110, 105, 115, false",
    "0, 200, 90, 205, false",
    "0, 200, 110, 120, false",
    "0, 200, 160, 240, false",
    "0, 200, 250, 205, false"
  })
  void aRefusedMarkerTakesEffectOnlyWhileAStuckPartitionHoldsItsMessage(
      int partition, double stallEnd, double due, double now, boolean holds) {
    env.stalls().offline(List.of(shared(0)), 100, stallEnd);

    assertThat(new StuckPartitions(env).mayHold(shared(partition), due, now)).isEqualTo(holds);
  }

  @Test
  void withoutListsEveryTargetWaits() {
    env = new Scenario(0, WITHOUT_LISTS).env();
    env.stalls().transaction(List.of(BILLING), 100, 200);

    assertThat(allowedLateness(env.produce(shared(0), 90, 60, "orders"))).isEqualTo(80);
  }

  @ParameterizedTest
  @CsvSource({"0, 105, 120", "0, 95, 2", "1, 105, 2"})
  void aTransactionDelaysARecordWithoutIdOnlyIfItHidesIt(
      int partition, double written, double allowed) {
    env.stalls().transaction(List.of(shared(0)), 100, 200);
    TrackedRecord record = env.produce(shared(partition), written, 110 - written, "orders");
    record.hasId = false;

    assertThat(allowedLateness(record)).isEqualTo(allowed);
  }

  @ParameterizedTest
  @CsvSource({"invoices, 150, 80", "orders, 150, 5", "orders, 210, 2"})
  void aBacklogMakesOnlyItsTargetWait(String target, double due, double allowed) {
    env.backlogs().add("invoices", 100, 200);

    assertThat(allowedLateness(env.produce(shared(0), due - 20, 20, target))).isEqualTo(allowed);
  }

  @Test
  void aLongDelayOfAnotherTargetMayNotWaitForTheBacklog() {
    env.backlogs().add("invoices", 1_100, 1_200);
    TrackedRecord record = env.produce(shared(0), 1_150 - 901, 901, "orders");
    record.written = SimEnvironment.instant(1_110);

    assertThat(allowedLateness(record)).isEqualTo(Guarantees.BESIDE_A_BULK);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 110, 150, 1070, true",
    "0, 110, 150, 1050, false", // delivered too soon
    "1, 110, 150, 1070, false", // in another partition
    "0, 90, 150, 1070, false", // written before the transaction
    "0, 1090, 1200, 1200, false" // due long after it
  })
  void aTransactionExcusesAFailedRequestOnlyAfter16Minutes(
      int partition, double written, double due, double deliveredAt, boolean excused) {
    env = new Scenario(0, WITHOUT_LISTS).env();
    env.stalls().transaction(List.of(shared(0)), 100, 1_100);
    TrackedRecord request = env.produce(shared(partition), written, 0, "orders");

    assertThat(new StuckPartitions(env).excuses(request, due, deliveredAt)).isEqualTo(excused);
  }

  @Test
  void aTransactionInATopicWithAListExcusesNoFailedRequest() {
    env.stalls().transaction(List.of(BILLING), 100, 1_100);
    TrackedRecord request = env.produce(BILLING, 110, 0, "invoices");

    assertThat(new StuckPartitions(env).excuses(request, 150, 1_070)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, true"})
  void aDeniedTopicExcusesAFailedRequestOnlyWithoutLists(boolean hasLists, boolean excused) {
    env = new Scenario(0, hasLists ? WITH_LISTS : WITHOUT_LISTS).env();
    env.stalls().offline(List.of(BILLING, new SourcePartition("billing", 1)), 100, 200);
    TrackedRecord request = env.produce(BILLING, 110, 0, "invoices");

    assertThat(new StuckPartitions(env).excuses(request, 160, 160)).isEqualTo(excused);
  }

  @ParameterizedTest
  @CsvSource({"2, true", "3, false"})
  void lostPollsExcuseAFailedRequestOnlyWhileHalfOfThePartitionsAreIdle(int busy, boolean excused) {
    env.stalls().noteLostPolls(100, 200);
    List<TrackedRecord> records =
        IntStream.range(0, busy)
            .mapToObj(i -> env.produce(i < 2 ? shared(i) : BILLING, 105, 0, "invoices"))
            .toList();

    assertThat(new StuckPartitions(env).excuses(records.getFirst(), 160, 160)).isEqualTo(excused);
  }

  private double allowedLateness(TrackedRecord record) {
    return new DeliveryDeadlines(env, WITHOUT_LISTS, List.of(), _ -> 0)
        .allowedLateness(record, false);
  }

  private static SourcePartition shared(int number) {
    return new SourcePartition(DELAY_TOPIC, number);
  }
}
