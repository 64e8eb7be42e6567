package io.delayline.adapter.kafka.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.internals.ProducerThrottle;
import io.delayline.adapter.kafka.internals.ProducerWithMetadata;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.RejectReason;
import io.delayline.model.SendOutcome;
import io.delayline.relay.delivery.OutcomeCaptor;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RoundRobinPartitioner;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecordSenderTest {
  private final List<MockProducer<byte[], byte[]>> producers = new CopyOnWriteArrayList<>();
  private final AtomicLong nanos = new AtomicLong();
  private boolean canCreateProducer = true;
  private Cluster metadata = orders(2);
  private final ProducerThrottle throttle = new ProducerThrottle(Duration.ofMinutes(1), nanos::get);
  private final RecordSender sender =
      new RecordSender(
              _ -> new ProducerWithMetadata(createProducer(), () -> metadata),
              Map.of(),
              "gzip",
              Duration.ofMinutes(1),
              throttle,
              nanos::get)
          .connect();

  @Test
  void sendsTheRecordUnchanged() {
    List<Header> headers =
        List.of(new Header("a", null), new Header("b", new byte[0]), new Header("a", null));
    send(new DeliveryTarget("orders", 3), null, headers);

    ProducerRecord<byte[], byte[]> sent = producers.getFirst().history().getFirst();
    assertThat(sent.topic()).isEqualTo("orders");
    assertThat(sent.partition()).isEqualTo(3);
    assertThat(sent.timestamp()).as("left to the producer").isNull();
    assertThat(sent.key()).isNull();
    assertThat(sent.value()).isNull();
    assertThat(sent.headers()).extracting(h -> h.key()).containsExactly("a", "b", "a");
    assertThat(sent.headers().toArray()[0].value()).isNull();
    assertThat(sent.headers().toArray()[1].value()).isEmpty();
  }

  @Test
  void completesWhenTheBrokerAcknowledges() {
    OutcomeCaptor callback = send();
    assertThat(callback.pendingCount()).isZero();

    producers.getFirst().completeNext();

    assertThat(callback.await()).isEqualTo(SendOutcome.ACKNOWLEDGED);
  }

  @Test
  void treatsThrownAndCallbackErrorsAlike() {
    OutcomeCaptor calledBack = send();
    producers.getFirst().errorNext(new InvalidTopicException("invalid"));
    producers.getFirst().sendException = new InvalidTopicException("invalid");
    OutcomeCaptor thrown = send();

    assertThat(thrown.await())
        .isEqualTo(calledBack.await())
        .isInstanceOf(SendOutcome.PermanentFailure.class);
  }

  @Test
  void timeoutOutcomeIsUnknownOnlyForBufferedRecords() {
    OutcomeCaptor taken = send();
    producers.getFirst().errorNext(new TimeoutException("expired"));
    producers.getFirst().sendException = new TimeoutException("no metadata");
    OutcomeCaptor notBuffered = send();

    assertThat(((SendOutcome.Retriable) taken.await()).unknown()).isTrue();
    assertThat(((SendOutcome.Retriable) notBuffered.await()).unknown()).isFalse();
  }

  @Test
  void aNegativePartitionIsRejected() {
    SendOutcome outcome = send(new DeliveryTarget("orders", -1), null, List.of()).await();

    assertThat(((SendOutcome.PermanentFailure) outcome).rejection().reason())
        .isEqualTo(RejectReason.BAD_PARTITION);
  }

  @Test
  void replacesABrokenProducerAndClosesItInTheBackground() {
    OutcomeCaptor callback = send();
    producers.getFirst().errorNext(new OutOfOrderSequenceException("broken"));

    assertThat(((SendOutcome.Retriable) callback.await()).unknown()).isTrue();
    assertThat(producers).hasSize(2);
    Awaitility.await().until(() -> producers.getFirst().closed());
    assertThat(producers.get(1).closed()).isFalse();
    send();
    assertThat(producers.get(1).history()).hasSize(1);
  }

  @Test
  void replacesAProducerThatIsClosed() {
    producers.getFirst().close();

    SendOutcome outcome = send().await();

    assertThat(((SendOutcome.Retriable) outcome).unknown()).isFalse();
    send();
    assertThat(producers.get(1).history()).hasSize(1);
  }

  @Test
  void replacesAProducerInItsFatalState() {
    producers.getFirst().sendException =
        new KafkaException("in an error state", new OutOfOrderSequenceException("broken"));

    send();

    assertThat(producers).hasSize(2);
  }

  @Test
  void manyFailuresOfOneProducerReplaceItOnce() {
    OutcomeCaptor first = send();
    OutcomeCaptor second = send();
    producers.getFirst().errorNext(new OutOfOrderSequenceException("broken"));
    MockProducer<byte[], byte[]> old = producers.getFirst();
    nanos.addAndGet(Duration.ofSeconds(5).toNanos());
    old.errorNext(new OutOfOrderSequenceException("broken"));

    assertThat(first.await()).isInstanceOf(SendOutcome.Retriable.class);
    assertThat(second.await()).isInstanceOf(SendOutcome.Retriable.class);
    assertThat(producers).hasSize(2);
  }

  @Test
  void replacesAtMostOnceASecond() {
    breakCurrent();
    breakCurrent();
    assertThat(producers).hasSize(2);

    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    breakCurrent();
    assertThat(producers).hasSize(3);
  }

  @Test
  void replacesAProducerThatReportedItsFatalErrorOnlyOnce() {
    breakCurrent();
    breakCurrent();
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());

    send();

    assertThat(producers).hasSize(3);
    assertThat(producers.get(2).history()).hasSize(1);
  }

  @Test
  void retriesAFailedProducerReplacement() {
    canCreateProducer = false;
    breakCurrent();
    assertThat(producers).hasSize(1);

    canCreateProducer = true;
    nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    breakCurrent();
    assertThat(producers).hasSize(2);
  }

  @Test
  void keepsTheProducerAfterANetworkError() {
    send();
    producers.getFirst().errorNext(new NetworkException("connection lost"));

    assertThat(producers).hasSize(1);
  }

  @Test
  void doesNotReplaceTheProducerAfterClose() {
    sender.close(Duration.ZERO);

    assertThat(send().await()).isInstanceOf(SendOutcome.Retriable.class);
    assertThat(producers).hasSize(1);
  }

  @Test
  void reportsOneOutcomeEvenIfTheCallbackThrows() {
    OutcomeCaptor callback = new OutcomeCaptor();
    sender.send(
        new RecordSender.OutgoingRecord(new DeliveryTarget("orders", null), null, null, List.of()),
        outcome -> {
          callback.accept(outcome);
          throw new IllegalArgumentException("callback failed");
        });
    producers.getFirst().completeNext();

    assertThat(callback.pendingCount()).isEqualTo(1);
  }

  @Test
  void sendsLargeRecordsThroughTheFallbackProducerForALimitedTime() {
    OutcomeCaptor large = send(new DeliveryTarget("orders", null), new byte[100], List.of());
    producers.getFirst().errorNext(new RecordTooLargeException("too large"));
    awaitSends(1, 1);
    producers.get(1).completeNext();
    assertThat(large.await()).isEqualTo(SendOutcome.ACKNOWLEDGED);

    send(new DeliveryTarget("orders", null), new byte[100], List.of());
    send(new DeliveryTarget("orders", null), new byte[99], List.of());
    awaitSends(1, 2);
    awaitSends(0, 2);

    nanos.addAndGet(RecentSendFailures.RETENTION.toNanos());
    send(new DeliveryTarget("orders", null), new byte[100], List.of());
    awaitSends(0, 3);
  }

  @Test
  void isolatesKeylessRecordsUntilTheTopicAcceptsOne() {
    send();
    producers.getFirst().errorNext(new InvalidRecordException("no key"));
    send();
    awaitSends(1, 1);
    producers.get(1).completeNext();
    send();
    awaitSends(0, 2);
  }

  @Test
  void doesNotResendShortlyBeforeTheDeliveryTimeout() {
    OutcomeCaptor callback = send();
    nanos.addAndGet(Duration.ofSeconds(50).toNanos());
    producers.getFirst().errorNext(new InvalidTimestampException("too old"));

    assertThat(((SendOutcome.Retriable) callback.await()).unknown()).isFalse();
    assertThat(producers.getFirst().history()).hasSize(1);
  }

  @Test
  void appliesTheDeliveryTimeoutToQueuedRecords() {
    assertThat(((SendOutcome.Retriable) queueWithShortTimeout().await()).unknown()).isTrue();
  }

  @Test
  void aQueuedRecordTimesOutOnlyAfterTheThrottle() {
    throttle.onThrottle(Duration.ofSeconds(5));
    OutcomeCaptor callback = queueWithShortTimeout();
    Awaitility.await().during(Duration.ofMillis(700)).until(() -> callback.pendingCount() == 0);

    nanos.addAndGet(Duration.ofMinutes(2).toNanos());

    assertThat(((SendOutcome.Retriable) callback.await()).unknown()).isTrue();
  }

  private OutcomeCaptor queueWithShortTimeout() {
    var shortTimeout =
        new RecordSender(
            _ -> new ProducerWithMetadata(createProducer(), Cluster::empty),
            Map.of(),
            "gzip",
            Duration.ofMillis(1),
            throttle,
            nanos::get);
    OutcomeCaptor callback = new OutcomeCaptor();
    shortTimeout.send(
        new RecordSender.OutgoingRecord(new DeliveryTarget("orders", null), null, null, List.of()),
        callback);
    return callback;
  }

  @Test
  void aRecordThatExpiresUnderAQuotaWasNotWrittenUnlessABatchWasRetried() {
    var expired = new TimeoutException("Expiring 1 record(s) for orders-0");
    OutcomeCaptor unthrottled = send();
    producers.getFirst().errorNext(expired);
    throttle.onThrottle(Duration.ofSeconds(5));
    OutcomeCaptor keptBack = send();
    producers.getFirst().errorNext(expired);
    OutcomeCaptor retried = send();
    throttle.onRetry();
    producers.getFirst().errorNext(expired);

    assertThat(((SendOutcome.Retriable) unthrottled.await()).unknown()).isTrue();
    assertThat(keptBack.await())
        .isEqualTo(
            SendOutcome.notApplied(
                "Topic orders: a Kafka quota kept the record from being sent within the delivery"
                    + " timeout"));
    assertThat(((SendOutcome.Retriable) retried.await()).unknown()).isTrue();
  }

  @Test
  void reportsAQuotaOnlyWhileItDelaysRecords() {
    acknowledgeAfter(Duration.ofSeconds(2));
    assertThat(sender.quotaProblem()).as("slow, but not throttled").isEmpty();

    throttle.onThrottle(Duration.ofMillis(50));
    acknowledgeAfter(Duration.ofMillis(100));
    assertThat(sender.quotaProblem()).as("throttled, but in time").isEmpty();

    acknowledgeAfter(Duration.ofSeconds(2));
    assertThat(sender.quotaProblem()).get().asString().contains("producer_byte_rate");

    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    assertThat(sender.quotaProblem()).isEmpty();
  }

  private void acknowledgeAfter(Duration wait) {
    send();
    nanos.addAndGet(wait.toNanos());
    producers.getFirst().completeNext();
  }

  @Test
  void avoidsAFailedPartitionUntilItsReplicasAreInSync() {
    metadata = orders(1);
    send(new DeliveryTarget("orders", 0), null, List.of());
    producers.getFirst().errorNext(new TimeoutException("expired"));
    nanos.addAndGet(RecentSendFailures.RETENTION.toNanos());
    byte[] key =
        IntStream.range(0, 100)
            .mapToObj(i -> new byte[] {(byte) i})
            .filter(each -> BuiltInPartitioner.partitionForKey(each, 4) == 0)
            .findFirst()
            .orElseThrow();
    var keyed =
        new RecordSender.OutgoingRecord(new DeliveryTarget("orders", null), key, null, List.of());

    send();
    assertThat(lastSent().partition()).isPositive();
    sender.sendToAnyPartition(keyed, new OutcomeCaptor());
    assertThat(lastSent().partition()).isPositive();
    sender.send(keyed, new OutcomeCaptor());
    assertThat(lastSent().partition()).as("a key keeps its partition").isNull();

    metadata = orders(2);
    send();
    assertThat(lastSent().partition()).isNull();
  }

  private ProducerRecord<byte[], byte[]> lastSent() {
    return producers.getFirst().history().getLast();
  }

  private void awaitSends(int producer, int count) {
    Awaitility.await()
        .until(
            () -> producers.size() > producer && producers.get(producer).history().size() == count);
  }

  /** A topic with four partitions of two replicas each. */
  private static Cluster orders(int inSyncReplicas) {
    Node[] nodes = {new Node(1, "a", 9092), new Node(2, "b", 9092)};
    var partitions =
        IntStream.range(0, 4)
            .mapToObj(i ->
                new PartitionInfo(
                    "orders", i, nodes[0], nodes, Arrays.copyOf(nodes, inSyncReplicas)))
            .toList();
    return new Cluster("id", List.of(nodes), partitions, Set.of(), Set.of());
  }

  private void breakCurrent() {
    producers.getLast().sendException = new OutOfOrderSequenceException("broken");
    send();
  }

  private OutcomeCaptor send() {
    return send(new DeliveryTarget("orders", null), new byte[] {1}, List.of());
  }

  private OutcomeCaptor send(DeliveryTarget target, byte @Nullable [] value, List<Header> headers) {
    OutcomeCaptor callback = new OutcomeCaptor();
    sender.send(new RecordSender.OutgoingRecord(target, null, value, headers), callback);
    return callback;
  }

  private Producer<byte[], byte[]> createProducer() {
    if (!canCreateProducer) {
      throw new KafkaException("creation failed");
    }
    MockProducer<byte[], byte[]> producer =
        new MockProducer<>(
            Cluster.empty(),
            false,
            new RoundRobinPartitioner(),
            new ByteArraySerializer(),
            new ByteArraySerializer());
    producers.add(producer);
    return producer;
  }
}
