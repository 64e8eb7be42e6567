package io.delayline.sim.harness;

import io.delayline.config.Config;
import io.delayline.model.SourcePartition;
import io.delayline.sim.harness.engine.SimProcess;
import io.delayline.sim.harness.engine.SimWallClock;
import io.delayline.sim.harness.fault.Disruption;
import io.delayline.sim.harness.fault.Disruption.Cause;
import io.delayline.sim.harness.oracle.Guarantees;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Starts, kills, pauses and stops the simulated replicas, and sets their clocks. */
public final class SimFleet {
  /** Kafka's {@code session.timeout.ms}, after which the group evicts an unresponsive member. */
  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);

  private final SimEnvironment env;
  private final Map<String, SimWallClock> clocks = new TreeMap<>();
  private final Map<String, Config> configs = new TreeMap<>();
  private final Map<String, SimReplica> running = new TreeMap<>();
  private final List<SimReplica> all = new ArrayList<>();
  private final Set<Integer> killSteps = new TreeSet<>();
  private final List<Double> timesWithoutStartedReplica = new ArrayList<>();
  private boolean hasFeatures = true;
  private int steps;
  private double lastTickTakeover;
  private long outageUntil;
  private double highestSkew;
  private OptionalDouble withoutReplicaSince = OptionalDouble.empty();
  private OptionalDouble withoutPurgesSince = OptionalDouble.empty();

  SimFleet(SimEnvironment env) {
    this.env = env;
  }

  /** Builds all replicas without features. Call this before the run. */
  public void omitFeatures() {
    hasFeatures = false;
  }

  boolean hasFeatures() {
    return hasFeatures;
  }

  /** Registers a replica whose clock is off by {@code skew} seconds. */
  public void add(String name, Config config, double skew) {
    clocks.put(
        name, new SimWallClock(env.scheduler(), Duration.ofNanos(SimEnvironment.nanos(skew))));
    configs.put(name, config);
    highestSkew = Math.max(highestSkew, skew);
  }

  /** How far ahead the clock of a working replica can have been. */
  public Duration fastestClock() {
    return Duration.ofNanos(SimEnvironment.nanos(Math.min(highestSkew, Guarantees.CLOCK_SKEW)));
  }

  public Set<String> names() {
    return clocks.keySet();
  }

  /** Every replica process started so far, including those that have ended. */
  public List<SimReplica> all() {
    return all;
  }

  public void startAll() {
    names().forEach(this::start);
  }

  public void start(String name) {
    if (running.containsKey(name)) {
      return;
    }
    if (env.scheduler().now() < outageUntil) {
      env.scheduler().at(outageUntil, () -> start(name));
      return;
    }
    SimProcess process = new SimProcess(name, clock(name));
    Config config = configs.get(name);
    if (config == null) {
      throw new IllegalArgumentException("no replica " + name);
    }
    SimReplica member = new SimReplica(env, process, config);
    running.put(name, member);
    all.add(member);
    member.start();
    note(Cause.HANDOVER);
  }

  private SimWallClock clock(String name) {
    SimWallClock clock = clocks.get(name);
    if (clock == null) {
      throw new IllegalArgumentException("no machine " + name);
    }
    return clock;
  }

  /** Sends SIGKILL and restarts the replica after the given seconds. */
  public void kill(String name, double restartAfter) {
    SimReplica member = running.get(name);
    if (member != null) {
      kill(member, restartAfter);
    }
  }

  /** Kills this particular process. Returns false if it has already ended. */
  public boolean kill(SimProcess process, double restartAfter) {
    SimReplica member = running.get(process.name());
    if (member == null || !member.process().equals(process)) {
      return false;
    }
    kill(member, restartAfter);
    return true;
  }

  /** Whether the process has read a page of rows and not yet advanced the cursor. */
  public boolean isPromoting(SimProcess process) {
    SimReplica member = running.get(process.name());
    return member != null && member.inFlight().isPromoting();
  }

  private void kill(SimReplica member, double restartAfter) {
    env.ledger().allowRereading(member.inFlight().all(), "killed");
    env.ledger()
        .addTrace(member.inFlight().all(), member.process(), "killed with the record in flight");
    member.process().end();
    running.remove(member.process().name());
    note(Cause.CRASH);
    env.scheduler().after(SESSION_TIMEOUT, member.source()::evict);
    env.at(env.now() + restartAfter, () -> start(member.process().name()));
  }

  /** SIGSTOP, and SIGCONT some seconds later. */
  public void pause(String name, double seconds) {
    SimReplica member = running.get(name);
    if (member == null) {
      return;
    }
    env.ledger().allowRereading(member.inFlight().all(), "process paused");
    member.process().pauseUntil(env.scheduler().now() + SimEnvironment.nanos(seconds));
    note(Cause.CRASH);
    env.scheduler().at(member.process().pausedUntil(), () -> note(Cause.HANDOVER));
    if (seconds > SESSION_TIMEOUT.toSeconds()) {
      env.scheduler().after(SESSION_TIMEOUT, member.source()::evict);
    }
  }

  /** Sends SIGTERM and restarts the replica the given seconds after it exits. */
  public void stop(String name, double restartAfter) {
    SimReplica member = running.get(name);
    if (member == null || member.process().stopping()) {
      return;
    }
    member.stop(() -> {
      member.source().evict();
      if (member.hasUnfinishedWrites()) {
        env.ledger().allowRereading(member.inFlight().all(), "a last write timed out");
      } else {
        env.ledger().allowDuplicate(member.pagesWithExpiredLeases(), "assignment lease expired");
      }
      member.process().end();
      running.remove(name);
      env.at(env.now() + restartAfter, () -> start(name));
    });
    note(Cause.HANDOVER);
  }

  /** The config of the first replica's next start. */
  public Config config() {
    return configs.values().iterator().next();
  }

  /** Sets the config for the replica's next start. */
  public void configure(String name, Config config) {
    configs.put(name, config);
  }

  public void postponeStarts(double seconds) {
    outageUntil = Math.max(outageUntil, env.scheduler().now() + SimEnvironment.nanos(seconds));
  }

  /** Kills all replicas and keeps them down for the given time. */
  public void outage(double seconds) {
    postponeStarts(seconds);
    for (SimReplica member : List.copyOf(running.values())) {
      kill(member, seconds + env.scheduler().random().nextDouble() * 5);
    }
  }

  /** Sets the offset of a machine's wall clock from true time. */
  public void skew(String name, double seconds) {
    highestSkew = Math.max(highestSkew, seconds);
    clock(name).skew(Duration.ofNanos(SimEnvironment.nanos(seconds)));
    note(Cause.CRASH); // The replica pauses until AWS has confirmed its clock.
  }

  /** Notes a change of the fleet, and the end of a time in which no replica could work. */
  private void note(Cause change) {
    double now = env.now();
    env.disruptions().add(new Disruption(change, now, now));
    if (running.values().stream().noneMatch(each -> each.hasStarted() && canWork(each.process()))) {
      timesWithoutStartedReplica.add(now);
    }
    if (running.values().stream().map(SimReplica::process).anyMatch(this::canWork)) {
      withoutReplicaSince.ifPresent(
          from -> env.disruptions().add(new Disruption(Cause.NO_REPLICA, from, now)));
      withoutReplicaSince = OptionalDouble.empty();
    } else if (withoutReplicaSince.isEmpty()) {
      withoutReplicaSince = OptionalDouble.of(now);
    }
    noteWaitForPurges(false);
  }

  /** A replica whose start the table has delayed joins the group only now. */
  void onFirstPurgeRead(boolean wasDelayed) {
    noteWaitForPurges(wasDelayed);
    if (wasDelayed) {
      note(Cause.HANDOVER);
    }
  }

  /** Notes the end of a time in which the table has kept all remaining replicas from starting. */
  private void noteWaitForPurges(boolean wasDelayed) {
    if (running.values().stream().noneMatch(it -> it.purges().wasRead() && canWork(it.process()))) {
      withoutPurgesSince = OptionalDouble.of(withoutPurgesSince.orElse(env.now()));
      return;
    }
    if (wasDelayed || running.values().stream().anyMatch(it -> it.purges().delaysTheStart())) {
      withoutPurgesSince.ifPresent(
          from -> env.disruptions().add(new Disruption(Cause.NO_REPLICA, from, env.now())));
    }
    withoutPurgesSince = OptionalDouble.empty();
  }

  /** Whether no replica could consume during an SQS outage, because a start needs the queue. */
  public boolean waitedForAStartDuring(Disruption outage) {
    return timesWithoutStartedReplica.stream().anyMatch(time -> outage.overlaps(time, time));
  }

  private boolean canWork(SimProcess process) {
    return !process.stopping()
        && process.pausedUntil() <= env.scheduler().now()
        && SimEnvironment.seconds(process.clock().skew().abs()) <= Guarantees.CLOCK_SKEW;
  }

  /** Kills the replica that is about to take this step. Steps are counted across all replicas. */
  public void killBefore(int step) {
    killSteps.add(step);
  }

  void step(SimProcess process) {
    steps++;
    if (!killSteps.isEmpty() && killSteps.remove(steps)) {
      kill(process, new double[] {0.1, 1, 5, 30}[env.scheduler().random().nextInt(4)]);
    }
  }

  public int steps() {
    return steps;
  }

  public void wakePoll(SourcePartition partition) {
    running.values().stream()
        .filter(member -> member.source().owns(partition))
        .forEach(member -> member.source().wakePoll());
  }

  void wakeAllPolls() {
    running.values().forEach(member -> member.source().wakePoll());
  }

  /** A replica has received a tick or an assignment that its previous receiver did not finish. */
  public void tookOverTick() {
    lastTickTakeover = env.now();
  }

  public double lastTickTakeover() {
    return lastTickTakeover;
  }

  /** Allows duplicates of the page in flight, because the shard's assignment lease has expired. */
  public void lostShard(int shard) {
    for (SimReplica member : running.values()) {
      env.ledger().allowDuplicate(member.inFlight().page(shard), "assignment lease expired");
      member.inFlight().pageFinished(shard);
    }
  }

  /** Fails if a worker loop has died, which no service fault may cause. */
  void checkAlive() {
    for (SimReplica member : running.values()) {
      if (member.hasStarted()
          && member.process().pausedUntil() <= env.scheduler().now()
          && !member.process().stopping()) {
        member
            .replica()
            .dead()
            .filter(reason -> !(reason.contains("stalled") && hasJustResumed(member.process())))
            .ifPresent(reason -> {
              throw new IllegalStateException(member.process() + ": " + reason);
            });
      }
    }
  }

  /** A freeze stalls every loop, which then has the 45 s of {@code /health/live} to go on. */
  private boolean hasJustResumed(SimProcess process) {
    return process.pausedUntil() > 0
        && env.scheduler().now() < process.pausedUntil() + SimEnvironment.nanos(45);
  }
}
