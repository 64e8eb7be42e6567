package io.delayline.ops.query.find;

import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.topic.OutwardSearch;
import io.delayline.ops.fact.topic.OutwardSearch.Place;
import io.delayline.ops.source.PartitionRange;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** An {@link OutwardSearch} that ends with a warning when it fails or runs out of time. */
final class GuardedSearch {
  /**
   * What is read around a place for records that do not decide a state, such as duplicates. It
   * covers a small topic completely.
   */
  private static final long SAMPLE_BYTES = 256 << 10;

  /** A search ends as soon as it has the answer, so it can have more time than a plain scan. */
  private static final Duration MIN_TIME = Duration.ofSeconds(10);

  final Duration timeLimit;
  private final KafkaFacts kafka;
  private final String source;
  private final OutwardSearch search;
  private final long sampleBytes;
  private final Set<Place> sampled = new HashSet<>();
  private boolean hasFailed;

  GuardedSearch(
      KafkaFacts kafka,
      String source,
      Supplier<Set<String>> topics,
      Consumer<SourceRecord> visitor) {
    FindOptions options = kafka.options;
    this.kafka = kafka;
    this.source = source;
    this.timeLimit = Collections.max(List.of(options.scanTime(), MIN_TIME));
    this.sampleBytes = options.since() == null ? SAMPLE_BYTES : Long.MAX_VALUE;
    this.search = new OutwardSearch(kafka.sources.cluster(), topics, timeLimit, visitor);
  }

  boolean hasFailed() {
    return hasFailed;
  }

  List<PartitionRange> ranges() {
    return attempt(search::ranges).orElse(List.of());
  }

  boolean hasReadSince(Instant time) {
    return attempt(() -> search.hasReadSince(time)).orElse(false);
  }

  /** Returns whether a further step can find more. */
  boolean step(Place place, long reach, BooleanSupplier isFound) {
    run(() -> search.step(place, reach, isFound));
    return !isFound.getAsBoolean() && !hasReadSince(place.earliest()) && !hasFailed;
  }

  void sample(Place place) {
    if (sampled.add(place)) {
      run(() -> search.sample(place, sampleBytes));
    }
  }

  private void run(Runnable read) {
    var _ =
        attempt(() -> {
          read.run();
          return true;
        });
    if (search.isTimedOut()) {
      hasFailed = true;
      kafka.warn(MessageStatusText.timedOut(source));
    }
  }

  private <T> Optional<T> attempt(Supplier<T> read) {
    Optional<T> result = hasFailed ? Optional.empty() : kafka.check(source, read);
    hasFailed = result.isEmpty();
    return result;
  }
}
