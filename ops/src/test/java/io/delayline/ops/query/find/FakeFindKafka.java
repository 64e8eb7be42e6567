package io.delayline.ops.query.find;

import io.delayline.feature.purge.PurgeRule;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.source.TopicScanner.ScanLimit;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Topics in memory. It notes every call, each of which opens a Kafka client in a deployment. */
final class FakeFindKafka implements FindKafka {
  final Map<String, List<SourceRecord>> topics =
      new HashMap<>(
          Map.of(
              "orders",
              new ArrayList<>(),
              "delay",
              new ArrayList<>(),
              "delay.dlt",
              new ArrayList<>()));
  final List<String> calls = Collections.synchronizedList(new ArrayList<>());
  final Map<String, RuntimeException> failures = new HashMap<>();
  final Set<RecordOrigin> resent = new HashSet<>();
  final Set<RecordOrigin> dismissed = new HashSet<>();
  ReplicaQueryResult replicas = new ReplicaQueryResult(Optional.empty(), List.of());
  boolean replicasWait;

  /** Appends a record with headers of the form {@code name=value}. */
  SourceRecord add(String topic, Instant timestamp, String... headers) {
    List<SourceRecord> log = log(topic);
    var record =
        new SourceRecord(
            new RecordOrigin(topic, 0, log.size()),
            timestamp,
            null,
            null,
            Stream.of(headers)
                .map(each -> each.split("=", 2))
                .map(parts -> Header.of(parts[0], parts[1]))
                .toList());
    log.add(record);
    return record;
  }

  private List<SourceRecord> log(String topic) {
    return Objects.requireNonNull(topics.get(topic));
  }

  private void call(String name) {
    calls.add(name);
    if (failures.containsKey(name)) {
      throw failures.get(name);
    }
  }

  @Override
  public boolean isMissing(String topic) {
    call("describe");
    return !topics.containsKey(topic);
  }

  @Override
  public boolean scan(
      Collection<String> names,
      Optional<Instant> since,
      ScanLimit limit,
      Predicate<SourceRecord> visitor) {
    call("scan " + String.join(",", names));
    return names.stream()
        .flatMap(name -> log(name).stream())
        .filter(record -> since.filter(record.timestamp()::isBefore).isEmpty())
        .allMatch(visitor);
  }

  @Override
  public Optional<SourceRecord> read(RecordOrigin position) {
    call("read");
    return log(position.topic()).stream()
        .filter(each -> each.origin().equals(position))
        .findFirst();
  }

  @Override
  public boolean hasPartition(RecordOrigin position) {
    return position.partition() == 0;
  }

  @Override
  public DeadLetterListing deadLetters(Duration timeLimit, Predicate<DeadLetterMetadata> filter) {
    call("dead letters");
    return new DeadLetterListing(
        log("delay.dlt").stream()
            .flatMap(each -> DeadLetterMetadata.of(each).stream())
            .filter(filter)
            .toList(),
        resent,
        dismissed,
        true);
  }

  @Override
  public boolean scanRange(PurgeRule purge, Duration timeLimit, Consumer<DelayedMessage> visitor) {
    call("range");
    return false;
  }

  @Override
  public ReplicaQueryResult queryReplicas(String target, MessageId id) {
    call("replicas");
    return replicas;
  }

  @Override
  public boolean replicasWaitForCancels(String target) {
    call("waits");
    return replicasWait;
  }
}
