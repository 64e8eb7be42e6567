package io.delayline.adapter.kafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.relay.intake.MessageSource.BackgroundCall;
import io.delayline.relay.intake.MessageSource.RebalanceListener;
import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.relay.intake.SettledRanges;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.consumer.RetriableCommitFailedException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.InconsistentGroupProtocolException;
import org.apache.kafka.common.errors.OffsetMetadataTooLarge;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class KafkaMessageSourceTest {
  private static final TopicPartition PARTITION = new TopicPartition("delay", 0);
  private static final Map<SourcePartition, PartitionOffsets> NEXT =
      Map.of(new SourcePartition("delay", 0), PartitionOffsets.at(7));

  // Stored formats: later versions must read these, or ignore the read-ahead offset.
  private static final String LOG_ID = "cluster/AAAAAAAAAAEAAAAAAAAAAQ";
  private static final String VERSION_1_TO_9 = "ahead-v1:9:4 " + LOG_ID;
  private static final String READ_AHEAD_TO_9 = version2("7:9:4:0");

  private static final SettledRanges RANGES = new SettledRanges(List.of(10L, 12L), List.of());

  private final FailingMockConsumer consumer = new FailingMockConsumer();
  private final FakeConsumerInternals internals = new FakeConsumerInternals(consumer::position);
  private final RecordingOwnership ownership = new RecordingOwnership();
  private MockConsumer<byte[], byte[]> ahead = new MockConsumer<>("none");
  private long nanos;
  private final KafkaMessageSource source =
      new KafkaMessageSource(
          consumer,
          internals,
          () -> new ReadAheadConsumer(ahead, internals, () -> nanos),
          new ConsumerLagMonitor("group", List.of("delay"), Set.of()),
          Map::of,
          Set::of,
          () -> false,
          () -> false,
          List.of("delay"),
          Duration.ofSeconds(10),
          Optional.empty(),
          () -> nanos);

  KafkaMessageSourceTest() {
    source.join(ownership);
    consumer.rebalance(List.of(PARTITION));
    consumer.updateBeginningOffsets(Map.of(PARTITION, 0L));
  }

  static Stream<KafkaException> errors() {
    return Stream.of(
        new CommitFailedException("x"),
        new RetriableCommitFailedException("x"),
        new RebalanceInProgressException("x"),
        new FencedInstanceIdException("x"),
        new InconsistentGroupProtocolException("x"),
        new GroupAuthorizationException("x"),
        new TopicAuthorizationException("x"),
        new SaslAuthenticationException("x"),
        new TimeoutException("x"),
        DisconnectException.INSTANCE,
        new UnknownServerException("x"),
        new UnsupportedVersionException("x"),
        new KafkaException("x"));
  }

  @ParameterizedTest
  @MethodSource("errors")
  void recoversAfterAFailedPoll(KafkaException error) {
    consumer.setPollException(error);
    assertThatExceptionOfType(ServiceUnavailableException.class)
        .isThrownBy(() -> source.poll(Set.of(), Duration.ZERO))
        .withMessageContaining(error.getClass().getSimpleName())
        .withCause(error);
    assertThat(source.poll(Set.of(), Duration.ZERO)).isEmpty();
  }

  @Test
  void rereadsTheRecordsThatAFailedPollDiscarded() {
    pollAt(3);
    consumer.schedulePollTask(() -> {
      consumer.seek(PARTITION, 5);
      throw new IllegalStateException("Unexpected error code 87 in another partition");
    });
    assertThatExceptionOfType(IllegalStateException.class)
        .isThrownBy(() -> source.poll(Set.of(), Duration.ZERO));
    assertThat(consumer.position(PARTITION)).isEqualTo(3);
  }

  @ParameterizedTest
  @MethodSource("errors")
  void reportsAFailedCommitOnce(KafkaException error) {
    consumer.commitError = error;
    assertThatExceptionOfType(ServiceUnavailableException.class)
        .isThrownBy(() -> source.commit(NEXT, true))
        .withCause(error);

    source.commit(NEXT, false);
    assertThat(source.commitHasFailed()).isTrue();
    assertThat(source.commitHasFailed()).as("reported once").isFalse();
    assertThat(source.acknowledged()).isEmpty();

    consumer.commitError = null;
    source.commit(NEXT, true);
    assertThat(consumer.committed(Set.of(PARTITION)).get(PARTITION))
        .isEqualTo(new OffsetAndMetadata(7, "cluster/" + internals.topicId));
    assertThat(source.commitHasFailed()).isFalse();
  }

  @Test
  void reportsACommitThatThrowsImmediately() {
    consumer.commitError = new CommitFailedException("x");
    consumer.throwsAtOnce = true;
    source.commit(NEXT, false);
    assertThat(source.commitHasFailed()).isTrue();
  }

  @Test
  void reportsAnAcknowledgedCommitOnce() {
    source.commit(NEXT, false);
    assertThat(source.acknowledged()).isEqualTo(NEXT);
    assertThat(source.acknowledged()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("errors")
  void canRetryAFailedLeave(KafkaException error) {
    consumer.leaveError = error;
    assertThatExceptionOfType(ServiceUnavailableException.class)
        .isThrownBy(source::leave)
        .withCause(error);
    consumer.leaveError = null;
    source.leave();
    assertThat(consumer.subscription()).isEmpty();
  }

  @Test
  void ignoresTheOffsetsOfARecreatedTopic() {
    source.commit(NEXT, true);
    pollAt(9);
    internals.topicId = new Uuid(2, 2);
    source.commit(Map.of(new SourcePartition("delay", 0), PartitionOffsets.at(9)), false);
    assertThat(source.acknowledged()).isEmpty();
    pollAt(9);
    source.poll(Set.of(), Duration.ZERO);
    assertThat(consumer.position(PARTITION)).isZero();
    assertThat(ownership.calls).containsExactly("assigned", "revoked", "assigned");
  }

  @ParameterizedTest
  @CsvSource({
    "'', 7",
    "mirrored-cluster/other-topic, 7",
    "cluster/other-topic, 0",
    "ahead-v1:9:4 cluster/other-topic, 0"
  })
  void resumesAtTheCommittedOffsetUnlessItBelongsToADeletedTopic(String metadata, long expected) {
    consumer.commitSync(Map.of(PARTITION, new OffsetAndMetadata(7, metadata)));
    consumer.rebalance(List.of());
    consumer.rebalance(List.of(PARTITION));
    assertThat(consumer.position(PARTITION)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"15, 7", "3, 3"})
  void rereadsUncommittedRecordsAfterATruncation(long truncatedTo, long expected) {
    source.commit(NEXT, true);
    pollAt(20);
    pollAt(truncatedTo);
    assertThat(source.changedPositions()).isEmpty();
    source.poll(Set.of(), Duration.ZERO);
    assertThat(consumer.position(PARTITION)).isEqualTo(expected);
    assertThat(ownership.calls).containsExactly("assigned", "revoked", "assigned");
  }

  @Test
  void reportsFailedAndUnansweredCommitsUntilOneSucceeds() {
    consumer.unresponsive = true;
    source.commit(NEXT, false);
    assertThat(source.failures()).isEmpty();
    nanos += Duration.ofSeconds(5).toNanos();
    assertThat(source.failures().get(BackgroundCall.COMMIT)).contains("does not respond");
    consumer.unresponsive = false;
    consumer.commitError = new GroupAuthorizationException("denied");
    source.commit(NEXT, false);
    assertThat(source.failures().get(BackgroundCall.COMMIT)).contains("denied");
    consumer.commitError = null;
    source.commit(NEXT, false);
    assertThat(source.failures()).isEmpty();
  }

  /** A new assignment of an idle partition has nothing to commit, so no success would follow. */
  @Test
  void stopsReportingAFailedCommitThatIsNotRetried() {
    consumer.commitError = new RebalanceInProgressException("rebalancing");
    source.commit(NEXT, false);
    assertThat(source.failures().get(BackgroundCall.COMMIT)).contains("rebalancing");
    nanos += Duration.ofSeconds(5).toNanos();
    assertThat(source.failures()).isEmpty();
  }

  @Test
  void keepsReportingAFailedCommitWhileItsRetryIsUnanswered() {
    consumer.commitError = new GroupAuthorizationException("denied");
    source.commit(NEXT, false);
    consumer.unresponsive = true;
    nanos += Duration.ofSeconds(1).toNanos();
    source.commit(NEXT, false);
    nanos += Duration.ofSeconds(4).toNanos();
    assertThat(source.failures().get(BackgroundCall.COMMIT)).contains("denied");
  }

  @Test
  void reportsAnUnpausedPartitionThatStaysBehind() {
    var failures = new FetchFailureDetector(_ -> 3, _ -> 4, () -> nanos);
    failures.polled(Set.of(PARTITION), Set.of(), true);
    assertThat(failures.cause(internals.cluster(), List.of("delay"))).isEmpty();
    nanos += Duration.ofSeconds(5).toNanos();
    assertThat(failures.cause(internals.cluster(), List.of("delay")))
        .get()
        .asString()
        .startsWith("delay-0 at offset 3");
    failures.polled(Set.of(), Set.of(), true);
    assertThat(failures.cause(internals.cluster(), List.of("delay"))).isEmpty();
  }

  /** Both partitions end at offset 100. A position of 101 is that after a new record. */
  @ParameterizedTest
  @CsvSource({
    "0, 50, false, false",
    "0, 100, false, false",
    "0, 50, true, false",
    "100, 101, false, true"
  })
  void reportsAWaitingPartitionOnlyIfNoOtherBacklogIsBeingRead(
      long from, long to, boolean wasPaused, boolean reported) {
    var other = new TopicPartition("delay", 1);
    Map<TopicPartition, Long> positions = new HashMap<>(Map.of(other, from));
    var failures =
        new FetchFailureDetector(each -> positions.getOrDefault(each, 0L), _ -> 100, () -> nanos);
    failures.polled(wasPaused ? Set.of(PARTITION) : Set.of(PARTITION, other), Set.of(), true);

    positions.put(other, to);
    failures.polled(Set.of(PARTITION, other), Set.of(other), to >= 100);
    nanos += Duration.ofMinutes(1).toNanos();

    assertThat(failures.cause(internals.cluster(), List.of("delay")).isPresent())
        .isEqualTo(reported);
  }

  /** Both partitions ended at offset 100 when last measured. The other one has newer records. */
  @ParameterizedTest
  @CsvSource({"true, true", "false, false"})
  void noticesAStallBesideNewRecordsUnlessTheyAreABurst(boolean hasReadAll, boolean isStalled) {
    var other = new TopicPartition("delay", 1);
    Map<TopicPartition, Long> positions = new HashMap<>(Map.of(other, 100L));
    var failures =
        new FetchFailureDetector(each -> positions.getOrDefault(each, 0L), _ -> 100, () -> nanos);

    for (int poll = 0; poll < 10; poll++) {
      positions.merge(other, 1L, Long::sum);
      failures.polled(Set.of(PARTITION, other), Set.of(other), hasReadAll);
      nanos += Duration.ofMillis(100).toNanos();
    }

    assertThat(failures.isStalled()).isEqualTo(isStalled);
  }

  @Test
  void resumesAndCommitsTheReadAheadOffset() {
    resumeAt7(READ_AHEAD_TO_9);
    assertThat(pollShortDelays(4, 7, 8, 9)).containsExactly(9L);

    source.commit(Map.of(new SourcePartition("delay", 0), new PartitionOffsets(8, 9)), true);
    assertThat(consumer.committed(Set.of(PARTITION)))
        .containsEntry(PARTITION, new OffsetAndMetadata(8, version2("8:9:4:0")));
  }

  @Test
  void ignoresAReadAheadOffsetThatWasCommittedWithAnotherOffset() {
    resumeAt7(version2("8:9:4:9"));
    assertThat(pollShortDelays(4, 7, 8, 9)).containsExactly(7L, 8L, 9L);
  }

  @Test
  void keepsTheRuleOfVersion1BelowItsOffset() {
    resumeAt7(VERSION_1_TO_9);
    assertThat(poll("delay-for", "1h", 4, 7)).containsExactly(7L);
    assertThat(poll("delay-cancel", "true", 4, 8)).isEmpty();

    source.commit(Map.of(new SourcePartition("delay", 0), new PartitionOffsets(7, 9)), true);
    assertThat(consumer.committed(Set.of(PARTITION)))
        .containsEntry(PARTITION, new OffsetAndMetadata(7, version2("7:9:4:9")));

    resumeAt7(version2("7:10:4:9"));
    assertThat(poll("delay-cancel", "true", 4, 8, 9)).containsExactly(9L);
  }

  @Test
  void readsDeferredRequestsBelowTheReadAheadOffset() {
    resumeAt7(READ_AHEAD_TO_9);
    assertThat(poll("delay-cancel", "true", 4, 7, 8, 9)).containsExactly(7L, 8L, 9L);
  }

  @ParameterizedTest
  @CsvSource({
    "'regular-v1:1000 ', 2000",
    "'regular-v1:3000 ', 3000",
    "'', 9000",
    "'regular-v2:1000 ', 9000"
  })
  void commitsSinceWhenNoOwnerHasHandledAnIrregularRecord(String inherited, long since) {
    source.reportIrregularRecords(
        () -> Instant.ofEpochMilli(2_000), InstantSource.fixed(Instant.ofEpochMilli(9_000)));
    resumeAt7(inherited + LOG_ID);
    pollShortDelays(4, 7);

    source.commit(Map.of(new SourcePartition("delay", 0), PartitionOffsets.at(8)), true);

    assertThat(consumer.committed(Set.of(PARTITION)))
        .containsEntry(PARTITION, new OffsetAndMetadata(8, "regular-v1:" + since + " " + LOG_ID));
  }

  @Test
  void ignoresAReadAheadOffsetFromAnotherTimeZoneDatabase() {
    resumeAt7("ahead-v2:7:9:4:0:2016a " + LOG_ID);
    assertThat(pollShortDelays(4, 7, 8, 9)).containsExactly(7L, 8L, 9L);
  }

  @ParameterizedTest
  @CsvSource({"v2, v3", "cluster, mirrored-cluster", "9, 99999999999999999999"})
  void ignoresAForeignReadAheadOffset(String own, String foreign) {
    resumeAt7(READ_AHEAD_TO_9.replace(own, foreign));
    assertThat(pollShortDelays(4, 7, 8, 9)).containsExactly(7L, 8L, 9L);
  }

  @Test
  void readsRecordsThatReuseReadAheadOffsetsAfterATruncation() {
    resumeAt7(READ_AHEAD_TO_9);
    assertThat(pollShortDelays(5, 7, 8)).isEmpty();
    assertThat(source.changedPositions()).isEmpty();

    assertThat(pollShortDelays(5, 7, 8)).containsExactly(7L, 8L);
    assertThat(ownership.calls).containsExactly("revoked", "assigned");
  }

  @Test
  void skipsAndCommitsTheRangesThatAHandoverSettled() {
    resumeAt7(withRanges(RANGES));
    assertThat(pollShortDelays(4, 7, 8, 9, 10, 11, 12)).containsExactly(9L, 12L);
    assertThat(source.changedPositions().values())
        .extracting(PartitionOffsets::settled)
        .containsExactly(RANGES);

    source.commit(
        Map.of(new SourcePartition("delay", 0), new PartitionOffsets(7, 9, RANGES)), true);
    assertThat(consumer.committed(Set.of(PARTITION)))
        .containsEntry(PARTITION, new OffsetAndMetadata(7, withRanges(RANGES)));
  }

  @Test
  void skipsSettledRangesWhateverTheZoneRules() {
    resumeAt7(withRanges(RANGES).replace(ReadAheadMetadata.ZONE_RULES, "1999a"));
    assertThat(pollShortDelays(4, 7, 8, 9, 10, 11, 12)).containsExactly(7L, 8L, 9L, 12L);
  }

  @Test
  void readsRecordsThatReuseSettledOffsetsAfterATruncation() {
    resumeAt7(withRanges(RANGES));
    assertThat(pollShortDelays(4, 7, 8, 9)).containsExactly(9L);
    assertThat(pollShortDelays(5, 10, 11)).isEmpty();

    assertThat(pollShortDelays(5, 10, 11)).containsExactly(10L, 11L);
    assertThat(ownership.calls).containsExactly("revoked", "assigned");
  }

  @Test
  void commitsWithoutRangesIfTheBrokerRejectsTheirSize() {
    resumeAt7(withRanges(RANGES));
    consumer.maxMetadata = READ_AHEAD_TO_9.length();

    source.commit(
        Map.of(new SourcePartition("delay", 0), new PartitionOffsets(7, 9, RANGES)), true);

    assertThat(consumer.committed(Set.of(PARTITION)))
        .containsEntry(PARTITION, new OffsetAndMetadata(7, READ_AHEAD_TO_9));
  }

  @Test
  void commitsWithoutRangesAndTargetsForAWhileAfterTheBrokerHasRejectedTheirSize() {
    resumeAt7(withRanges(RANGES));
    var slowest = new RequestProgress.Applied(7, 1_000);
    var targets = Map.of("t".repeat(200), slowest, "*", new RequestProgress.Applied(9, 2_000));
    var full =
        new PartitionOffsets(
            7, 9, RANGES, Optional.of(new RequestProgress(7, 1_000, 5, targets, 6)));
    var next = Map.of(new SourcePartition("delay", 0), full);
    consumer.maxMetadata = 200;

    source.commit(next, false);
    assertThat(source.commitHasFailed()).isTrue();
    source.commit(next, false);

    assertThat(source.commitHasFailed()).isFalse();
    assertThat(committedOffsets())
        .isEqualTo(
            new PartitionOffsets(7, 9)
                .with(Optional.of(new RequestProgress(7, 1_000, 5, Map.of(), 6))));

    consumer.maxMetadata = 4_096;
    nanos += Duration.ofMinutes(10).toNanos();
    source.commit(next, false);
    assertThat(committedOffsets()).isEqualTo(full);
  }

  private PartitionOffsets committedOffsets() {
    return ReadAheadMetadata.offsetsOf(
        Objects.requireNonNull(consumer.committed(Set.of(PARTITION)).get(PARTITION)));
  }

  private static String withRanges(SettledRanges ranges) {
    return READ_AHEAD_TO_9.replace(" ", ":" + ranges.encode() + " ");
  }

  @Test
  void discardsAReadAheadOffsetBeyondTheEndOfTheLog() {
    resumeAt7(READ_AHEAD_TO_9);
    ahead.setPollException(new OffsetOutOfRangeException(Map.of(PARTITION, 9L)));
    source.readAhead(NEXT.keySet(), Duration.ZERO);

    assertThat(pollShortDelays(4, 7, 8)).containsExactly(7L, 8L);
    assertThat(ownership.calls).containsExactly("revoked", "assigned");
  }

  @Test
  void rewindsAfterAFailedReadAheadAndClosesTheConsumerWhenIdle() {
    resumeAt7(READ_AHEAD_TO_9);
    ahead.schedulePollTask(() -> {
      ahead.seek(PARTITION, 20);
      throw new KafkaException("failed after passing records");
    });
    assertThatExceptionOfType(ServiceUnavailableException.class)
        .isThrownBy(() -> source.readAhead(NEXT.keySet(), Duration.ZERO));
    source.readAhead(NEXT.keySet(), Duration.ZERO);
    assertThat(ahead.position(PARTITION)).isEqualTo(9);

    nanos += Duration.ofMinutes(1).toNanos();
    source.poll(Set.of(), Duration.ZERO);
    assertThat(ahead.closed()).isTrue();
  }

  @Test
  void doesNotMistakeAnEmptyReadAheadFetchForATruncation() {
    ahead =
        new MockConsumer<>("none") {
          @Override
          public synchronized ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
            return new ConsumerRecords<>(Map.of(), Map.of(PARTITION, new OffsetAndMetadata(9)));
          }
        };
    resumeAt7(READ_AHEAD_TO_9);
    source.readAhead(NEXT.keySet(), Duration.ZERO);

    assertThat(pollShortDelays(4, 7, 8, 9)).containsExactly(9L);
  }

  @Test
  void acknowledgesAReadAheadOffsetThatTheCommitCannotStore() {
    var settled = Map.of(new SourcePartition("delay", 0), new PartitionOffsets(7, 9));
    source.commit(settled, false); // No leader epoch is known.

    assertThat(consumer.committed(Set.of(PARTITION)))
        .containsEntry(PARTITION, new OffsetAndMetadata(7, "cluster/AAAAAAAAAAEAAAAAAAAAAQ"));
    assertThat(source.acknowledged()).isEqualTo(settled);
  }

  private static String version2(String offsets) {
    return "ahead-v2:" + offsets + ":" + ReadAheadMetadata.ZONE_RULES + " " + LOG_ID;
  }

  private void resumeAt7(String metadata) {
    consumer.commitSync(Map.of(PARTITION, new OffsetAndMetadata(7, metadata)));
    consumer.rebalance(List.of());
    consumer.rebalance(List.of(PARTITION));
    ownership.calls.clear();
  }

  /** Lets the consumer fetch these offsets, and returns those that the source passes on. */
  private List<Long> pollShortDelays(int leaderEpoch, long... offsets) {
    return poll("delay-for", "5s", leaderEpoch, offsets);
  }

  private List<Long> poll(String header, String value, int leaderEpoch, long... offsets) {
    var headers = new RecordHeaders().add(header, value.getBytes(StandardCharsets.UTF_8));
    for (long offset : offsets) {
      consumer.addRecord(
          new ConsumerRecord<>(
              "delay",
              0,
              offset,
              0,
              TimestampType.CREATE_TIME,
              0,
              0,
              new byte[0],
              new byte[0],
              headers,
              Optional.of(leaderEpoch)));
    }
    return source.poll(Set.of(), Duration.ZERO).stream()
        .map(record -> record.origin().offset())
        .toList();
  }

  private void pollAt(long position) {
    consumer.seek(PARTITION, position);
    source.poll(Set.of(), Duration.ZERO);
  }

  private static final class RecordingOwnership implements RebalanceListener {
    final List<String> calls = new ArrayList<>();

    @Override
    public void assigned(Collection<SourcePartition> partitions) {
      calls.add("assigned");
    }

    @Override
    public void revoked(Collection<SourcePartition> partitions) {
      calls.add("revoked");
    }

    @Override
    public void lost(Collection<SourcePartition> partitions) {
      calls.add("lost");
    }
  }

  private static final class FailingMockConsumer extends MockConsumer<byte[], byte[]> {
    private @Nullable KafkaException commitError;
    private @Nullable KafkaException leaveError;
    private boolean throwsAtOnce;
    private boolean unresponsive;
    private int maxMetadata = 4_096;

    FailingMockConsumer() {
      super("earliest");
    }

    @Override
    public synchronized void commitSync(
        Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
      if (commitError != null) {
        throw commitError;
      }
      if (isTooLarge(offsets)) {
        throw new OffsetMetadataTooLarge();
      }
      super.commitSync(offsets, timeout);
    }

    @Override
    public synchronized void commitAsync(
        Map<TopicPartition, OffsetAndMetadata> offsets, @Nullable OffsetCommitCallback callback) {
      if (unresponsive) {
        return;
      }
      if (callback != null && isTooLarge(offsets)) {
        callback.onComplete(offsets, new OffsetMetadataTooLarge());
      } else if (commitError == null || callback == null) {
        super.commitAsync(offsets, callback);
      } else if (throwsAtOnce) {
        throw commitError;
      } else {
        callback.onComplete(offsets, commitError);
      }
    }

    private boolean isTooLarge(Map<TopicPartition, OffsetAndMetadata> offsets) {
      return offsets.values().stream().anyMatch(offset -> offset.metadata().length() > maxMetadata);
    }

    @Override
    public synchronized void unsubscribe() {
      if (leaveError != null) {
        throw leaveError;
      }
      super.unsubscribe();
    }
  }
}
