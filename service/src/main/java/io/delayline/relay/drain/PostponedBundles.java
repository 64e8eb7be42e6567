package io.delayline.relay.drain;

import io.delayline.codec.BundlePacker;
import io.delayline.model.Route;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourcePartition;
import io.delayline.relay.DeliveryHold;
import io.delayline.relay.drain.DeadLetterWaits.Wait;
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
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Keeps the bundles of one queue invisible while a {@link DeliveryHold} holds their messages back,
 * or their {@linkplain DeadLetterWaits dead letters fail}, and then makes them visible. Only the
 * receipt handles stay in memory. If this replica fails, SQS returns the bundles after their
 * visibility timeout.
 *
 * <p>A bundle becomes visible as soon as one of its targets resumes. Bundles beyond the {@link
 * InFlightShare} do so too, and are then requeued with a delay, which can outlast their wait. That
 * happens to the targets that have the most bundles here. Thread-safe.
 */
public final class PostponedBundles implements LoopStep {
  /**
   * The timeout grows with the wait: a long one saves calls, but a crash then delays its bundles.
   */
  private static final int MAX_VISIBILITY_SECONDS = 300;

  private static final Duration RENEW_BELOW = Duration.ofSeconds(6);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

  /** A probe is renewed this much sooner than a lease, so that its retry needs no renewal. */
  private static final Duration PROBE_MARGIN = Duration.ofSeconds(1);

  /** Arbitrary: a new bundle ends the sleep. */
  private static final Duration IDLE_SLEEP = Duration.ofSeconds(10);

  /** As many as the concurrent calls take, so that an iteration lasts only as long as one call. */
  private static final int BUNDLES_PER_ITERATION = Tuning.RENEWAL_CALLS * DelayQueue.MAX_BATCH;

  /** Few enough that the receivers also keep up with the bundles that become due meanwhile. */
  private static final int EVICTIONS_PER_ITERATION = 100;

  /** What a bundle waits for. */
  private sealed interface Reason {}

  /**
   * @param partitions the partitions of the unsettled records if all of them hold their messages
   */
  private record Held(List<SourcePartition> partitions, long dueSecond) implements Reason {}

  private record DeadLetters(Wait shared) implements Reason {}

  /**
   * @param targets the sorted targets of the bundle's unsettled records
   * @param addedAt the monotonic time at which the bundle was postponed
   * @param deadline the monotonic time until which the bundle is certain to be invisible
   */
  private record Postponed(
      ReceivedMessage incoming, List<String> targets, Reason reason, long addedAt, long deadline) {
    Postponed until(long time) {
      return new Postponed(incoming, targets, reason, addedAt, time);
    }

    boolean isProbe() {
      return reason instanceof DeadLetters(Wait wait) && wait.hasProbe(incoming.messageId());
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
  private final DeadLetterWaits deadLetters;
  private final LeaseTimes times;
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
      BundlePacker packer,
      LeaseTimes times,
      InFlightShare share,
      ClockSkewMonitor clock,
      Host host,
      Sleeper sleeper) {
    this.queue = queue;
    this.hold = hold;
    this.deadLetters = new DeadLetterWaits(packer, times.duration(), host.nanos());
    this.times = times;
    this.share = share;
    this.clock = clock;
    this.host = host;
    this.sleeper = sleeper;
  }

  /** Returns whether a lease's bundle is held back, or shares a wait for a dead-letter topic. */
  boolean waits(BundleLease lease) {
    return isHeldBack(lease) || deadLetters.find(lease).isPresent();
  }

  /** Returns whether every unsettled record of a lease is held back. */
  private boolean isHeldBack(BundleLease lease) {
    return lease.contents() instanceof LeaseContents.Records
        && lease.unsettled().stream().map(lease::message).allMatch(hold::appliesTo)
        && (holdsTargets(lease.unsettledTargets(), dueSecondOf(lease))
            || !heldPartitions(lease).isEmpty());
  }

  private boolean stillWaits(Postponed bundle) {
    return switch (bundle.reason()) {
      case Held(List<SourcePartition> partitions, long second) ->
          holdsTargets(bundle.targets(), second) || holdsPartitions(partitions, second);
      case DeadLetters(Wait wait) -> wait.lasts();
    };
  }

  private Held heldBy(BundleLease lease) {
    return new Held(heldPartitions(lease), dueSecondOf(lease));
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

  /**
   * Returns whether a bundle that waits may be added although others have used the share up. It
   * then displaces one of theirs, and the share is exceeded by at most a tenth meanwhile. Targets
   * with similar numbers do not displace each other, which would only cost calls. A probe keeps its
   * place.
   *
   * @param failed the failed bundles that are in flight
   */
  boolean makesRoomFor(BundleLease lease, int failed) {
    int used = size() + failed;
    int limit = share.limit(used);
    return mayKeepBundles()
        && used <= limit + limit / 10
        && waits(lease)
        && (isProbe(lease)
            || usage.count(lease.unsettledTargets())
                < Math.max(usage.highest(), failed - size()) * 3 / 4);
  }

  /** Takes over the bundle of a lease if it has to wait, and returns whether it did. */
  boolean tryAdd(BundleLease lease, Instant wallTime) {
    if (!mayKeepBundles()) {
      return false;
    }
    // A bundle that is not due yet may still be delivered.
    Optional<Wait> wait =
        lease.due().filter(wallTime::isBefore).isPresent()
            ? Optional.empty()
            : deadLetters.join(lease);
    if (wait.isEmpty() && !isHeldBack(lease)) {
      return false;
    }
    long now = host.nanos().getAsLong();
    Reason reason = wait.<Reason>map(DeadLetters::new).orElseGet(() -> heldBy(lease));
    var bundle = new Postponed(lease.incoming(), lease.unsettledTargets(), reason, now, now);
    OptionalLong deadline = lease.detach(RENEW_BELOW);
    boolean wasIdle = bundles.isEmpty();
    deadline.ifPresent(time -> bundles.add(bundle.until(time)));
    if (wasIdle) {
      sleeper.wake();
    }
    return deadline.isPresent();
  }

  private boolean isProbe(BundleLease lease) {
    return deadLetters
        .find(lease)
        .filter(it -> it.hasProbe(lease.incoming().messageId()))
        .isPresent();
  }

  /** Must be called for each lease that ends without being added. */
  void onEnded(BundleLease lease) {
    deadLetters.endProbe(lease.incoming().messageId());
  }

  /**
   * Passes on the probes that are due for a retry, each with its deadline. Only the thread that
   * runs the loop may call this.
   */
  void takeDueProbes(ObjLongConsumer<ReceivedMessage> retry) {
    long now = host.nanos().getAsLong();
    for (Postponed bundle : List.copyOf(bundles)) {
      if (bundle.reason() instanceof DeadLetters(Wait wait)
          && bundle.isProbe()
          && wait.isRetryDue()
          && renewalTime(bundle) - now > 0
          && mayKeepBundles()) {
        bundles.remove(bundle);
        retry.accept(bundle.incoming().withBody(wait.probeBody()), bundle.deadline());
      }
    }
  }

  /** Returns the SQS delay for a waiting bundle that does not fit the in-flight quota. */
  Duration requeueDelay(BundleLease lease, Duration shortest) {
    long waited =
        isHeldBack(lease)
            ? heldSeconds(lease.unsettledTargets(), heldPartitions(lease))
            : deadLetters.find(lease).map(wait -> wait.waited().toSeconds()).orElse(0L);
    return Duration.ofSeconds(Math.clamp(waited, shortest.toSeconds(), Route.MAX_DELAY_SECONDS));
  }

  private long waitedSeconds(List<String> targets, Reason reason) {
    return switch (reason) {
      case Held held -> heldSeconds(targets, held.partitions());
      case DeadLetters(Wait wait) -> wait.waited().toSeconds();
    };
  }

  /** The shortest wait counts, so that no target is delayed for as long as another has waited. */
  private long heldSeconds(List<String> targets, List<SourcePartition> partitions) {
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
    deadLetters.removeEnded();
    boolean keeps = mayKeepBundles();
    long copyAge = BundleCopier.copyAge(queue).toNanos();
    List<Postponed> waiting = new ArrayList<>();
    List<Postponed> ready = new ArrayList<>();
    for (Postponed bundle : List.copyOf(bundles)) {
      boolean isYoung = now - bundle.addedAt() < copyAge;
      (keeps && isYoung && stillWaits(bundle) ? waiting : ready).add(bundle);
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
            .sorted(
                Comparator.comparing(Postponed::isProbe)
                    .thenComparingLong(bundle -> -usage.count(bundle.targets())))
            .limit(Math.min(excess, EVICTIONS_PER_ITERATION))
            .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private Duration renewalTimeout(List<Postponed> batch) {
    long waited =
        batch.stream()
            .mapToLong(each -> waitedSeconds(each.targets(), each.reason()))
            .min()
            .orElse(0);
    long longest = Math.min(MAX_VISIBILITY_SECONDS, BundleCopier.copyAge(queue).toSeconds());
    return Duration.ofSeconds(Math.max(Math.min(waited, longest), times.duration().toSeconds()));
  }

  private long renewalTime(Postponed bundle) {
    Duration left = bundle.isProbe() ? times.renewBelow().plus(PROBE_MARGIN) : RENEW_BELOW;
    return bundle.deadline() - left.toNanos();
  }

  /**
   * Returns the bundles that are about to become visible, and fills the last call with the next.
   */
  private List<Postponed> toRenew(List<Postponed> waiting, long now) {
    long expiring = waiting.stream().filter(bundle -> renewalTime(bundle) - now <= 0).count();
    return waiting.stream()
        .sorted(Comparator.comparingLong(bundle -> renewalTime(bundle) - now))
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
