package io.delayline.sim.harness;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.tier.FakeObjectStore;
import io.delayline.model.Bundle;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.relay.delivery.FakeTopicMetadata;
import io.delayline.relay.intake.FakeDelayTopics;
import io.delayline.relay.promote.FakeTickQueue;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.sim.harness.engine.EventScheduler;
import io.delayline.sim.harness.engine.SimProcess;
import io.delayline.sim.harness.fake.LongPollWaiters;
import io.delayline.sim.harness.fake.SimDynamoTable;
import io.delayline.sim.harness.fault.BacklogSchedule;
import io.delayline.sim.harness.fault.CallFaultSchedule;
import io.delayline.sim.harness.fault.CallHooks;
import io.delayline.sim.harness.fault.Disruption;
import io.delayline.sim.harness.fault.ServiceBehavior;
import io.delayline.sim.harness.fault.StallSchedule;
import io.delayline.sim.harness.fault.TargetFaultSchedule;
import io.delayline.sim.harness.oracle.AbandonedWriteTracker;
import io.delayline.sim.harness.oracle.CancelResultChecker;
import io.delayline.sim.harness.oracle.DeadLetterOracle;
import io.delayline.sim.harness.oracle.ForwardedSliceTracker;
import io.delayline.sim.harness.oracle.LateWriteTracker;
import io.delayline.sim.harness.oracle.PermittedTargets;
import io.delayline.sim.harness.oracle.PurgeOracle;
import io.delayline.sim.harness.oracle.SimLedger;
import io.delayline.sim.harness.oracle.WrittenRequests;
import io.delayline.sim.harness.workload.CancelIntent;
import io.delayline.sim.harness.workload.RecordCatalog;
import io.delayline.sim.harness.workload.SeriesWorkload;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The state of one run: the scheduler, the services, their fault schedules, the fleet and the
 * ledger.
 */
public final class SimEnvironment {
  public static final String DELAY_TOPIC = "delay";
  public static final String DEAD_LETTER_TOPIC = "delay.dlt";

  private final EventScheduler scheduler;
  private final CallFaultSchedule faults;
  private final ServiceBehavior behavior;
  private final TargetFaultSchedule targetFaults;
  private final BacklogSchedule backlogs;
  private final FakeDelayTopics topics;
  private final FakeDelayQueue queue;
  private final LongPollWaiters queuePolls;
  private final FakeDelayQueue burstQueue;
  private final LongPollWaiters burstPolls;
  private final FakeTickQueue ticks;
  private final LongPollWaiters tickPolls;
  private final SimDynamoTable table;
  private final FakeObjectStore bucket = new FakeObjectStore();
  private final FakeTopicMetadata targetTopics = new FakeTopicMetadata();
  private final RecordCatalog catalog = new RecordCatalog();
  private final CallHooks hooks = new CallHooks();
  private final LateWriteTracker lateWrites = new LateWriteTracker(this);
  private final AbandonedWriteTracker abandonedWrites = new AbandonedWriteTracker(this);
  private final ForwardedSliceTracker forwardedSlices = new ForwardedSliceTracker(this);
  private final SimLedger ledger;
  private final CancelResultChecker cancelResults = new CancelResultChecker(this);
  private final PurgeOracle purges = new PurgeOracle(this);
  private final SeriesWorkload series = new SeriesWorkload(this);
  private final DeadLetterOracle deadLetters = new DeadLetterOracle(this);
  private final WrittenRequests requests = new WrittenRequests();
  private final List<Disruption> disruptions = new ArrayList<>();
  private final StallSchedule stalls = new StallSchedule(this);
  private final SimFleet fleet;
  private final int partitions;
  private final Set<Integer> refused = new HashSet<>();
  private PermittedTargets permittedTargets = new PermittedTargets("");
  private Optional<Safeguard> disabled = Optional.empty();
  private Optional<SimCluster> cluster = Optional.empty();
  private boolean hasOutputs;
  private double redeliveryProbability;
  private boolean burstQueueHangs;
  private Consumer<DelayedMessage> occurrenceListener = _ -> {};
  private Consumer<DeadLetter> deadLetterListener = _ -> {};

  SimEnvironment(long seed, int partitions, Set<Integer> traced) {
    this(seed, partitions, traced, DELAY_TOPIC);
  }

  SimEnvironment(long seed, int partitions, Set<Integer> traced, String... delayTopics) {
    this.scheduler = new EventScheduler(seed);
    this.partitions = partitions;
    this.faults = new CallFaultSchedule(scheduler);
    this.behavior = new ServiceBehavior(scheduler.random());
    this.targetFaults = new TargetFaultSchedule(scheduler);
    this.backlogs = new BacklogSchedule(scheduler);
    this.topics = new FakeDelayTopics(partitions, delayTopics);
    this.queue = new FakeDelayQueue(scheduler::instant);
    this.queuePolls = new LongPollWaiters(scheduler);
    this.burstQueue = new FakeDelayQueue(scheduler::instant);
    burstQueue.numberMessagesFrom(1_000_000_000);
    this.burstPolls = new LongPollWaiters(scheduler);
    this.ticks = new FakeTickQueue(scheduler::instant);
    this.tickPolls = new LongPollWaiters(scheduler);
    this.table = new SimDynamoTable(this);
    this.ledger = new SimLedger(scheduler, catalog, traced);
    this.fleet = new SimFleet(this);
  }

  void disable(Safeguard safeguard) {
    disabled = Optional.of(safeguard);
  }

  public Optional<Safeguard> disabledSafeguard() {
    return disabled;
  }

  public boolean isDisabled(Safeguard safeguard) {
    return disabled.orElse(null) == safeguard;
  }

  /** True for one call in twenty if the durability safeguard is disabled. */
  public boolean dropsWrite(Safeguard safeguard) {
    return isDisabled(safeguard) && scheduler.random().nextInt(20) == 0;
  }

  /** Seconds as nanoseconds. */
  public static long nanos(double seconds) {
    return Math.round(seconds * 1e9);
  }

  public EventScheduler scheduler() {
    return scheduler;
  }

  public CallFaultSchedule faults() {
    return faults;
  }

  public ServiceBehavior behavior() {
    return behavior;
  }

  public TargetFaultSchedule targetFaults() {
    return targetFaults;
  }

  public FakeDelayTopics topics() {
    return topics;
  }

  /**
   * The installation as the commands see it. Outputs are kept only from the first call on, so call
   * this before the run.
   */
  public SimCluster cluster() {
    if (cluster.isEmpty()) {
      if (hasOutputs) {
        throw new IllegalStateException("Call cluster() before the replicas write a record.");
      }
      cluster = Optional.of(new SimCluster(this));
    }
    return cluster.get();
  }

  public int partitionsPerTopic() {
    return partitions;
  }

  public FakeDelayQueue queue() {
    return queue;
  }

  public LongPollWaiters queuePolls() {
    return queuePolls;
  }

  public FakeDelayQueue burstQueue() {
    return burstQueue;
  }

  /** Makes every send to the burst queue time out without effect. */
  public void hangBurstQueue() {
    burstQueueHangs = true;
  }

  public boolean hangs(FakeDelayQueue target) {
    return burstQueueHangs && target == burstQueue;
  }

  public LongPollWaiters burstPolls() {
    return burstPolls;
  }

  public FakeTickQueue ticks() {
    return ticks;
  }

  public LongPollWaiters tickPolls() {
    return tickPolls;
  }

  public FakeObjectStore bucket() {
    return bucket;
  }

  public SimDynamoTable table() {
    return table;
  }

  public FakeTopicMetadata targetTopics() {
    return targetTopics;
  }

  public RecordCatalog catalog() {
    return catalog;
  }

  public CallHooks hooks() {
    return hooks;
  }

  public SimLedger ledger() {
    return ledger;
  }

  public CancelResultChecker cancelResults() {
    return cancelResults;
  }

  public DeadLetterOracle deadLetters() {
    return deadLetters;
  }

  public WrittenRequests requests() {
    return requests;
  }

  /** The changes of the fleet, and the faults that a {@code RandomFaultInjector} has drawn. */
  public List<Disruption> disruptions() {
    return disruptions;
  }

  public PermittedTargets permittedTargets() {
    return permittedTargets;
  }

  void permittedTargets(PermittedTargets lists) {
    permittedTargets = lists;
  }

  public BacklogSchedule backlogs() {
    return backlogs;
  }

  public StallSchedule stalls() {
    return stalls;
  }

  public boolean isDisrupted(Disruption.Cause cause, double from, double to) {
    return disruptions.stream().anyMatch(each -> each.cause() == cause && each.overlaps(from, to));
  }

  public PurgeOracle purges() {
    return purges;
  }

  public SeriesWorkload series() {
    return series;
  }

  public ForwardedSliceTracker forwardedSlices() {
    return forwardedSlices;
  }

  public LateWriteTracker lateWrites() {
    return lateWrites;
  }

  public AbandonedWriteTracker abandonedWrites() {
    return abandonedWrites;
  }

  public SimFleet fleet() {
    return fleet;
  }

  /** Seconds since the start. */
  public double now() {
    return scheduler.now() / 1e9;
  }

  public void at(double seconds, Runnable action) {
    scheduler.at(nanos(seconds), action);
  }

  public static Instant instant(double seconds) {
    return EventScheduler.START.plusMillis(Math.round(seconds * 1000));
  }

  public static double seconds(Instant time) {
    return seconds(Duration.between(EventScheduler.START, time));
  }

  public static double seconds(Duration time) {
    return time.toNanos() / 1e9;
  }

  /** Makes SQS permanently reject bundles that contain these records. */
  public void rejectPermanently(List<Integer> numbers) {
    refused.addAll(numbers);
    deadLetters.expect(RejectReason.UNREADABLE);
  }

  public boolean refuses(Bundle bundle) {
    return !refused.isEmpty() && catalog.recordsIn(bundle).stream().anyMatch(refused::contains);
  }

  /** Sets the probability that SQS redelivers a message within its visibility timeout. */
  public void redeliveryProbability(double p) {
    redeliveryProbability = p;
  }

  public void maybeRedeliver(
      ReceivedMessage message, FakeDelayQueue source, LongPollWaiters polls) {
    if (redeliveryProbability > 0 && scheduler.random().nextDouble() < redeliveryProbability) {
      Instant again = scheduler.instant().plusMillis(scheduler.random().nextInt(10_000));
      source.showEarly(message.messageId(), again);
      polls.wakeAt(scheduler.now() + Duration.between(scheduler.instant(), again).toNanos() + 1);
      ledger.allowDuplicate(catalog.recordsInBody(message.body()), "redelivered by SQS");
    }
  }

  /** Schedules a record that is written at {@code created} and due {@code delay} seconds later. */
  public SimLedger.TrackedRecord produce(double created, double delay, String target) {
    int partition = scheduler.random().nextInt(partitions);
    return produce(new SourcePartition(DELAY_TOPIC, partition), created, delay, target);
  }

  public SimLedger.TrackedRecord produce(
      SourcePartition partition, double created, double delay, String target) {
    return produce(partition, created, delay, target, CancelIntent::headers);
  }

  /**
   * @param headers made when the record is written
   */
  public SimLedger.TrackedRecord produce(
      SourcePartition partition,
      double created,
      double delay,
      String target,
      Function<SimLedger.TrackedRecord, List<Header>> headers) {
    Instant when = instant(created);
    Instant due = when.plusMillis(Math.round(delay * 1000));
    SimLedger.TrackedRecord entry = ledger.register(partition, when, due, target);
    scheduler.at(nanos(created), () -> write(entry, headers.apply(entry)));
    return entry;
  }

  /** Schedules a record that bypasses intake: it is sent to the queue as a bundle of its own. */
  public void enqueue(FakeDelayQueue target, LongPollWaiters polls, double created, double delay) {
    var partition = new SourcePartition(DELAY_TOPIC, 0);
    var entry = ledger.register(partition, instant(created), instant(created + delay), "t0");
    var origin = new RecordOrigin(DELAY_TOPIC, 0, entry.number);
    var source =
        new SourceRecord(origin, entry.created, null, catalog.value(entry.number), List.of());
    var message =
        new DelayedMessage(
            source, new DeliveryTarget(entry.target, null), new MessageId(entry.id, entry.due));
    double sqsDelay = Math.ceil(delay - SimTimeScale.LEAD);
    at(
        created,
        () -> {
          Bundle bundle = Bundle.of(List.of(new BundleCodec().encode(List.of(message)).bytes()));
          target.put(BundleBase64.of(bundle), Duration.ofNanos(nanos(sqsDelay)));
          polls.wakeAt(scheduler.now() + nanos(sqsDelay) + 1);
        });
  }

  /** Writes a planned record to the delay topic now. */
  public SourceRecord write(SimLedger.TrackedRecord entry, List<Header> headers) {
    // A request by due time has a key if it is in its message's partition, and none otherwise.
    boolean hasKey =
        entry.cancelIntent != null
            && entry.cancelIntent.original().partition.equals(entry.partition);
    return write(entry, hasKey ? new byte[] {'k'} : null, headers);
  }

  public SourceRecord write(
      SimLedger.TrackedRecord entry, byte @Nullable [] key, List<Header> headers) {
    byte[] value = catalog.value(entry.number);
    SourceRecord record = topics.add(entry.partition, entry.created, key, value, headers);
    catalog.written(record.origin(), entry.number);
    entry.offset = record.origin().offset();
    entry.written = instant(now());
    entry.hasId = Header.lastText(headers, HeaderNames.ID).isPresent();
    requests.add(entry, headers);
    if (entry.number % 5 == 4) {
      topics.addOffsetGap(entry.partition); // the commit marker of a transactional sender
    }
    fleet.wakePoll(entry.partition);
    return record;
  }

  /** Returns the record's number in the ledger. */
  public int number(SourceRecord record) {
    return catalog
        .numberAt(record.origin())
        .orElseThrow(() -> new IllegalArgumentException("unknown record " + record.origin()));
  }

  public void append(DelayedMessage message, SimProcess by) {
    hasOutputs = true;
    cluster.ifPresent(each -> each.delivered(message, by));
    if (series.onDelivery(message)) {
      occurrenceListener.accept(message);
    } else {
      ledger.appended(message, by);
    }
  }

  public void appendDeadLetter(DeadLetter letter, SimProcess by) {
    hasOutputs = true;
    cluster.ifPresent(each -> each.rejected(letter, by));
    deadLetterListener.accept(letter);
    deadLetters.check(letter);
    if (!series.onDeadLetter(letter)) {
      ledger.rejected(letter, by);
    }
  }

  public void appendEvent(LifecycleEvent event, SimProcess by) {
    hasOutputs = true;
    cluster.ifPresent(each -> each.published(event, by));
    cancelResults.onResult(event, by);
    series.onEvent(event);
  }

  /** Gets the delivered occurrences, which the ledger does not track. */
  public void onOccurrence(Consumer<DelayedMessage> listener) {
    occurrenceListener = listener;
  }

  /** Unlike the ledger's listener, this one also gets the dead letters of series. */
  public void onDeadLetter(Consumer<DeadLetter> listener) {
    deadLetterListener = listener;
  }

  public void wakeAllPolls() {
    fleet.wakeAllPolls();
  }

  void run(double until) {
    scheduler.run(nanos(until));
    fleet.checkAlive();
  }
}
