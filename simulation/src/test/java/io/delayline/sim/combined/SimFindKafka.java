package io.delayline.sim.combined;

import io.delayline.feature.purge.PurgeRule;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.deadletter.RejectedRecord;
import io.delayline.ops.query.find.FindKafka;
import io.delayline.ops.query.find.ReplicaQueryResult;
import io.delayline.ops.source.TopicScanner.ScanLimit;
import io.delayline.sim.harness.SimEnvironment;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The simulated cluster as {@code find} sees it. The outputs are made from the ledger, and no
 * replica reports a message, so one that it holds counts as queued.
 */
record SimFindKafka(SimEnvironment env) implements FindKafka {
  private static final RecordOrigin OUTPUT = new RecordOrigin("output", 0, 0);

  /** A delivery or a dead letter. */
  private record Output(String target, MessageId id, String origin) {}

  @Override
  public boolean isMissing(String topic) {
    return false;
  }

  @Override
  public boolean scan(
      Collection<String> topics,
      Optional<Instant> since,
      ScanLimit limit,
      Predicate<SourceRecord> visitor) {
    Stream<SourceRecord> delivered =
        outputs(false, topics::contains)
            .map(each ->
                new SourceRecord(
                    OUTPUT,
                    each.id().due(),
                    null,
                    null,
                    List.of(
                        Header.of(
                            HeaderNames.DELAYED_ID,
                            each.id().delayId() + "@" + each.id().due().toEpochMilli()))));
    Stream<SourceRecord> delayed =
        env.topics().partitions().stream()
            .filter(each -> topics.contains(each.topic()))
            .sorted(Comparator.comparing(SourcePartition::toString))
            .flatMap(each -> env.topics().read(each, 0, Integer.MAX_VALUE).stream());
    return Stream.concat(delivered, delayed)
        .filter(record -> since.filter(record.timestamp()::isBefore).isEmpty())
        .allMatch(visitor);
  }

  private Stream<Output> outputs(boolean rejected, Predicate<String> hasTarget) {
    Stream<Output> single =
        env.ledger().entries().stream()
            .filter(each ->
                (rejected ? !each.rejectedBy.isEmpty() : each.delivered())
                    && hasTarget.test(each.target))
            .map(each -> {
              String origin = each.origin().toString();
              return new Output(
                  each.target,
                  Objects.requireNonNullElse(
                      each.deliveredAs, new MessageId(each.hasId ? each.id : origin, each.due)),
                  origin);
            });
    Stream<Output> occurrences =
        env.series().requests().stream()
            .flatMap(series ->
                series.outputs.stream()
                    .filter(each ->
                        each.deadLetter().isPresent() == rejected
                            && hasTarget.test(series.tracked.target))
                    .map(each ->
                        new Output(
                            series.tracked.target,
                            new MessageId(series.id, each.due()),
                            series.origin)));
    return Stream.concat(single, occurrences);
  }

  @Override
  public Optional<SourceRecord> read(RecordOrigin position) {
    return env.topics().read(SourcePartition.of(position), position.offset(), 1).stream()
        .filter(record -> record.origin().equals(position))
        .findFirst();
  }

  @Override
  public boolean hasPartition(RecordOrigin position) {
    return env.topics().partitions().contains(SourcePartition.of(position));
  }

  @Override
  public DeadLetterListing deadLetters(Duration timeLimit, Predicate<DeadLetterMetadata> filter) {
    var record = new RejectedRecord("", Optional.empty(), Optional.empty(), false, false, false);
    List<DeadLetterMetadata> letters =
        outputs(true, _ -> true)
            .map(each ->
                new DeadLetterMetadata(
                    OUTPUT,
                    each.id().due(),
                    "TARGET_REFUSED",
                    "",
                    each.origin(),
                    each.target(),
                    each.id().delayId(),
                    Optional.of(each.id().due()),
                    0,
                    record))
            .filter(filter)
            .toList();
    return new DeadLetterListing(letters, Set.of(), Set.of(), true);
  }

  /** Reports an incomplete scan, as after the topic's retention. */
  @Override
  public boolean scanRange(PurgeRule purge, Duration timeLimit, Consumer<DelayedMessage> visitor) {
    return false;
  }

  @Override
  public ReplicaQueryResult queryReplicas(String target, MessageId id) {
    return new ReplicaQueryResult(Optional.empty(), List.of());
  }

  @Override
  public boolean replicasWaitForCancels(String target) {
    return false;
  }
}
