package io.delayline.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.codec.BundleBase64;
import io.delayline.config.Config;
import io.delayline.config.ConfigReader;
import io.delayline.feature.warmup.WarmUpQueue;
import io.delayline.model.Bundle;
import io.delayline.relay.queue.DelayQueue.OutgoingBundle;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WarmUpTest {
  private static Config config(int brokerPort) {
    return new ConfigReader(1L << 30, KafkaSettings::lockReason)
        .read(
            Map.of(
                "DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", "127.0.0.1:" + brokerPort,
                "DELAYLINE_KAFKA_SECURITY_PROTOCOL", "SSL",
                "DELAYLINE_PRODUCER_INTERCEPTOR_CLASSES", "must.not.BeLoaded",
                "DELAYLINE_PRODUCER_COMPRESSION_TYPE", "lz4",
                "DELAYLINE_TARGETS_ALLOWED", "orders",
                "DELAYLINE_CANCEL", "on"));
  }

  @Test
  void deliversEveryRecordOfItsTurnsWithoutTheInstallationsBrokerOrRules() throws Exception {
    try (var realBroker = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"))) {
      var turns = new AtomicInteger(2); // one to start, and one round

      long delivered =
          WarmUp.run(config(realBroker.getLocalPort()), () -> turns.getAndDecrement() > 0);

      assertThat(delivered).isEqualTo(5_000);
      realBroker.setSoTimeout(1);
      assertThatThrownBy(realBroker::accept).isInstanceOf(SocketTimeoutException.class);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "-javaagent:/otel/opentelemetry-javaagent.jar, true",
    "-javaagent:dd-java-agent.jar=dd.service=relay, true",
    "-agentpath:/opt/oneagent/liboneagentloader.so, true",
    "-agentlib:instrument=agent.jar, true",
    "-Dotel.javaagent.enabled=true, false"
  })
  void recognizesAnAgentThatCouldTraceTheSyntheticRecords(String option, boolean isAgent) {
    assertThat(WarmUp.hasAgent(List.of("-Xmx600m", option))).isEqualTo(isAgent);
  }

  @Test
  void retriesTheBundlesThatTheDrainReturnsAfterAFailedSend() {
    var queue = new WarmUpQueue();
    queue.add(50, "warm-up", Instant.EPOCH);
    ReceivedMessage released = queue.receive(10, Duration.ZERO, Duration.ZERO).getFirst();
    Bundle remainder = Bundle.of(List.of(new byte[] {1}));

    queue.changeVisibility(List.of(released.withoutBody()), Duration.ofSeconds(1));
    queue.send(List.of(new OutgoingBundle(remainder, 1)));
    queue.retryReturned();

    List<ReceivedMessage> again = queue.receive(10, Duration.ZERO, Duration.ZERO);
    assertThat(again)
        .map(ReceivedMessage::body)
        .containsExactly(released.body(), BundleBase64.of(remainder));
    queue.delete(again.subList(0, 1));
    assertThat(queue.isEmpty()).isFalse();
    queue.delete(again.subList(1, 2));
    assertThat(queue.isEmpty()).isTrue();
  }
}
