package io.delayline.sim.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.SourcePartition;
import io.delayline.ops.fact.topic.GroupOffsets;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.PartitionRange;
import io.delayline.ops.source.Scan;
import io.delayline.ops.wiring.InstallationPorts;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;

class SimClusterTest {
  private static final SourcePartition FIRST = new SourcePartition(SimEnvironment.DELAY_TOPIC, 0);

  @ScenarioTest
  void showsTheRunAndPassesOnWhatACommandWrites(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    InstallationPorts ports = s.env().cluster().ports();
    Cluster kafka = ports.cluster();
    s.produce(0, 5, 3);
    s.run(20);
    var record = new ProducerRecord<byte[], byte[]>(FIRST.topic(), 0, null, new byte[] {1});
    record.headers().add(HeaderNames.TOPIC, "t0".getBytes(StandardCharsets.UTF_8));
    record.headers().add(HeaderNames.FOR, "3s".getBytes(StandardCharsets.UTF_8));
    kafka.produce(List.of(record));
    s.run(40);

    List<String> origins = new ArrayList<>();
    kafka.forEach(
        Scan.of("t0"),
        each ->
            origins.add(Header.lastText(each.headers(), HeaderNames.DELAYED_ORIGIN).orElseThrow()));
    assertThat(origins)
        .hasSize(2)
        .isEqualTo(
            s.env().ledger().entries().stream().map(each -> each.origin().toString()).toList());
    assertThat(ports.readSettings().warning()).isEmpty();
    assertThat(kafka.members().addresses()).hasSize(2);
    assertThat(GroupOffsets.read(kafka, List.of(FIRST.topic())).unreadFrom(FIRST)).isEqualTo(2);
    run.assertNoViolations(s.run().violations());

    s.env().topics().openTransaction(FIRST);
    s.env().cluster().retainFrom(FIRST.topic(), SimEnvironment.instant(10));
    assertThat(kafka.ranges(List.of(FIRST.topic()))).contains(new PartitionRange(FIRST, 1, 2, 3));
    s.env().cluster().expireOffsets();
    assertThat(kafka.commits()).isEmpty();
    kafka.commit(Map.of(FIRST, 1L));
    assertThat(s.env().topics().committed(FIRST)).isEqualTo(1);
  }
}
