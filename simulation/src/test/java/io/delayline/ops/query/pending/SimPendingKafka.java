package io.delayline.ops.query.pending;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.SeriesWorkload;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The simulated cluster as a listing sees it. The outputs are made from the ledger. */
record SimPendingKafka(SimEnvironment env) implements PendingKafka {

  @Override
  public boolean hasReplicas() {
    return env.topics().memberCount() > 0;
  }

  @Override
  public Optional<Instant> unreadSince(Instant before) {
    return env.topics().partitions().stream()
        .flatMap(each -> readable(each).filter(record -> isUnread(record.origin())).limit(1))
        .map(SourceRecord::timestamp)
        .filter(before::isAfter)
        .min(Comparator.naturalOrder());
  }

  private Stream<SourceRecord> readable(SourcePartition partition) {
    long end = env.topics().readableEnd(partition);
    return env.topics().read(partition, 0, Integer.MAX_VALUE).stream()
        .filter(record -> record.origin().offset() < end);
  }

  @Override
  public Instant regularSince() {
    return env.topics().partitions().stream()
        .map(each ->
            env.topics()
                .regularSince(each)
                .filter(Instant.MAX::isAfter)
                .orElseGet(env.scheduler()::instant))
        .reduce(Instant.EPOCH, SearchRange::max);
  }

  @Override
  public boolean isUnread(RecordOrigin origin) {
    return origin.offset() >= env.topics().committed(SourcePartition.of(origin));
  }

  @Override
  public List<String> topicsBehindTransactions() {
    return env.topics().partitions().stream()
        .filter(each -> env.topics().readableEnd(each) < env.topics().end(each))
        .map(SourcePartition::topic)
        .toList();
  }

  @Override
  public boolean readDelayTopics(Instant since, Duration limit, Consumer<SourceRecord> visitor) {
    for (SourcePartition partition : env.topics().partitions()) {
      readable(partition)
          .dropWhile(record -> record.timestamp().isBefore(since) && !isUnread(record.origin()))
          .forEach(visitor);
    }
    return true;
  }

  @Override
  public List<String> topicsDeletedSince(Instant time) {
    return List.of();
  }

  @Override
  public boolean isMissing(String topic) {
    return false;
  }

  @Override
  public boolean keepsAllSince(String topic, Instant time) {
    return true;
  }

  @Override
  public void read(String topic, Instant since, Consumer<SourceRecord> visitor) {
    boolean isDeadLetters = topic.equals(SimEnvironment.DEAD_LETTER_TOPIC);
    for (TrackedRecord record : env.ledger().entries()) {
      if (isDeadLetters
          ? !record.rejectedBy.isEmpty()
          : record.target.equals(topic) && record.delivered()) {
        visitor.accept(output(record.origin().toString(), record.created, record.due));
      }
    }
    for (SeriesWorkload.Request series : env.series().requests()) {
      series.outputs.stream()
          .filter(each ->
              each.deadLetter().isPresent() ? isDeadLetters : series.tracked.target.equals(topic))
          .forEach(
              each -> visitor.accept(output(series.origin, series.tracked.created, each.due())));
    }
  }

  private static SourceRecord output(String origin, Instant created, Instant due) {
    List<Header> headers =
        List.of(
            Header.of(HeaderNames.DELAYED_ORIGIN, origin),
            Header.of(HeaderNames.DELAYED_CREATED, Long.toString(created.toEpochMilli())),
            Header.of(HeaderNames.DELAYED_UNTIL, Long.toString(due.toEpochMilli())));
    return new SourceRecord(new RecordOrigin("output", 0, 0), due, null, null, headers);
  }

  @Override
  public void close() {}
}
