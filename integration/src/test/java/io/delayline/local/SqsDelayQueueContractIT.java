package io.delayline.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.delayline.adapter.aws.sqs.SqsClients;
import io.delayline.adapter.aws.sqs.SqsDelayQueue;
import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCounts;
import io.delayline.codec.SampleMessages;
import io.delayline.local.emulator.SqsEmulator;
import io.delayline.model.Bundle;
import io.delayline.model.Route;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.relay.queue.DelayQueueContract;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;

/** Runs the delay queue contract against the SQS adapter. */
@Order(1) // starts early because it mostly waits
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class SqsDelayQueueContractIT extends DelayQueueContract {
  private static final ClockSkewMonitor SKEW_MONITOR =
      new ClockSkewMonitor(Clock.systemUTC(), System::nanoTime, Duration.ofSeconds(2));
  private static AwsApi server;
  private static SqsClients clients;
  private static SqsClient admin;

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private String name = "";
  private DelayQueue queue;

  /** The clients get their endpoint and credentials only from standard SDK settings. */
  @BeforeAll
  static void connect() {
    server = Emulators.sqs();
    clients = SdkSettings.ofSqs(server, () -> SqsClients.create(SKEW_MONITOR, 2, 4));
    admin = Queues.client(server);
  }

  @AfterAll
  static void disconnect() {
    clients.close();
    admin.close();
    server.close();
  }

  @BeforeEach
  void freshQueue() {
    name = "q" + System.nanoTime();
    create(name, Map.of());
    queue = SqsDelayQueue.open(clients, name, registry);
  }

  private static String create(String name, Map<QueueAttributeName, String> attributes) {
    return admin.createQueue(r -> r.queueName(name).attributes(attributes)).queueUrl();
  }

  @Override
  protected DelayQueue queue() {
    return queue;
  }

  @Override
  protected Instant now() {
    return Instant.now();
  }

  @Override
  protected void pass(Duration time) {
    RealTime.pass(time);
  }

  @Test
  void opensAQueueByUrl() {
    String url = admin.getQueueUrl(r -> r.queueName(name)).queueUrl();
    assertThat(SqsDelayQueue.open(clients, url, registry).url()).isEqualTo(url);
  }

  /** The host in a queue URL may be unreachable from the client. */
  @Test
  void usesTheEndpointInsteadOfTheQueueUrlHost() {
    String elsewhere = "http://elsewhere.invalid:1/000000000000/" + name;
    DelayQueue named = SqsDelayQueue.open(clients, elsewhere, registry);
    assertThat(named.send(List.of(new DelayQueue.OutgoingBundle(bundle(1, 20), 0))))
        .containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThat(named.receive(10, Duration.ofSeconds(5), Duration.ofSeconds(2))).hasSize(1);
  }

  /** Each message fits the size limit, but ten in one batch do not. */
  @Test
  void splitsABatchThatExceedsTheTotalSizeLimit() {
    QueueWriter writer =
        new QueueWriter(
            queue,
            Optional.empty(),
            InstantSource.system(),
            SKEW_MONITOR,
            new Route.Limits(Duration.ofSeconds(2), Duration.ofMinutes(15)),
            new Random(1));
    List<QueueWriter.QueueEntry> entries =
        IntStream.range(0, 10)
            .mapToObj(i ->
                new QueueWriter.QueueEntry(bundle(i, 120_000), Instant.EPOCH, BundleCounts.NONE))
            .toList();
    assertThat(writer.batches(entries)).hasSizeGreaterThan(1);
    assertThat(writer.sendAll(entries)).hasSize(10).containsOnly(SendOutcome.ACKNOWLEDGED);
    Set<String> arrived = new HashSet<>();
    for (int i = 0; i < 20 && arrived.size() < 10; i++) {
      queue
          .receive(10, Duration.ofSeconds(2), Duration.ofSeconds(60))
          .forEach(message -> arrived.add(message.body()));
    }
    assertThat(arrived)
        .containsExactlyInAnyOrderElementsOf(
            entries.stream().map(entry -> BundleBase64.of(entry.bundle())).toList());
  }

  private static Bundle bundle(int number, int bytes) {
    return SampleMessages.bundle(SampleMessages.message(number, SampleMessages.NOON, bytes));
  }

  @Test
  void reportsAMissingQueue() {
    assertThatExceptionOfType(ConfigurationException.class)
        .isThrownBy(() -> SqsDelayQueue.open(clients, "nowhere", registry))
        .withMessageContaining("'nowhere'")
        .withMessageContaining(SqsEmulator.REGION);
  }

  @Test
  void rejectsRedrivePoliciesAndFifoQueues() {
    String dead = create("dead", Map.of());
    String arn =
        admin
            .getQueueAttributes(r -> r.queueUrl(dead).attributeNames(QueueAttributeName.QUEUE_ARN))
            .attributes()
            .get(QueueAttributeName.QUEUE_ARN);
    create(
        "redriven",
        Map.of(
            QueueAttributeName.REDRIVE_POLICY,
            "{\"deadLetterTargetArn\":\"" + arn + "\",\"maxReceiveCount\":\"3\"}"));
    create("ordered.fifo", Map.of(QueueAttributeName.FIFO_QUEUE, "true"));
    assertThatExceptionOfType(ConfigurationException.class)
        .isThrownBy(() -> SqsDelayQueue.open(clients, "redriven", registry))
        .withMessageContaining("redrive policy");
    assertThatExceptionOfType(ConfigurationException.class)
        .isThrownBy(() -> SqsDelayQueue.open(clients, "ordered.fifo", registry))
        .withMessageContaining("FIFO");
  }

  @Test
  void countsItsCalls() {
    queue.receive(10, Duration.ZERO, Duration.ofSeconds(2));
    assertThat(registry.get(MeterNames.SQS_CALLS).tag("action", "ReceiveMessage").counter().count())
        .isEqualTo(1);
  }

  /** ElasticMQ does not report its size limit, so this checks the assumed default. */
  @Test
  void acceptsAMessageAtTheSizeLimit() {
    int bytes = queue.limits().messageBytes();
    assertThat(bytes).isEqualTo(1_048_576);
    Bundle bundle = bundle(1, bytes / 4 * 3 - 200);
    assertThat(BundleBase64.of(bundle).length()).isBetween(bytes - 500, bytes);
    assertThat(queue.send(List.of(new DelayQueue.OutgoingBundle(bundle, 0))))
        .containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThat(queue.receive(10, Duration.ofSeconds(5), Duration.ofSeconds(2)))
        .singleElement()
        .returns(BundleBase64.of(bundle), DelayQueue.ReceivedMessage::body);
  }

  @Test
  void detectsClockSkewFromResponseDates() {
    ClockSkewMonitor ahead =
        new ClockSkewMonitor(
            () -> Instant.now().plus(Duration.ofHours(1)), System::nanoTime, Duration.ofSeconds(2));
    try (SqsClients others = SdkSettings.ofSqs(server, () -> SqsClients.create(ahead, 1, 1))) {
      assertThat(ahead.isTrusted()).isTrue();
      SqsDelayQueue.open(others, name, registry);
    }
    assertThat(ahead.isTrusted()).isFalse();
    assertThat(ahead.skew()).isBetween(Duration.ofMinutes(59), Duration.ofMinutes(61));
    assertThat(SKEW_MONITOR.isTrusted()).isTrue();
    assertThat(SKEW_MONITOR.skew()).isBetween(Duration.ofSeconds(-1), Duration.ofSeconds(1));
  }

  @Test
  void treatsAnUnreachableServerAsRetriable() {
    server.stop();
    try {
      assertThatExceptionOfType(ServiceUnavailableException.class)
          .isThrownBy(() -> queue.receive(10, Duration.ZERO, Duration.ofSeconds(2)));
      assertThatExceptionOfType(ServiceUnavailableException.class)
          .isThrownBy(() -> SqsDelayQueue.open(clients, name, registry));
    } finally {
      server.start();
    }
    assertThat(queue.receive(10, Duration.ZERO, Duration.ofSeconds(2))).isEqualTo(List.of());
  }
}
