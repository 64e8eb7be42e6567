package io.delayline.adapter.aws.sqs;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.AwsClientLimits;
import io.delayline.relay.drain.LeaseTimes;
import io.delayline.relay.drain.QueueDrainer;
import io.delayline.relay.promote.TickConsumer;
import io.delayline.runtime.ClockSkewMonitor;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.ReceiveMessageResponse;

/** The timeouts nest: long poll within attempt, attempt within call, call within lease. */
class SqsTimeoutsTest {
  private static final Map<String, String> SETTINGS =
      Map.of("aws.region", "eu-central-1", "aws.accessKeyId", "a", "aws.secretAccessKey", "a");

  private static final Duration LEASE =
      LeaseTimes.covering(Duration.ofSeconds(2), Duration.ofSeconds(9)).duration();

  private final StubSqs sqs = new StubSqs();
  private final SqsDelayQueue queue =
      new SqsDelayQueue(
          sqs,
          sqs,
          new SqsMetrics(new SimpleMeterRegistry()),
          new DelayQueueDescription("https://queue", SqsDelayQueueTest.LIMITS, List.of()));

  @Test
  void receiveTimeoutExceedsLongPollWait() {
    sqs.received = ReceiveMessageResponse.builder().build();
    for (Duration wait :
        List.of(Duration.ZERO, QueueDrainer.POLL_WAIT, TickConsumer.WAIT, Duration.ofSeconds(20))) {
      queue.receive(10, wait, LEASE);
      AwsRequestOverrideConfiguration limits =
          sqs.receives.getLast().overrideConfiguration().orElseThrow();
      Duration attempt = limits.apiCallAttemptTimeout().orElseThrow();
      assertThat(Duration.ofSeconds(sqs.receives.getLast().waitTimeSeconds())).isEqualTo(wait);
      assertThat(attempt).isGreaterThanOrEqualTo(wait.plusSeconds(1));
      assertThat(limits.apiCallTimeout().orElseThrow()).isGreaterThan(attempt);
    }
  }

  /** A bundle is received, held, delivered and deleted within one lease. */
  @Test
  void receiveAndSendTimeoutsFitInLease() {
    Duration received =
        QueueDrainer.POLL_WAIT.plus(AwsClientLimits.CALL_TIMEOUT).plus(AwsClientLimits.MARGIN);
    assertThat(received).isLessThan(LEASE);
    assertThat(received.plus(AwsClientLimits.SEND_TIMEOUT).plus(AwsClientLimits.MARGIN))
        .isLessThan(LEASE);
  }

  @Test
  void attemptTimeoutIsShorterThanCallTimeout() {
    SETTINGS.forEach(System::setProperty);
    try (SqsClients clients =
        SqsClients.create(
            new ClockSkewMonitor(Clock.systemUTC(), System::nanoTime, Duration.ofSeconds(2)),
            1,
            1)) {
      for (SqsClient client : List.of(clients.calls(), clients.polls())) {
        ClientOverrideConfiguration limits =
            client.serviceClientConfiguration().overrideConfiguration();
        assertThat(limits.apiCallTimeout().orElseThrow())
            .isGreaterThan(limits.apiCallAttemptTimeout().orElseThrow());
        assertThat(limits.retryStrategy().orElseThrow().maxAttempts()).isEqualTo(1);
      }
      assertThat(attempt(clients.calls())).isLessThan(LEASE);
    } finally {
      SETTINGS.keySet().forEach(System::clearProperty);
    }
  }

  private static Duration attempt(SqsClient client) {
    return client
        .serviceClientConfiguration()
        .overrideConfiguration()
        .apiCallAttemptTimeout()
        .orElseThrow();
  }
}
