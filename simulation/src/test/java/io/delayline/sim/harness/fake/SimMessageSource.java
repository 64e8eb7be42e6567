package io.delayline.sim.harness.fake;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceLog;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.relay.intake.FakeMessageSource;
import io.delayline.relay.intake.MessageSource;
import io.delayline.relay.intake.MessageSource.PartitionProgress;
import io.delayline.relay.intake.MessageSource.RebalanceListener;
import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.sim.harness.Safeguard;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.SimProcess;
import io.delayline.sim.harness.engine.SimSleeper;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallPlan;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.CrashExposureTracker;
import io.delayline.sim.harness.oracle.ObservedCounts;
import io.delayline.sim.harness.oracle.SimLedger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One process's consumer of the delay topics, with simulated latency and faults. */
public final class SimMessageSource implements MessageSource {
  /**
   * After this many empty polls, polls wait longer to speed up the run. New records still wake
   * them.
   */
  private static final int IDLE_POLLS = 10;

  private static final int IDLE_WAIT_FACTOR = 8;

  private final SimEnvironment env;
  private final SimProcess process;
  private final CrashExposureTracker inFlight;
  private final ObservedCounts observed;
  private final FakeMessageSource group;
  private final SimSleeper arrival;
  private final Map<String, SourcePartition> owned = new TreeMap<>();
  private final List<SourceRecord> overtakingRequests = new ArrayList<>();
  private Consumer<SourceLog> logListener = _ -> {};
  private Optional<SourceLog> reportedLog = Optional.empty();
  private boolean commitHasFailed;
  private boolean lastCommitFailed;
  private Set<Integer> throttledAtLastCommit = Set.of();
  private int emptyPolls;
  private int readAheadCalls;

  public SimMessageSource(
      SimEnvironment env,
      SimProcess process,
      CrashExposureTracker inFlight,
      ObservedCounts observed,
      boolean honoursCancels) {
    this.env = env;
    this.process = process;
    this.inFlight = inFlight;
    this.observed = observed;
    this.group = env.topics().source();
    group.honoursCancels(honoursCancels);
    this.arrival = new SimSleeper(env.scheduler());
  }

  /** Evicts this member from the group. A live member notices at its next poll. */
  public void evict() {
    if (!owned.isEmpty()) {
      owned.values().forEach(partition -> allowDuplicate(partition, "evicted from the group"));
    }
    env.topics().expel(group);
  }

  public boolean owns(SourcePartition partition) {
    return owned.containsKey(partition.toString());
  }

  /** Ends a waiting poll, because records arrived or the group changed. */
  public void wakePoll() {
    emptyPolls = 0;
    arrival.wake();
  }

  @Override
  public Duration session() {
    return group.session();
  }

  @Override
  public void reportIrregularRecords(Supplier<Instant> last, InstantSource wall) {
    group.reportIrregularRecords(last, wall);
  }

  @Override
  public void watchLogs(Consumer<SourceLog> listener) {
    logListener = listener;
  }

  @Override
  public void join(RebalanceListener ownership) {
    group.join(new OwnershipRecorder(ownership));
  }

  @Override
  public void leave() {
    group.leave();
  }

  @Override
  public List<SourceRecord> poll(Set<SourcePartition> paused, Duration wait) {
    if (!brokerResponds()) {
      sleep(wait);
      return List.of();
    }
    int size = env.behavior().pollSize(FakeMessageSource.MAX_POLL);
    group.limitPolls(size);
    List<SourceRecord> records = group.poll(paused, wait);
    if (size == 0) { // the fetch did not complete within the wait
      sleep(wait);
    } else if (records.isEmpty()) {
      sleep(
          emptyPolls > IDLE_POLLS && paused.isEmpty() ? wait.multipliedBy(IDLE_WAIT_FACTOR) : wait);
      records = group.poll(paused, wait);
    }
    emptyPolls = records.isEmpty() ? emptyPolls + 1 : 0;
    observe(records);
    return records;
  }

  @Override
  public ReadAheadBatch readAhead(Set<SourcePartition> partitions, Duration wait) {
    readAheadCalls++;
    if (!brokerResponds()) {
      sleep(wait);
      return ReadAheadBatch.of(List.of(), false);
    }
    group.limitPolls(env.behavior().pollSize(FakeMessageSource.MAX_POLL));
    ReadAheadBatch batch = group.readAhead(partitions, wait);
    observe(batch.records());
    batch.deferred().forEach(this::observeOffered);
    batch.records().stream()
        .filter(record ->
            record.headers().stream().map(Header::name).anyMatch(HeaderNames.CANCELLING::contains))
        .forEach(overtakingRequests::add);
    return batch;
  }

  public int readAheadCalls() {
    return readAheadCalls;
  }

  /** The read-ahead may handle a deferrable record, or leave it to polling. */
  private void observeOffered(SourceRecord record) {
    if (!env.ledger().fuzzLedger().isActive()) {
      int number = env.number(record);
      inFlight.readAhead(record, number);
      if (schedulesMessage(env.ledger().entries().get(number))) {
        observed.offer(SourcePartition.of(record.origin()), number);
      }
    }
  }

  private void observe(List<SourceRecord> records) {
    for (SourceRecord record :
        env.ledger().fuzzLedger().isActive() ? List.<SourceRecord>of() : records) {
      int number = env.number(record);
      inFlight.polled(record, number);
      if (schedulesMessage(env.ledger().entries().get(number))) {
        observed.accept(SourcePartition.of(record.origin()), number);
      }
      commitEarly(record);
      env.ledger().addTrace(List.of(number), process, "polled from " + record.origin());
    }
  }

  private boolean schedulesMessage(SimLedger.TrackedRecord record) {
    return record.cancelsById
        ? env.series().requests().stream()
            .anyMatch(request -> request.tracked == record && request.startsSeries())
        : !record.target.isEmpty();
  }

  private boolean brokerResponds() {
    CallPlan plan = env.faults().draw(RemoteOperation.POLL);
    sleep(Duration.ofNanos(plan.nanos()));
    if (plan.mode() == CallFault.THROTTLE) {
      throw new ServiceUnavailableException("the group coordinator rejected the poll");
    }
    return plan.responds();
  }

  @Override
  public void keepAlive(Duration wait) {
    boolean responds = brokerResponds();
    sleep(wait);
    if (responds) {
      group.keepAlive(wait);
    }
  }

  private void commitEarly(SourceRecord record) {
    if (env.isDisabled(Safeguard.COMMIT_AFTER_SETTLE)) {
      RecordOrigin origin = record.origin();
      var partition = new SourcePartition(origin.topic(), origin.partition());
      group.commit(Map.of(partition, PartitionOffsets.at(origin.offset() + 1)), false);
    }
  }

  private void sleep(Duration time) {
    sleep(arrival, time);
  }

  private static void sleep(SimSleeper sleeper, Duration time) {
    try {
      sleeper.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void commit(Map<SourcePartition, PartitionOffsets> next, boolean wait) {
    CallPlan plan = env.faults().draw(RemoteOperation.COMMIT);
    throttledAtLastCommit = Set.copyOf(inFlight.throttled);
    boolean reaches = plan.takesEffect();
    if (reaches) {
      group.commit(next, false);
      next.forEach(this::committed);
    }
    boolean confirmed = reaches && plan.responds();
    if (!confirmed) {
      group.acknowledged(); // the response was lost
    }
    lastCommitFailed = !confirmed;
    commitHasFailed |= !wait && !confirmed;
    if (wait) {
      sleep(Duration.ofNanos(plan.nanos()));
      if (!confirmed || !next.keySet().stream().allMatch(this::owns)) {
        throw new ServiceUnavailableException("the commit was not acknowledged");
      }
    }
    env.hooks().fire(RemoteOperation.COMMIT, CallPhase.AFTER_EFFECT, process);
  }

  @Override
  public Map<SourcePartition, PartitionOffsets> changedPositions() {
    return group.changedPositions();
  }

  @Override
  public Map<SourcePartition, PartitionOffsets> acknowledged() {
    return group.acknowledged();
  }

  @Override
  public boolean commitHasFailed() {
    boolean failed = commitHasFailed;
    commitHasFailed = false;
    return failed;
  }

  private void committed(SourcePartition partition, PartitionOffsets offsets) {
    if (env.topics().committedOffsets(partition).equals(offsets)) {
      inFlight.committed(partition, offsets);
    }
  }

  @Override
  public Map<SourcePartition, PartitionProgress> readGroupProgress() {
    CallPlan plan = env.faults().draw(RemoteOperation.READ_GROUP_PROGRESS);
    Duration timeout = RemoteOperation.READ_GROUP_PROGRESS.timeout();
    boolean responds = plan.responds() && plan.nanos() < timeout.toNanos();
    Map<SourcePartition, PartitionProgress> progress = group.readGroupProgress();
    sleep(new SimSleeper(env.scheduler()), responds ? Duration.ofNanos(plan.nanos()) : timeout);
    if (!responds || !plan.takesEffect() || plan.failsFast()) {
      throw new ServiceUnavailableException("Reading the progress of the consumer group failed");
    }
    return env.isDisabled(Safeguard.WAIT_FOR_INTAKE) ? Map.of() : progress;
  }

  @Override
  public int groupSize() {
    return group.groupSize();
  }

  @Override
  public Optional<Set<String>> otherMembers() {
    return group.otherMembers();
  }

  @Override
  public boolean membersSupportLanes() {
    return group.membersSupportLanes();
  }

  @Override
  public boolean membersHonourCancels() {
    return group.membersHonourCancels();
  }

  @Override
  public void close() {
    leave();
  }

  private void allowLostResults(SourcePartition partition) {
    for (SourceRecord request : overtakingRequests) {
      RecordOrigin origin = request.origin();
      if (partition.equals(SourcePartition.of(origin))
          && origin.offset() >= env.topics().committed(partition)
          && !env.ledger().fuzzLedger().isActive()) {
        env.ledger().entries().get(env.number(request)).mayLoseNotFound = true;
      }
    }
  }

  private void allowDuplicate(SourcePartition partition, String reason) {
    allowLostResults(partition);
    env.ledger().allowRereading(inFlight.lost(partition), reason);
  }

  /** Tracks partition ownership and forwards rebalances to the replica. */
  private final class OwnershipRecorder implements RebalanceListener {
    private final RebalanceListener ownership;

    OwnershipRecorder(RebalanceListener ownership) {
      this.ownership = ownership;
    }

    @Override
    public void assigned(Collection<SourcePartition> partitions) {
      partitions.forEach(partition -> owned.put(partition.toString(), partition));
      partitions.forEach(observed::assign);
      // As in Kafka, a member without partitions sees no log.
      if (!partitions.isEmpty() && reportedLog.isEmpty()) {
        reportedLog = env.topics().reportedLog();
        reportedLog.ifPresent(logListener);
      }
      ownership.assigned(partitions);
    }

    @Override
    public void revoked(Collection<SourcePartition> partitions) {
      partitions.forEach(SimMessageSource.this::allowLostResults);
      double start = env.now();
      ownership.revoked(partitions);
      for (SourcePartition partition : partitions) {
        owned.remove(partition.toString());
        List<Integer> uncommitted = inFlight.lost(partition);
        env.ledger().addTrace(uncommitted, process, "uncommitted at revocation");
        if (lastCommitFailed) {
          env.ledger().allowRereading(uncommitted, "the last commit failed");
        } else {
          env.abandonedWrites().handedOver(uncommitted, env.now() - start, process);
          env.ledger()
              .allowRereading(
                  uncommitted.stream()
                      .filter(number ->
                          throttledAtLastCommit.contains(number)
                              || inFlight.throttled.contains(number))
                      .toList(),
                  "a quota outlasted the handover");
        }
      }
      env.wakeAllPolls();
    }

    @Override
    public void lost(Collection<SourcePartition> partitions) {
      ownership.lost(partitions);
      for (SourcePartition partition : partitions) {
        owned.remove(partition.toString());
        allowDuplicate(partition, "evicted from the group");
      }
    }
  }
}
