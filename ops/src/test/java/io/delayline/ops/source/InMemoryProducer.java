package io.delayline.ops.source;

import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Appends each record at once, with the cluster's time. It cannot abort a transaction. */
final class InMemoryProducer extends MockProducer<byte[], byte[]> {
  private final InMemoryCluster cluster;
  private final InstantSource wall;

  InMemoryProducer(InMemoryCluster cluster, InstantSource wall) {
    this.cluster = cluster;
    this.wall = wall;
  }

  @Override
  public synchronized Future<RecordMetadata> send(
      ProducerRecord<byte[], byte[]> record, @Nullable Callback callback) {
    int partitions = cluster.ranges(List.of(record.topic())).size();
    int byKey = record.key() == null ? 0 : Utils.toPositive(Utils.murmur2(record.key()));
    int partition = Objects.requireNonNullElse(record.partition(), byKey % partitions);
    List<Header> headers =
        Stream.of(record.headers().toArray())
            .map(header -> new Header(header.key(), header.value()))
            .toList();
    SourceRecord stored =
        cluster.appendProduced(
            new SourcePartition(record.topic(), partition),
            new SourceRecord(
                new RecordOrigin(record.topic(), partition, 0),
                wall.instant().truncatedTo(ChronoUnit.MILLIS),
                record.key(),
                record.value(),
                headers));
    var metadata =
        new RecordMetadata(
            new TopicPartition(record.topic(), partition),
            stored.origin().offset(),
            0,
            stored.timestamp().toEpochMilli(),
            0,
            0);
    if (callback != null) {
      callback.onCompletion(metadata, null);
    }
    return CompletableFuture.completedFuture(metadata);
  }
}
