package io.delayline.adapter.kafka;

import io.delayline.model.PrintableText;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a replica's clients in the cluster that they reached first. Kafka's clients bootstrap again
 * when all brokers are gone, and accept whichever cluster then answers. Thread-safe.
 */
public final class ClusterPin {
  /** Consumers and producers have their own settings, so each kind has its own first cluster. */
  public enum Client {
    CONSUMER,
    PRODUCER
  }

  /** Accepts every cluster. */
  static final ClusterPin NONE = new ClusterPin(null);

  private final Map<Client, String> first = new ConcurrentHashMap<>();
  private final AtomicBoolean hasChanged = new AtomicBoolean();
  private final @Nullable Consumer<String> onChange;

  /**
   * @param onChange is told once, on a client's thread, that another cluster has answered
   */
  public ClusterPin(@Nullable Consumer<String> onChange) {
    this.onChange = onChange;
  }

  /**
   * Returns false from the first sight of another cluster on.
   *
   * @param cluster the id in a client's metadata; null until a broker has answered
   */
  public boolean accepts(Client client, @Nullable String cluster) {
    if (onChange != null && cluster != null) {
      String expected = first.computeIfAbsent(client, _ -> cluster);
      if (!expected.equals(cluster) && !hasChanged.getAndSet(true)) {
        onChange.accept(
            PrintableText.sanitize(
                "the brokers' addresses now lead to the Kafka cluster %s instead of %s, where the replica could repeat or misdeliver messages"
                    .formatted(cluster, expected),
                500));
      }
    }
    return !hasChanged();
  }

  public boolean hasChanged() {
    return hasChanged.get();
  }
}
