package io.delayline.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.config.Config;
import io.delayline.config.ConfigReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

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
}
