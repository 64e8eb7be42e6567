package io.delayline.ops.action.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.tier.FakeObjectStore;
import io.delayline.model.ApplicationId;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.source.InMemoryCluster;
import io.delayline.ops.source.table.InMemoryTable;
import io.delayline.ops.wiring.ChangeWiring;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.TestInstallation;
import io.delayline.order.DelayTopicLog;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No replica runs, so each request times out at once, and only the waits take time. */
class RequestSpacingTest {
  private static final Instant START = OpsFixtures.NOON;
  private static final Instant DUE = START.plus(Duration.ofDays(1));
  private static final Map<String, String> SETTINGS =
      Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on");

  private final ManualClock clock = new ManualClock(START);
  private final InMemoryCluster cluster =
      new InMemoryCluster(clock).withTopics("delay", "delay.dlt", "orders");
  private final TestTable table = new TestTable();
  private final InstallationPorts ports =
      TestInstallation.of(
          SETTINGS,
          cluster,
          InMemoryTable.of(table, new FakeObjectStore()),
          TestInstallation.IDLE_REPLICAS,
          new FakeHost(clock));

  /** Of four partitions, Java's producer puts the key "a" into partition 0. */
  @ParameterizedTest
  @CsvSource({"a, 0, 4, false", ", 0, 1, false", ", 0, 4, true", "a, 1, 4, true"})
  void aCancelWaitsUnlessTheKeySelectsThePartition(
      @Nullable String key, int partition, int partitions, boolean waits) {
    cluster.addPartition(new SourcePartition("delay", partitions - 1));
    index(key, partition);

    assertSeparated(service().cancel("orders", "id", null), waits);
  }

  @ParameterizedTest
  @CsvSource({"a, false", ", true"})
  void aMoveWaitsUnlessTheMessageHasAKey(@Nullable String key, boolean waits) {
    cluster.addPartition(new SourcePartition("delay", 3));
    index(key, 0);

    assertSeparated(service().reschedule("orders", "id", null, DUE.plusSeconds(60)), waits);
  }

  @Test
  void aCancelWaitsIfRetentionHasDeletedTheKey() {
    cluster.addPartition(new SourcePartition("delay", 3));
    index("a", 0);
    cluster.deleteBefore(new SourcePartition("delay", 0), 1);

    assertSeparated(service().cancel("orders", "id", null), true);
  }

  @Test
  void aCancelWaitsIfAnEarlierMessageIsInAnotherPartition() {
    index("a", 3);
    clock.advance(Duration.ofMillis(1));
    index("a", 0);

    assertSeparated(service().cancel("orders", "id", null), true);
  }

  @Test
  void aListWaitsButItsDryRunDoesNot() {
    index("a", 0);

    assertThat(cancelList(true).outcome()).isEqualTo(ChangeOutcome.CANCELLED);
    assertThat(clock.instant()).isEqualTo(START);
    assertThat(cluster.records("delay")).hasSize(1);

    assertSeparated(cancelList(false), true);
  }

  private CancelAndRescheduleService service() {
    return ChangeWiring.service(ports, Duration.ZERO, _ -> {});
  }

  private ChangeResult cancelList(boolean dryRun) {
    return ChangeWiring.listCanceller(ports, "orders", Duration.ZERO, _ -> {})
        .cancel(new ByteArrayInputStream("id\n".getBytes(StandardCharsets.UTF_8)), dryRun)
        .results()
        .getFirst()
        .result();
  }

  private void index(@Nullable String key, int partition) {
    SourceRecord record =
        cluster.append(
            new SourcePartition("delay", partition),
            new SourceRecord(
                new RecordOrigin("delay", partition, 0),
                clock.instant().minusSeconds(60),
                key == null ? null : key.getBytes(StandardCharsets.UTF_8),
                new byte[1],
                OpsFixtures.headers(
                    "delay-topic", "orders", "delay-id", "id", "delay-until", DUE.toString())));
    table.markers().putTopicLog(new DelayTopicLog("delay", "cluster/topic", Instant.EPOCH));
    table
        .idIndex()
        .put(
            new IndexEntry(
                new IndexKey("orders", new ApplicationId("id")),
                IndexEntry.EntryKind.MESSAGE,
                RecordPosition.of(record),
                Optional.of(new MessageId("id", DUE))),
            DUE);
  }

  private void assertSeparated(ChangeResult result, boolean waits) {
    Instant written =
        cluster.read(Objects.requireNonNull(result.request())).orElseThrow().timestamp();
    assertThat(
            List.of(Duration.between(START, written), Duration.between(written, clock.instant())))
        .allMatch(gap -> gap.compareTo(WriteOrder.UNKNOWN_WITHIN) > 0 == waits);
  }
}
