package io.delayline.runtime;

import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects to a service at startup, retrying with backoff and logging each change of state once.
 */
public final class StartupConnector {
  private static final Logger log = LoggerFactory.getLogger(StartupConnector.class);
  private static final Backoff RETRY = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(5));

  /**
   * How long rejected access is retried. Wrong credentials must end the process within a minute.
   */
  private static final Duration REJECTION_TIMEOUT = Duration.ofSeconds(30);

  private final ReplicaLifecycle lifecycle;
  private final LongSupplier nanos;
  private final RandomGenerator random = RandomGenerator.getDefault();
  private final Set<String> connected = new HashSet<>();
  private volatile String waitingFor = "";

  public StartupConnector(ReplicaLifecycle lifecycle) {
    this(lifecycle, System::nanoTime);
  }

  StartupConnector(ReplicaLifecycle lifecycle, LongSupplier nanos) {
    this.lifecycle = lifecycle;
    this.nanos = nanos;
  }

  /** The readiness message while a service is unavailable. */
  public Optional<String> waitingFor() {
    return waitingFor.isEmpty() ? Optional.empty() : Optional.of(waitingFor);
  }

  /**
   * Retries until the connection succeeds; returns empty if a stop is requested first.
   *
   * @throws ConfigurationException if retrying cannot help, or access is still rejected after 30 s
   */
  public <T> Optional<T> connect(String service, Supplier<T> open) throws InterruptedException {
    OptionalLong rejectedSince = OptionalLong.empty();
    for (int failures = 1; !lifecycle.stopRequested(); failures++) {
      try {
        T opened = open.get();
        waitingFor = "";
        if (connected.add(service) || failures > 1) {
          log.info("Connected to {}", service);
        }
        return Optional.of(opened);
      } catch (RuntimeException e) {
        if (e instanceof AccessRejectedException) {
          rejectedSince = OptionalLong.of(rejectedSince.orElseGet(nanos));
          if (nanos.getAsLong() - rejectedSince.getAsLong() >= REJECTION_TIMEOUT.toNanos()) {
            throw e;
          }
        } else if (e instanceof ConfigurationException) {
          throw e;
        }
        if (failures == 1) {
          log.warn(
              "waiting for {}: {}. Start-up keeps retrying; check the endpoint, the network path"
                  + " and the credentials.",
              service,
              String.valueOf(e.getMessage()).replaceAll("\\.$", ""));
        }
        waitingFor = "waiting for " + service;
        if (lifecycle.awaitStop(RETRY.jittered(failures, random))) {
          return Optional.empty();
        }
      }
    }
    return Optional.empty();
  }
}
