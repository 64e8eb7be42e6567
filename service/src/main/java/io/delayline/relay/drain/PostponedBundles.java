package io.delayline.relay.drain;

import io.delayline.model.Route;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourcePartition;
import io.delayline.relay.DeliveryHold;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Host;
import io.delayline.runtime.LoopStep;
import io.delayline.runtime.ParallelCalls;
import io.delayline.runtime.Sleeper;
import io.delayline.runtime.Tuning;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Keeps the bundles of one queue invisible while a {@link DeliveryHold} holds their messages back,
 * and then makes them visible. Only the receipt handles stay in memory. If this replica fails, SQS
 * returns the bundles after their visibility timeout.
 *
 * <p>A bundle becomes visible as soon as one of its targets resumes. Bundles beyond the {@link
 * InFlightShare} do so too, and are then requeued with a delay, which can outlast their wait. That
 * happens to the targets that have the most bundles here. Thread-safe.
 */
public final class PostponedBundles implements LoopStep {
  /**
   * The timeout grows with the wait: a long one saves calls, but a crash then delays its bundles.
   */
  private static final int MIN_VISIBILITY_SECONDS = 15;

  private static final int MAX_VISIBILITY_SECONDS = 300;
  private static final Duration RENEW_BELOW = Duration.ofSeconds(6);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

  /**
   * SQS keeps a message invisible for at most 12 hours after its receipt, and deletes it after its
   * retention. A bundle that has waited this long is therefore received again and copied.
   */
  private static final Duration COPY_AFTER = Duration.ofHours(6);

  /** Arbitrary: a new bundle ends the sleep. */
  private static final Duration IDLE_SLEEP = Duration.ofSeconds(10);

  /** As many as the concurrent calls take, so that an iteration lasts only as long as one call. */
  private static final int BUNDLES_PER_ITERATION = Tuning.RENEWAL_CALLS * DelayQueue.MAX_BATCH;

  /** Few enough that the receivers also keep up with the bundles that become due meanwhile. */
  private static final int EVICTIONS_PER_ITERATION = 100;

  /**
   * @param targets the sorted targets of the bundle's unsettled records
   * @param partitions the partitions of these records if all of them hold their messages
   * @param addedAt the monotonic time at which the bundle was postponed
   * @param deadline the monotonic time until which the bundle is certain to be invisible
   */
  private record Postponed(
      ReceivedMessage incoming,
      List<String> targets,
      List<SourcePartition> partitions,
      long dueSecond,
      long addedAt,
      long deadline) {
    Postponed until(long time) {
      return new Postponed(incoming, targets, partitions, dueSecond, addedAt, time);
    }
  }

  /** The number of waiting bundles for each combination of targets, and the highest of them. */
  private record Usage(Map<List<String>, Long> counts, long highest) {
    static Usage of(List<Postponed> waiting) {
      Map<List<String>, Long> counts =
          waiting.stream()
              .collect(Collectors.groupingBy(Postponed::targets, Collectors.counting()));
      return new Usage(counts, counts.values().stream().reduce(0L, Math::max));
    }

    long count(List<String> targets) {
      return counts.getOrDefault(targets, 0L);
    }
  }

  private final DelayQueue queue;
  private final DeliveryHold hold;
  private final InFlightShare share;
  private final ClockSkewMonitor clock;
  private final Host host;
  private final Sleeper sleeper;
  private final Set<Postponed> bundles = Collections.synchronizedSet(new LinkedHashSet<>());
  private volatile Usage usage = Usage.of(List.of());
  private volatile boolean stopping;

  public PostponedBundles(
      DelayQueue queue,
      DeliveryHold hold,
      InFlightShare share,
      ClockSkewMonitor clock,
      Host host,
      Sleeper sleeper) {
    this.queue = queue;
    this.hold = hold;
    this.share = share;
    this.clock = clock;
    this.host = host;
    this.sleeper = sleeper;
  }

  /** Returns whether every unsettled record of a lease is held back. */
  boolean isHeldBack(BundleLease lease) {
    return lease.contents() instanceof LeaseContents.Records
        && lease.unsettled().stream().map(lease::message).allMatch(hold::appliesTo)
        && (holdsTargets(targetsOf(lease), dueSecondOf(lease)) || !heldPartitions(lease).isEmpty());
  }

  private boolean isHeldBack(Postponed bundle) {
    return holdsTargets(bundle.targets(), bundle.dueSecond())
        || holdsPartitions(bundle.partitions(), bundle.dueSecond());
  }

  private boolean holdsTargets(List<String> targets, long second) {
    return targets.stream().allMatch(target -> hold.holdsBack(target, second));
  }

  private boolean holdsPartitions(List<SourcePartition> partitions, long second) {
    return !partitions.isEmpty()
        && partitions.stream().allMatch(partition -> hold.holdsBack(partition, second));
  }

  /** Returns the partitions of the unsettled records if all of them are held back, or else none. */
  private List<SourcePartition> heldPartitions(BundleLease lease) {
    List<SourcePartition> partitions =
        lease.unsettled().stream()
            .map(index -> SourcePartition.of(lease.message(index).source().origin()))
            .distinct()
            .toList();
    return holdsPartitions(partitions, dueSecondOf(lease)) ? partitions : List.of();
  }

  private static long dueSecondOf(BundleLease lease) {
    return lease.due().orElseThrow().getEpochSecond();
  }

  /** Returns whether a waiting bundle is so old that it must be sent again. */
  boolean needsCopy(BundleLease lease, Instant now) {
    return lease.incoming().sentAt().isBefore(now.minus(COPY_AFTER)) && isHeldBack(lease);
  }

  /** The names are interned, because thousands of bundles repeat them. */
  private static List<String> targetsOf(BundleLease lease) {
    return lease.unsettled().stream()
        .map(index -> lease.message(index).target().topic())
        .distinct()
        .sorted()
        .map(String::intern)
        .toList();
  }

  /**
   * Returns whether a bundle that is held back may be added although others have used the share up.
   * It then displaces one of theirs, and the share is exceeded by at most a tenth meanwhile.
   * Targets with similar numbers do not displace each other, which would only cost calls.
   *
   * @param failed the failed bundles that are in flight
   */
  boolean makesRoomFor(BundleLease lease, int failed) {
    int used = size() + failed;
    int limit = share.limit(used);
    return mayKeepBundles()
        && used <= limit + limit / 10
        && isHeldBack(lease)
        && usage.count(targetsOf(lease)) < Math.max(usage.highest(), failed - size()) * 3 / 4;
  }

  /** Takes over the bundle of a lease if it is held back, and returns whether it did. */
  boolean tryAdd(BundleLease lease) {
    if (!mayKeepBundles() || !isHeldBack(lease)) {
      return false;
    }
    long now = host.nanos().getAsLong();
    var bundle =
        new Postponed(
            lease.incoming(),
            targetsOf(lease),
            heldPartitions(lease),
            dueSecondOf(lease),
            now,
            now);
    OptionalLong deadline = lease.detach(RENEW_BELOW);
    boolean wasIdle = bundles.isEmpty();
    deadline.ifPresent(time -> bundles.add(bundle.until(time)));
    if (wasIdle) {
      sleeper.wake();
    }
    return deadline.isPresent();
  }

  /** Returns the SQS delay for a waiting bundle that does not fit the in-flight quota. */
  Duration requeueDelay(BundleLease lease, Duration shortest) {
    long waited = waitedSeconds(targetsOf(lease), heldPartitions(lease));
    return Duration.ofSeconds(Math.clamp(waited, shortest.toSeconds(), Route.MAX_DELAY_SECONDS));
  }

  /** The shortest wait counts, so that no target is delayed for as long as another has waited. */
  private long waitedSeconds(List<String> targets, List<SourcePartition> partitions) {
    return Math.max(
        targets.stream().mapToLong(each -> hold.waited(each).toSeconds()).min().orElse(0),
        partitions.stream().mapToLong(each -> hold.waited(each).toSeconds()).min().orElse(0));
  }

  public int size() {
    return bundles.size();
  }

  /** Starts to leave all bundles to the other replicas. */
  public void stop() {
    stopping = true;
    sleeper.wake();
  }

  private boolean mayKeepBundles() {
    return !stopping && clock.isTrusted();
  }

  @Override
  public boolean runOnce() throws InterruptedException {
    long now = host.nanos().getAsLong();
    bundles.removeIf(bundle -> bundle.deadline() - now <= 0); // Another replica may have it.
    boolean keeps = mayKeepBundles();
    List<Postponed> waiting = new ArrayList<>();
    List<Postponed> ready = new ArrayList<>();
    for (Postponed bundle : List.copyOf(bundles)) {
      boolean isYoung = now - bundle.addedAt() < COPY_AFTER.toNanos();
      (keeps && isYoung && isHeldBack(bundle) ? waiting : ready).add(bundle);
    }
    usage = Usage.of(waiting);
    Set<Postponed> evicted = toEvict(waiting);
    waiting.removeAll(evicted);
    ready.addAll(evicted);
    int changed =
        changeVisibility(toRenew(waiting, now), this::renewalTimeout)
            + changeVisibility(ready, _ -> Duration.ZERO);
    if (changed < BUNDLES_PER_ITERATION) {
      sleeper.sleep(waiting.isEmpty() && ready.isEmpty() ? IDLE_SLEEP : CHECK_INTERVAL);
    }
    return true;
  }

  /** The share is exceeded after the group has grown, or a bundle has displaced another. */
  private Set<Postponed> toEvict(List<Postponed> waiting) {
    int excess = waiting.size() - share.limit(waiting.size());
    return excess <= 0
        ? Set.of()
        : waiting.stream()
            .sorted(Comparator.comparingLong(bundle -> -usage.count(bundle.targets())))
            .limit(Math.min(excess, EVICTIONS_PER_ITERATION))
            .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private Duration renewalTimeout(List<Postponed> batch) {
    long waited =
        batch.stream()
            .mapToLong(each -> waitedSeconds(each.targets(), each.partitions()))
            .min()
            .orElse(0);
    return Duration.ofSeconds(Math.clamp(waited, MIN_VISIBILITY_SECONDS, MAX_VISIBILITY_SECONDS));
  }

  /**
   * Returns the bundles that are about to become visible, and fills the last call with the next.
   */
  private static List<Postponed> toRenew(List<Postponed> waiting, long now) {
    long expiring =
        waiting.stream().filter(bundle -> bundle.deadline() - now < RENEW_BELOW.toNanos()).count();
    return waiting.stream()
        .sorted(Comparator.comparingLong(bundle -> bundle.deadline() - now))
        .limit(Math.ceilDiv(expiring, DelayQueue.MAX_BATCH) * DelayQueue.MAX_BATCH)
        .toList();
  }

  /** Returns the number of bundles that need no further attempt. */
  private int changeVisibility(List<Postponed> chosen, Function<List<Postponed>, Duration> timeout)
      throws InterruptedException {
    List<List<Postponed>> batches =
        chosen.stream()
            .limit(BUNDLES_PER_ITERATION)
            .gather(Gatherers.windowFixed(DelayQueue.MAX_BATCH))
            .toList();
    return ParallelCalls.map(
            host, Tuning.RENEWAL_CALLS, batches, batch -> call(batch, timeout.apply(batch)), 0)
        .stream()
        .mapToInt(Integer::intValue)
        .sum();
  }

  private int call(List<Postponed> batch, Duration timeout) {
    long deadline = host.nanos().getAsLong() + timeout.toNanos();
    List<SendOutcome> outcomes =
        queue.changeVisibility(batch.stream().map(Postponed::incoming).toList(), timeout);
    int finished = 0;
    for (int i = 0; i < batch.size(); i++) {
      Postponed bundle = batch.get(i);
      if (!(outcomes.get(i) instanceof SendOutcome.Retriable)) {
        finished++;
        bundles.remove(bundle);
      }
      if (outcomes.get(i) instanceof SendOutcome.Settled && timeout.isPositive()) {
        bundles.add(bundle.until(deadline));
      }
    }
    return finished;
  }
}
