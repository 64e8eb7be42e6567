package io.delayline.ops.action.resend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.action.resend.ResendRecordBuilder.NotResendableException;
import io.delayline.relay.intake.RecordReader;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadLetterResenderTest {
  /** Thrown by successive commits; later commits succeed. */
  private final List<ResendProgress> progress = new ArrayList<>();

  private final List<RuntimeException> failures = new ArrayList<>();

  private DeadLetterResender.Precondition precondition = (_, _) -> {};

  private Predicate<RecordOrigin> refused = at -> false;

  private final MockProducer<byte[], byte[]> producer =
      new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer()) {
        @Override
        public void commitTransaction() {
          if (!failures.isEmpty()) {
            throw failures.removeFirst();
          }
          if (marks(uncommittedRecords()).stream().anyMatch(refused)) {
            throw new KafkaException("in an error state", new RecordTooLargeException("too large"));
          }
          super.commitTransaction();
        }
      };

  private DeadLetterResender resender() {
    producer.initTransactions();
    return new DeadLetterResender(
        producer,
        at -> at.offset() == 404 ? Optional.empty() : Optional.of(OpsFixtures.deadLetter(at)),
        new ResendRecordBuilder(
            Map.of("delay", "delay.dlt"),
            new HeaderOverrides(Map.of(), Set.of()),
            OpsFixtures.decoder()),
        InstantSource.system());
  }

  private static List<PlannedResend> letters(int... offsets) {
    return IntStream.of(offsets)
        .mapToObj(offset -> OpsFixtures.deadLetter(new RecordOrigin("delay.dlt", 0, offset)))
        .map(letter ->
            new PlannedResend(
                OpsFixtures.metadata(letter), Optional.empty(), Optional.empty(), List.of()))
        .toList();
  }

  private static List<RecordOrigin> marks(List<ProducerRecord<byte[], byte[]>> records) {
    return records.stream()
        .filter(record -> record.topic().equals("delay.dlt"))
        .flatMap(record -> RecordOrigin.parse(mark(record)).stream())
        .toList();
  }

  private static String mark(ProducerRecord<byte[], byte[]> record) {
    return new String(record.headers().lastHeader("delayed-resent").value(), UTF_8);
  }

  private void assertSent(int... offsets) {
    assertThat(marks(producer.history()))
        .extracting(RecordOrigin::offset)
        .containsExactly(
            IntStream.of(offsets).mapToObj(offset -> (long) offset).toArray(Long[]::new));
    assertThat(producer.history().stream().filter(record -> record.topic().equals("delay")))
        .as("as many records as marks")
        .hasSize(offsets.length);
  }

  @Test
  void sendsRecordsAndMarkersInOneTransaction() {
    assertThat(resender().send(letters(1, 2, 3), precondition, progress::add)).isEmpty();
    assertSent(1, 2, 3);
    assertThat(producer.commitCount()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"delay-for, 0s", "delay-until, 1790000000000"})
  void theCopiesOfOneIdGetDifferentDueTimes(String header, String time) {
    RecordReader reader =
        at ->
            Optional.of(
                new SourceRecord(
                    at,
                    Instant.now(),
                    null,
                    null,
                    Stream.concat(
                            Stream.of(Header.of("delay-id", "daily")),
                            OpsFixtures.deadLetter(at).headers().stream())
                        .toList()));
    List<PlannedResend> letters =
        letters(1, 2, 3, 4, 5).stream()
            .map(each -> OpsFixtures.metadata(reader.read(each.letter().position()).orElseThrow()))
            .map(each -> new PlannedResend(each, Optional.empty(), Optional.empty(), List.of()))
            .toList();
    var overrides = new HeaderOverrides(Map.of(header, time), Set.of());
    producer.initTransactions();
    failures.add(new KafkaException("the first transaction fails"));

    new DeadLetterResender(
            producer,
            reader,
            new ResendRecordBuilder(Map.of("delay", "delay.dlt"), overrides, OpsFixtures.decoder()),
            InstantSource.system())
        .send(letters, precondition, progress::add);

    List<Long> dueTimes =
        producer.history().stream()
            .filter(record -> record.topic().equals("delay"))
            .map(record -> new String(record.headers().lastHeader("delay-until").value(), UTF_8))
            .map(Long::valueOf)
            .toList();
    assertThat(dueTimes).hasSize(5).doesNotHaveDuplicates().isSorted();
    if (header.equals("delay-until")) {
      assertThat(dueTimes).startsWith(1_790_000_000_000L).endsWith(1_790_000_000_004L);
    }
  }

  @Test
  void isolatesRejectedAndMissingRecordsWithoutDuplicates() {
    refused = at -> at.offset() == 2;
    Map<RecordOrigin, String> failed =
        resender().send(letters(1, 2, 3, 404), precondition, progress::add);
    assertThat(progress).containsExactly(new ResendProgress(4, 0, 0), new ResendProgress(4, 2, 2));
    assertSent(1, 3);
    assertThat(failed)
        .extractingByKey(new RecordOrigin("delay.dlt", 0, 2))
        .asString()
        .contains("too large");
    assertThat(failed)
        .extractingByKey(new RecordOrigin("delay.dlt", 0, 404))
        .asString()
        .contains("no longer");
  }

  @Test
  void abortsTheCopyThatANewRequestPrecedes() {
    precondition =
        (batch, own) -> {
          boolean hasOffsets = !own.isEmpty();
          if (hasOffsets
              && batch.stream().anyMatch(each -> each.letter().position().offset() == 2)) {
            throw new NotResendableException("a new cancel");
          }
        };
    assertThat(resender().send(letters(1, 2, 3), precondition, progress::add))
        .containsOnlyKeys(new RecordOrigin("delay.dlt", 0, 2));
    assertSent(1, 3);
  }

  @Test
  void dismissesAWithdrawnDeadLetter() {
    var withdrawn =
        new PlannedResend(
            letters(1).getFirst().letter(),
            Optional.empty(),
            Optional.empty(),
            List.of(new Withdrawal.Found("a cancel")));
    assertThat(resender().send(List.of(withdrawn), precondition, progress::add)).isEmpty();
    assertThat(producer.history())
        .singleElement()
        .matches(record -> record.headers().lastHeader("delayed-dismissed") != null);
  }

  @Test
  void retriesCommitAfterTimeout() {
    failures.add(new TimeoutException("no response"));
    failures.add(new TimeoutException("no response"));
    assertThat(resender().send(letters(1), precondition, progress::add)).isEmpty();
    assertSent(1);
  }

  @Test
  void stopsWhenFenced() {
    failures.add(new ProducerFencedException("another one"));
    assertThatExceptionOfType(ConfigurationException.class)
        .isThrownBy(() -> resender().send(letters(1), precondition, progress::add))
        .withMessageContaining("has fenced this one");
    assertSent();
  }
}
