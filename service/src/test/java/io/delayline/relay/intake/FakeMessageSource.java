package io.delayline.relay.intake;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.relay.intake.MessageSource.PartitionProgress;
import io.delayline.relay.intake.MessageSource.RebalanceListener;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A consumer of {@link FakeDelayTopics} that never blocks. Single-threaded like a real consumer,
 * except that any thread may inject failures.
 */
public final class FakeMessageSource implements MessageSource {
  /** Matches the real consumer's {@code max.poll.records}. */
  public static final int MAX_POLL = 500;

  private final FakeDelayTopics topics;
  private volatile boolean honoursCancels = true;
  private final Map<SourcePartition, PartitionOffsets> positions = new HashMap<>();
  private final Set<SourcePartition> moved = new HashSet<>();
  private final AtomicInteger failingPolls = new AtomicInteger();
  private final AtomicInteger failingCommits = new AtomicInteger();
  private final Map<SourcePartition, Instant> inheritedRegularSince = new HashMap<>();
  private Supplier<Instant> lastIrregular = () -> Instant.MAX;
  private InstantSource wall = InstantSource.fixed(Instant.MAX);
  private int maxPoll = MAX_POLL;
  private boolean commitHasFailed;
  private Map<SourcePartition, PartitionOffsets> acknowledged = new HashMap<>();
  private @Nullable RebalanceListener listener;

  FakeMessageSource(FakeDelayTopics topics) {
    this.topics = topics;
  }

  /** Limits the records of later polls, as Kafka may while more records are available. */
  public void limitPolls(int records) {
    maxPoll = records;
  }

  /** Makes the next {@code times} polls throw. */
  public void failPolls(int times) {
    failingPolls.set(times);
  }

  /** Makes the next {@code times} commits fail; synchronous ones throw. */
  public void failCommits(int times) {
    failingCommits.set(times);
  }

  /** Simulates a crash: the member loses its partitions without a callback. */
  public void crash() {
    listener = null;
    positions.clear();
    topics.expel(this);
  }

  @Override
  public Duration session() {
    return Duration.ofSeconds(10);
  }

  @Override
  public void reportIrregularRecords(Supplier<Instant> last, InstantSource clock) {
    lastIrregular = last;
    wall = clock;
  }

  Instant regularSince(SourcePartition partition) {
    return Collections.max(
        List.of(inheritedRegularSince.getOrDefault(partition, Instant.MAX), lastIrregular.get()));
  }

  @Override
  public void join(RebalanceListener currentListener) {
    if (listener == null) {
      listener = currentListener;
      topics.join(this);
    }
  }

  @Override
  public void leave() {
    RebalanceListener currentListener = listener;
    if (currentListener == null) {
      return;
    }
    if (!positions.isEmpty()) {
      currentListener.revoked(List.copyOf(positions.keySet()));
    }
    crash();
  }

  @Override
  public List<SourceRecord> poll(Set<SourcePartition> paused, Duration wait) {
    return pollGroup() ? read(paused) : List.of();
  }

  @Override
  public void keepAlive(Duration wait) {
    pollGroup();
  }

  /** Applies pending rebalances. Returns false if this consumer has not joined. */
  private boolean pollGroup() {
    if (takeOne(failingPolls)) {
      throw new ServiceUnavailableException("injected poll failure");
    }
    RebalanceListener currentListener = listener;
    if (currentListener != null) {
      rebalance(currentListener);
    }
    return currentListener != null;
  }

  @Override
  public void commit(Map<SourcePartition, PartitionOffsets> next, boolean wait) {
    boolean failing = takeOne(failingCommits);
    commitHasFailed |= failing && !wait;
    if (!failing) {
      topics.commit(this, next);
      acknowledge(next);
    }
    if (wait && (failing || !topics.owned(this).containsAll(next.keySet()))) {
      throw new ServiceUnavailableException("commit rejected");
    }
  }

  @Override
  public Map<SourcePartition, PartitionOffsets> changedPositions() {
    Map<SourcePartition, PartitionOffsets> changed = new HashMap<>(positions);
    changed.keySet().retainAll(moved);
    moved.clear();
    return changed;
  }

  @Override
  public Map<SourcePartition, PartitionOffsets> acknowledged() {
    Map<SourcePartition, PartitionOffsets> taken = acknowledged;
    acknowledged = new HashMap<>();
    return taken;
  }

  @Override
  public boolean commitHasFailed() {
    boolean failed = commitHasFailed;
    commitHasFailed = false;
    return failed;
  }

  @Override
  public Map<SourcePartition, PartitionProgress> readGroupProgress() {
    return topics.progress();
  }

  @Override
  public int groupSize() {
    return topics.memberCount();
  }

  @Override
  public Optional<Set<String>> otherMembers() {
    return topics.otherMembers(this);
  }

  @Override
  public boolean membersSupportLanes() {
    return topics.membersSupportLanes();
  }

  /** Sets what the member's client id says. */
  public void honoursCancels(boolean honours) {
    honoursCancels = honours;
  }

  boolean honoursCancels() {
    return honoursCancels;
  }

  @Override
  public boolean membersHonourCancels() {
    return topics.membersHonourCancels();
  }

  @Override
  public void close() {
    leave();
  }

  private void acknowledge(Map<SourcePartition, PartitionOffsets> next) {
    Collection<SourcePartition> owned = topics.owned(this);
    next.forEach((partition, offset) -> {
      if (owned.contains(partition)) {
        acknowledged.merge(partition, offset, PartitionOffsets::max);
      }
    });
  }

  private void rebalance(RebalanceListener currentListener) {
    if (!topics.isMember(this)) {
      loseAll(currentListener);
      topics.join(this);
    }
    Collection<SourcePartition> surplus = topics.surplus(this);
    if (!surplus.isEmpty()) {
      currentListener.revoked(surplus);
      positions.keySet().removeAll(surplus);
      topics.release(this, surplus);
      return; // Free partitions are assigned at the next poll.
    }
    List<SourcePartition> taken = topics.assignFree(this);
    if (!taken.isEmpty()) {
      taken.forEach(partition ->
          inheritedRegularSince.put(
              partition, topics.regularSince(partition).orElseGet(wall::instant)));
      taken.forEach(
          partition -> positions.put(partition, topics.committedOffsets(partition).forNextOwner()));
      taken.stream()
          .filter(partition ->
              !PartitionOffsets.at(topics.committed(partition)).equals(positions.get(partition)))
          .forEach(moved::add);
      currentListener.assigned(taken);
    }
  }

  private void loseAll(RebalanceListener currentListener) {
    List<SourcePartition> lost = List.copyOf(positions.keySet());
    positions.clear();
    if (!lost.isEmpty()) {
      currentListener.lost(lost);
    }
  }

  private List<SourceRecord> read(Set<SourcePartition> paused) {
    List<SourceRecord> all = new ArrayList<>();
    positions.forEach((partition, position) -> {
      if (!paused.contains(partition)) {
        long next = fetch(partition, position.next(), all);
        move(
            partition,
            new PartitionOffsets(
                next, position.readAhead(), position.settled(), position.requests()));
        all.removeIf(record ->
            RecordingGroupMember.partition(record).equals(partition)
                && (PartitionOffsets.wasReadAhead(record, position.readAhead())
                    || position.settled().contains(record)));
      }
    });
    return all;
  }

  @Override
  public ReadAheadBatch readAhead(Set<SourcePartition> partitions, Duration wait) {
    List<SourceRecord> all = new ArrayList<>();
    positions.forEach((partition, position) -> {
      if (partitions.contains(partition)) {
        move(
            partition,
            new PartitionOffsets(
                position.next(),
                fetch(partition, position.readAhead(), all),
                position.settled(),
                position.requests()));
      }
    });
    boolean caughtUp = all.size() < maxPoll;
    all.removeIf(record ->
        Objects.requireNonNull(positions.get(RecordingGroupMember.partition(record)))
            .settled()
            .contains(record));
    return ReadAheadBatch.of(all, caughtUp);
  }

  /** Adds records until the poll is full, and returns the offset to continue at. */
  private long fetch(SourcePartition partition, long from, List<SourceRecord> poll) {
    long end = topics.readableEnd(partition);
    List<SourceRecord> records = topics.read(partition, from, maxPoll - poll.size());
    records.removeIf(record -> record.origin().offset() >= end);
    poll.addAll(records);
    long next = records.isEmpty() ? from : records.getLast().origin().offset() + 1;
    return poll.size() < maxPoll ? Math.max(next, end) : next;
  }

  private void move(SourcePartition partition, PartitionOffsets to) {
    if (!to.equals(positions.replace(partition, to))) {
      moved.add(partition);
    }
  }

  private static boolean takeOne(AtomicInteger left) {
    return left.getAndUpdate(n -> Math.max(0, n - 1)) > 0;
  }
}
