package io.delayline.ops.query.watch;

import io.delayline.ops.source.TopicFollower;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Parses the records that arrive in some topics. Not thread-safe. */
public record TopicWatcher(TopicFollower follower, Set<String> deadLetterTopics)
    implements AutoCloseable {
  /** Polls for the whole duration, so that a burst is returned in few batches. */
  public List<WatchedRecord> pollFor(Duration time) {
    return pollFor(time, _ -> true);
  }

  /** Like the other method, but keeps only the matches. */
  public List<WatchedRecord> pollFor(Duration time, Predicate<WatchedRecord> filter) {
    List<WatchedRecord> arrivals = new ArrayList<>();
    follower.pollFor(
        time,
        record ->
            Optional.of(WatchedRecord.of(record, deadLetterTopics))
                .filter(filter)
                .ifPresent(arrivals::add));
    return arrivals;
  }

  @Override
  public void close() {
    follower.close();
  }
}
