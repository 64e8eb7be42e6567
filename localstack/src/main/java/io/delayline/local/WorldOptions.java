package io.delayline.local;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Options for starting a {@link World}.
 *
 * @param directory holds Kafka's data, which is deleted on close, and process logs, which are kept
 * @param kafka the broker's ports and settings
 * @param sqsPort 0 picks a free port
 * @param dynamoPort 0 picks a free port
 * @param startTimeout limits each step of the start, to detect a hang
 */
public record WorldOptions(
    Path directory, BrokerOptions kafka, int sqsPort, int dynamoPort, Duration startTimeout) {
  /** The timeout of tests and benchmarks. */
  public static final Duration START_TIMEOUT = Duration.ofMinutes(3);

  /** The longest timeout that Kafka accepts, for a user who can press Ctrl-C. */
  public static final Duration NO_TIMEOUT = Duration.ofMillis(Integer.MAX_VALUE);

  public WorldOptions(Path directory, BrokerOptions kafka, int sqsPort, int dynamoPort) {
    this(directory, kafka, sqsPort, dynamoPort, START_TIMEOUT);
  }

  /** The broker's options, with the start timeout unless they set their own. */
  BrokerOptions broker() {
    Map<String, String> properties = new HashMap<>(kafka.properties());
    properties.putIfAbsent(
        "initial.broker.registration.timeout.ms", String.valueOf(startTimeout.toMillis()));
    return new BrokerOptions(kafka.port(), kafka.advertisedPort(), properties);
  }

  /** Uses free ports for all services. */
  public static WorldOptions in(Path directory) {
    return new WorldOptions(directory, BrokerOptions.defaults(), 0, 0);
  }
}
