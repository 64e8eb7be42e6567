package io.delayline.ops.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.TopicSpec;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the commands rely on in a {@link Cluster}. The fake and a real broker both pass it. */
public abstract class ClusterContract {
  private final Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS).minusSeconds(600);
  private final String topic = "contract-" + UUID.randomUUID();
  private final SourcePartition first = new SourcePartition(topic, 0);
  private final SourcePartition second = new SourcePartition(topic, 1);

  /** Returns the same cluster at each call. Its group has no members. */
  protected abstract Cluster cluster();

  protected abstract void append(SourcePartition partition, Instant timestamp);

  /** Appends one record in a transaction that stays open. */
  protected abstract void appendUncommitted(SourcePartition partition, Instant timestamp);

  protected abstract void deleteBefore(SourcePartition partition, long offset);

  /** The first partition has four records, a second apart. The other has one from the start. */
  @BeforeEach
  void fill() {
    assertThat(cluster().create(new TopicSpec(topic, 2), Map.of("retention.ms", "86400000")))
        .isTrue();
    IntStream.range(0, 4).forEach(i -> append(first, start.plusSeconds(i)));
    append(second, start);
  }

  @Test
  void describesATopicAndLeavesAnExistingOneUnchanged() {
    assertThat(cluster().create(new TopicSpec(topic, 5), Map.of("retention.ms", "1"))).isFalse();

    assertThat(cluster().topicNames()).contains(topic);
    assertThat(cluster().partitionCount(topic)).hasValue(2);
    assertThat(cluster().configs(topic))
        .containsEntry("retention.ms", "86400000")
        .containsEntry("cleanup.policy", "delete");
  }

  @Test
  void namesAMissingTopic() {
    String missing = topic + "-missing";

    assertThat(cluster().partitionCount(missing)).isEmpty();
    assertThatThrownBy(() -> cluster().ranges(List.of(missing)))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining(missing);
    assertThatThrownBy(() -> cluster().scan(Scan.of(missing), _ -> true))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining(missing);
  }

  @Test
  void scansFromATimeOrFromOffsets() {
    Scan all = Scan.of(topic);
    Scan recent = all.since(start.plusSeconds(2));

    try (TopicReader reader = cluster().reader()) {
      assertThat(visited(reader, all, true)).containsExactly("0-0", "0-1", "0-2", "0-3", "1-0");
      assertThat(visited(reader, recent, true)).containsExactly("0-2", "0-3");
      assertThat(visited(reader, recent.from(Map.of(first, 1L)), true))
          .containsExactly("0-1", "0-2", "0-3");
      assertThat(visited(reader, all.from(Map.of(first, 4L)), true)).containsExactly("1-0");
      assertThat(visited(reader, all.since(Instant.MIN), true)).hasSize(5);
    }
  }

  @Test
  void saysThatALimitOrTheVisitorHasEndedAScan() {
    try (TopicReader reader = cluster().reader()) {
      assertThat(visited(reader, Scan.of(topic).newest(1), false)).containsExactly("0-3", "1-0");
      assertThat(visited(reader, Scan.of(topic).newest(4), true)).hasSize(5);
      assertThat(reader.scan(Scan.of(topic), _ -> false)).isFalse();
    }
  }

  @Test
  void scansOnlyThePartitionsThatHaveAnEnd() {
    Scan scan = Scan.of(topic).from(Map.of(first, 2L)).until(Map.of(first, 3L));

    try (TopicReader reader = cluster().reader()) {
      assertThat(visited(reader, scan, true)).containsExactly("0-2");
    }
  }

  @Test
  void readsOneRecordOnlyIfItExists() {
    deleteBefore(first, 1);

    try (TopicReader reader = cluster().reader()) {
      assertThat(reader.read(new RecordOrigin(topic, 0, 2)).map(RecordPosition::of))
          .contains(position(first, 2));
      assertThat(reader.read(new RecordOrigin(topic, 0, 0))).isEmpty();
      assertThat(reader.read(new RecordOrigin(topic, 0, 4))).isEmpty();
      assertThat(reader.read(new RecordOrigin(topic, 2, 0))).isEmpty();
      append(first, start.plusSeconds(4));
      assertThat(reader.read(new RecordOrigin(topic, 0, 4))).isPresent();
      deleteBefore(first, 3);
      assertThat(reader.read(new RecordOrigin(topic, 0, 1))).isEmpty();
    }
  }

  @Test
  void seeksATimeAmongTheRecordsThatRemain() {
    deleteBefore(first, 2);
    List<SourcePartition> both = List.of(first, second);

    assertThat(cluster().firstSince(both, start))
        .isEqualTo(Map.of(first, position(first, 2), second, position(second, 0)));
    assertThat(cluster().firstSince(both, start.plusMillis(2_001)))
        .isEqualTo(Map.of(first, position(first, 3)));
    assertThat(cluster().ranges(List.of(topic)))
        .containsExactly(new PartitionRange(first, 2, 4, 4), new PartitionRange(second, 0, 1, 1));
    try (TopicReader reader = cluster().reader()) {
      assertThat(visited(reader, Scan.of(topic).from(Map.of(first, 0L)), true))
          .containsExactly("0-2", "0-3", "1-0");
    }
  }

  @Test
  void anOpenTransactionHidesTheRecordsAfterIt() {
    appendUncommitted(second, start.plusSeconds(1));
    append(second, start.plusSeconds(2));
    Scan scan = Scan.of(topic).from(Map.of(first, 4L));

    assertThat(cluster().ranges(List.of(topic))).contains(new PartitionRange(second, 0, 1, 3));
    assertThat(cluster().read(new RecordOrigin(topic, 1, 2))).isEmpty();
    try (TopicReader committed = cluster().reader();
        TopicReader uncommitted = cluster().uncommittedReader()) {
      assertThat(visited(committed, scan, true)).containsExactly("1-0");
      assertThat(visited(uncommitted, scan, true)).containsExactly("1-0", "1-1", "1-2");
    }
  }

  @Test
  void keepsTheOffsetsOfAGroupWithoutMembers() {
    cluster().commit(Map.of(first, 3L));

    assertThat(cluster().commits())
        .containsEntry(first, GroupCommit.at(3))
        .doesNotContainKey(second);
    assertThat(cluster().members().addresses()).isEmpty();
  }

  @Test
  void saysWhereItHasWrittenARecord() {
    var record = new ProducerRecord<>(topic, 1, new byte[] {1}, new byte[] {2});
    record.headers().add("name", new byte[] {3});

    RecordPosition written = cluster().produce(List.of(record)).getFirst();

    SourceRecord stored = cluster().read(new RecordOrigin(topic, 1, 1)).orElseThrow();
    assertThat(RecordPosition.of(stored)).isEqualTo(written);
    assertThat(stored.key()).containsExactly(1);
    assertThat(stored.value()).containsExactly(2);
    assertThat(stored.headers()).extracting(Header::name).containsExactly("name");
  }

  private RecordPosition position(SourcePartition partition, int offset) {
    return new RecordPosition(
        start.plusSeconds(offset), new RecordOrigin(topic, partition.partition(), offset));
  }

  /** Returns the partitions and offsets, sorted. */
  private static List<String> visited(TopicReader reader, Scan scan, boolean isComplete) {
    List<String> visited = new ArrayList<>();
    assertThat(
            reader.scan(
                scan,
                each -> visited.add(each.origin().partition() + "-" + each.origin().offset())))
        .isEqualTo(isComplete);
    return visited.stream().sorted().toList();
  }
}
