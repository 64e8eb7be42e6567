package io.delayline.relay.intake;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A consumer that records its assignments and polled records for the contract tests. */
final class RecordingGroupMember implements MessageSource.RebalanceListener, AutoCloseable {
  static final Duration WAIT = Duration.ofMillis(100);

  final MessageSource source;
  final Set<SourcePartition> owned = new HashSet<>();
  final Set<SourcePartition> everAssigned = new HashSet<>();
  final List<SourceRecord> read = new ArrayList<>();

  RecordingGroupMember(MessageSource source) {
    this.source = source;
    source.join(this);
  }

  List<SourceRecord> poll(Set<SourcePartition> paused) {
    List<SourceRecord> records = source.poll(paused, WAIT);
    assertThat(records)
        .as("records come from owned partitions only")
        .allMatch(record -> owned.contains(partition(record)));
    read.addAll(records);
    return records;
  }

  /** Polls once and returns the acknowledged commits. */
  Map<SourcePartition, PartitionOffsets> acknowledged() {
    poll(Set.of());
    return source.acknowledged();
  }

  static SourcePartition partition(SourceRecord record) {
    return new SourcePartition(record.origin().topic(), record.origin().partition());
  }

  @Override
  public void assigned(Collection<SourcePartition> partitions) {
    assertThat(partitions).as("only new partitions are assigned").noneMatch(owned::contains);
    owned.addAll(partitions);
    everAssigned.addAll(partitions);
  }

  @Override
  public void revoked(Collection<SourcePartition> partitions) {
    assertThat(partitions).as("only owned partitions are revoked").allMatch(owned::contains);
    owned.removeAll(partitions);
  }

  @Override
  public void lost(Collection<SourcePartition> partitions) {
    owned.removeAll(partitions);
  }

  @Override
  public void close() {
    source.close();
  }
}
