package io.delayline.feature.installation;

import io.delayline.feature.installation.TopicFault.Kind;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the faulty topics with which a replica has started, until they are repaired. */
public final class TopicMonitor {
  private static final Logger log = LoggerFactory.getLogger(TopicMonitor.class);

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final Supplier<List<TopicFault>> reading;
  private volatile List<TopicFault> faults;

  /**
   * @param reading returns the present faults of all topics
   */
  public TopicMonitor(List<TopicFault> faults, Supplier<List<TopicFault>> reading) {
    this.faults = faults;
    this.reading = reading;
  }

  /** Blocks while there is a problem. */
  public void repeat(Pause pause) throws InterruptedException {
    problems().forEach(line -> log.error("{}", line));
    while (!faults.isEmpty() && !pause.await(INTERVAL)) {
      try {
        faults = reading.get().stream().filter(this::continuesAProblem).toList();
      } catch (RuntimeException _) {
        // This does not show that a problem is over, and the replica reports an outage itself.
      }
    }
  }

  /** A topic that is created again can have another fault, unless that would only be a warning. */
  private boolean continuesAProblem(TopicFault fault) {
    return faults.stream()
        .filter(earlier -> earlier.topic().equals(fault.topic()))
        .anyMatch(
            earlier -> fault.kind() != Kind.UNSAFE_DELAY_TOPIC || earlier.kind() == fault.kind());
  }

  /** Thread-safe. */
  public List<String> problems() {
    return faults.stream().map(TopicFault::message).toList();
  }
}
