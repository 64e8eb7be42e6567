package io.delayline.adapter.kafka.internals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import org.junit.jupiter.api.Test;

/** What docs/operator/security.md says about the warm-up's port. */
class DiscardingBrokerTest {
  @Test
  void listensOnLoopbackUntilItIsClosed() throws IOException {
    URI address;
    try (var broker = new DiscardingBroker()) {
      address = URI.create("kafka://" + broker.bootstrapServers());
      assertThat(address.getHost()).isEqualTo("127.0.0.1");
      connect(address);
    }
    await()
        .untilAsserted(
            () -> assertThatThrownBy(() -> connect(address)).isInstanceOf(ConnectException.class));
  }

  private static void connect(URI address) throws IOException {
    new Socket(address.getHost(), address.getPort()).close();
  }
}
