package io.delayline.ops.action.send;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.tier.FakeObjectStore;
import io.delayline.model.ApplicationId;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.source.InMemoryCluster;
import io.delayline.ops.source.table.InMemoryTable;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.SendWiring;
import io.delayline.ops.wiring.TestInstallation;
import io.delayline.order.RecordPosition;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class SendOperationTest {
  private static final Instant NOW = OpsFixtures.NOON;
  private static final Instant DUE = NOW.plus(Duration.ofDays(1));
  private static final Map<String, String> SETTINGS =
      Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on");

  private final InMemoryCluster cluster =
      new InMemoryCluster(() -> NOW).withTopics("delay", "orders");
  private final TestTable table = new TestTable();

  @BeforeEach
  void startReplicas() {
    table.journal().put(new JournalEntry.Settings(Instant.EPOCH, SETTINGS, true));
    index("waiting", DUE);
    index("delivered", NOW.minusSeconds(60));
    index("soon", NOW.plusSeconds(8));
  }

  @Test
  void aDryRunWithIfAbsentSelectsTheUnknownIds() {
    SendFindings found = dryRun(SendCondition.IF_ABSENT);

    assertThat(found.ids()).isEqualTo(new KnownIds.IdCounts(3, 1, 0, 3, 0));
    assertThat(found.succeeded()).isTrue();
    assertThat(cluster.records("delay")).isEmpty();
  }

  @Test
  void aDryRunWithIfPendingSelectsWhatCanBeReplacedAtTheInstallationsTime() {
    SendFindings found = dryRun(SendCondition.IF_PENDING);

    assertThat(found.ids()).isEqualTo(new KnownIds.IdCounts(3, 1, 0, 3, 1));
    assertThat(found.dryRun()).isEqualTo(new DryRunResult(1, 0, 0, List.of()));
  }

  @Test
  @Timeout(30)
  void aConditionIsRefusedWhileTheLagStandsStill() {
    cluster.extendTo(new SourcePartition("delay", 0), 7);

    assertThatThrownBy(() -> dryRun(SendCondition.IF_ABSENT))
        .hasMessageContaining("the replicas have not read 7 records");
  }

  private void index(String id, Instant due) {
    var position = new RecordPosition(NOW.minusSeconds(600), new RecordOrigin("delay", 0, 0));
    var key = new IndexKey("orders", new ApplicationId(id));
    table
        .idIndex()
        .put(
            new IndexEntry(
                key, IndexEntry.EntryKind.MESSAGE, position, Optional.of(new MessageId(id, due))),
            DUE);
  }

  private SendFindings dryRun(SendCondition condition) {
    String lines =
        Stream.of("waiting", "delivered", "soon", "new")
            .map(id -> "{\"id\":\"%s\",\"value\":1,\"until\":\"%s\"}\n".formatted(id, DUE))
            .collect(Collectors.joining());
    var input =
        new SendInput.Lines(
            new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8)),
            new OutgoingRecord("orders", null, null, null, new byte[1], null, List.of()),
            true,
            1,
            Optional.of(condition));
    InstallationPorts ports =
        TestInstallation.of(
            SETTINGS,
            cluster,
            InMemoryTable.of(table, new FakeObjectStore()),
            TestInstallation.IDLE_REPLICAS,
            () -> NOW);
    return SendWiring.operation(ports, input, Optional.empty(), _ -> {}, _ -> {}).dryRun(0);
  }
}
