package io.delayline.ops.query.find;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;

/** Runs the {@link UnindexedIdSearch} for each meaning of an id at most once. Not thread-safe. */
public final class UnindexedIdScans {

  /**
   * The scan time for a text that can also be a {@code delayed-id}. It is short, because a {@code
   * delayed-id} is found without a scan.
   */
  private static final Duration BEFORE_DELAYED_ID = Duration.ofSeconds(2);

  private final FindSources sources;
  private final FindOptions options;
  private final boolean mayBeDelayedId;
  private final Map<IndexKey, UnindexedIdSearch> scans = new HashMap<>();

  public UnindexedIdScans(FindSources sources, List<IdSelector> meanings, FindOptions options) {
    this.sources = sources;
    this.options = options;
    this.mayBeDelayedId = meanings.stream().anyMatch(meaning -> meaning.due() != null);
  }

  /** Returns the messages that {@link #of} finds, latest first. */
  public List<IndexedMessage> messages(IdSelector selector) {
    return of(selector).map(UnindexedIdSearch::records).orElse(List.of());
  }

  /** Returns empty if the id index or a due time makes a scan unnecessary. */
  Optional<UnindexedIdSearch> of(IdSelector selector) {
    return selector.due() != null || sources.isIndexed(selector.topic())
        ? Optional.empty()
        : Optional.of(scans.computeIfAbsent(selector.key(), this::scan));
  }

  private UnindexedIdSearch scan(IndexKey key) {
    if (!mayBeDelayedId) {
      return UnindexedIdSearch.run(sources, key, options);
    }
    try {
      return UnindexedIdSearch.run(
          sources, key, new FindOptions(false, false, false, options.since(), BEFORE_DELAYED_ID));
    } catch (ConfigurationException | ServiceUnavailableException | KafkaException e) {
      // The table alone can answer for a delayed-id.
      return new UnindexedIdSearch(
          List.of(),
          List.of(),
          List.of(),
          List.of(MessageStatusText.noKafka(String.valueOf(e.getMessage()))));
    }
  }
}
