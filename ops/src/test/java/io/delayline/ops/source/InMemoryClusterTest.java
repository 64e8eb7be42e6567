package io.delayline.ops.source;

import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

class InMemoryClusterTest extends ClusterContract {
  private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());

  InMemoryClusterTest() {
    cluster.setMembers(new ConsumerGroupMembers(List.of(), true));
  }

  @Override
  protected Cluster cluster() {
    return cluster;
  }

  @Override
  protected void append(SourcePartition partition, Instant timestamp) {
    cluster.append(partition, record(timestamp));
  }

  @Override
  protected void appendUncommitted(SourcePartition partition, Instant timestamp) {
    long offset = cluster.append(partition, record(timestamp)).origin().offset();
    cluster.openTransactionAt(partition, offset);
  }

  @Override
  protected void deleteBefore(SourcePartition partition, long offset) {
    cluster.deleteBefore(partition, offset);
  }

  private static SourceRecord record(Instant timestamp) {
    return new SourceRecord(new RecordOrigin("any", 0, 0), timestamp, null, null, List.of());
  }
}
