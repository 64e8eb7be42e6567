package io.delayline.sim.harness.fake;

import io.delayline.model.SendOutcome;
import io.delayline.relay.promote.TickQueue;
import io.delayline.sim.harness.Safeguard;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.RemoteOperation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One process's tick queue client, with simulated latency and faults. */
public final class SimTickQueue implements TickQueue {
  private static final Pattern SHARD = Pattern.compile("\"shard\":(\\d+)");

  /** The queue's retention in seconds, which also applies to messages in flight. */
  private static final double RETENTION = 3_600;

  private final RemoteCallSimulator calls;
  private final SimEnvironment env;
  private final TickQueue queue;

  /** When the lease of each shard's last assignment ends, unless the process has released it. */
  private final Map<Integer, Double> leaseEnds = new TreeMap<>();

  public SimTickQueue(RemoteCallSimulator calls) {
    this.calls = calls;
    this.env = calls.env();
    this.queue = env.ticks();
  }

  @Override
  public SendOutcome send(OutgoingTick posting) {
    OutgoingTick posted =
        env.isDisabled(Safeguard.DEDUPLICATION)
            ? new OutgoingTick(
                posting.group(), "x" + env.scheduler().random().nextLong(), posting.body())
            : posting;
    return callWithOneEntry(RemoteOperation.POST_TICK, posted, queue::send);
  }

  private <T> SendOutcome callWithOneEntry(
      RemoteOperation operation, T entry, java.util.function.Function<T, SendOutcome> effect) {
    UnaryOperator<SendOutcome> wakePoll =
        outcome -> {
          env.tickPolls().wakeAt(env.scheduler().now() + 1);
          return outcome;
        };
    return calls
        .batch(
            operation,
            List.of(entry),
            entries -> entries.stream().map(effect).map(wakePoll).toList())
        .getFirst();
  }

  @Override
  public Optional<ReceivedTick> receive(Duration wait, Duration visibility) {
    double start = env.now();
    Optional<ReceivedTick> received =
        calls.longPoll(
            RemoteOperation.RECEIVE_TICK,
            env.tickPolls(),
            wait,
            () -> take(visibility),
            Optional.<ReceivedTick>empty());
    received.ifPresent(message -> noteLease(message, start, visibility));
    return received;
  }

  private void noteLease(ReceivedTick message, double start, Duration visibility) {
    shardOf(message)
        .ifPresent(shard ->
            leaseEnds.put(
                shard,
                visibility.isZero()
                    ? Double.MAX_VALUE
                    : start + SimEnvironment.seconds(visibility)));
  }

  /** The shards whose assignments the process has held until their leases expired. */
  public Stream<Integer> shardsWithExpiredLeases() {
    return leaseEnds.entrySet().stream()
        .filter(end -> end.getValue() <= env.now())
        .map(Map.Entry::getKey);
  }

  private static Optional<Integer> shardOf(ReceivedTick message) {
    return SHARD
        .matcher(message.body())
        .results()
        .findFirst()
        .map(it -> Integer.valueOf(it.group(1)));
  }

  private Optional<ReceivedTick> take(Duration visibility) {
    Optional<ReceivedTick> received = queue.receive(Duration.ZERO, visibility);
    if (received.isPresent()) {
      wakePollsAfter(visibility);
      detectLostShard(received.get());
    }
    return received;
  }

  /**
   * A redelivered assignment means that the previous promoter lost the shard, so its page may be
   * sent again.
   */
  private void detectLostShard(ReceivedTick received) {
    if (received.receiveCount() > 1) {
      env.fleet().tookOverTick();
      shardOf(received).ifPresent(env.fleet()::lostShard);
    }
  }

  /**
   * Whether an outage has kept assignments so long that they can expire while a promoter has them.
   */
  public static boolean hasExpiringAssignments(SimEnvironment env) {
    return env.now() > RETENTION
        && Stream.concat(env.disruptions().stream(), env.faults().outages())
            .anyMatch(outage -> outage.to() - outage.from() >= RETENTION);
  }

  private void wakePollsAfter(Duration visibility) {
    env.tickPolls().wakeAt(env.scheduler().now() + visibility.toNanos() + 1);
  }

  @Override
  public SendOutcome delete(ReceivedTick message) {
    return callWithOneEntry(RemoteOperation.DELETE_TICK, message, queue::delete);
  }

  @Override
  public SendOutcome changeVisibility(ReceivedTick message, Duration visibility) {
    wakePollsAfter(visibility);
    double start = env.now();
    SendOutcome outcome =
        callWithOneEntry(
            RemoteOperation.CHANGE_TICK_VISIBILITY,
            message,
            each -> queue.changeVisibility(each, visibility));
    if (outcome instanceof SendOutcome.Settled) {
      noteLease(message, start, visibility);
    }
    return outcome;
  }
}
