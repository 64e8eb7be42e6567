package io.delayline.local;

import java.util.Map;

/**
 * Ports and settings of a {@link KafkaBroker}.
 *
 * @param port client port; 0 picks a free port
 * @param advertisedPort port of a proxy in front of the broker; 0 advertises {@code port}
 * @param properties overrides of the default broker properties
 */
public record BrokerOptions(int port, int advertisedPort, Map<String, String> properties) {
  private static final int MAX_PORT = 65_535;

  public BrokerOptions {
    checkPort("port", port);
    checkPort("advertisedPort", advertisedPort);
    properties = Map.copyOf(properties);
  }

  /** A free port, no proxy and no overrides. */
  public static BrokerOptions defaults() {
    return new BrokerOptions(0, 0, Map.of());
  }

  public BrokerOptions onPort(int port) {
    return new BrokerOptions(port, advertisedPort, properties);
  }

  private static void checkPort(String name, int port) {
    if (port < 0 || port > MAX_PORT) {
      throw new IllegalArgumentException(
          name + " must be from 0 to " + MAX_PORT + ", but is " + port);
    }
  }
}
