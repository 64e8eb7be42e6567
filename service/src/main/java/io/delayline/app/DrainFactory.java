package io.delayline.app;

import io.delayline.app.DeliveryFactory.Delivery;
import io.delayline.app.StorageFactory.Parking;
import io.delayline.app.StorageFactory.Storage;
import io.delayline.feature.requests.series.OccurrenceHandler;
import io.delayline.feature.tier.SliceWorkQueue;
import io.delayline.model.Route;
import io.delayline.relay.drain.BundleDeleter;
import io.delayline.relay.drain.BundleRerouter;
import io.delayline.relay.drain.DecodeQueue;
import io.delayline.relay.drain.DrainMetrics;
import io.delayline.relay.drain.LeaseFinalizer;
import io.delayline.relay.drain.LeaseManager;
import io.delayline.relay.drain.LeaseTimes;
import io.delayline.relay.drain.LeasedRecordSender;
import io.delayline.relay.drain.PostponedBundles;
import io.delayline.relay.drain.PrefetchBuffer;
import io.delayline.relay.drain.QueueDrainer;
import io.delayline.relay.drain.ReceivedBatchProcessor;
import io.delayline.relay.park.OverflowParker;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.Host;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.OnDemandWorkerLoops;
import io.delayline.runtime.Sleeper;
import io.delayline.runtime.StartupBarrier;
import io.delayline.runtime.Tuning;
import io.delayline.runtime.WorkerLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Builds the drain, which receives bundles from the delay and burst queues and passes them on to
 * delivery.
 */
final class DrainFactory {
  /** The loops and leases that drain one queue. Only the burst queue has a prefetch buffer. */
  record QueueDrain(
      List<WorkerLoop> receivers,
      List<WorkerLoop> workers,
      LeaseManager leases,
      PostponedBundles postponed,
      Optional<PrefetchBuffer> prefetch) {}

  /**
   * @param slices resolves references to S3, if the S3 tier is configured
   */
  record Drain(List<QueueDrain> queues, Optional<SliceWorkQueue> slices) {
    List<WorkerLoop> receivers() {
      return queues.stream().flatMap(queue -> queue.receivers().stream()).toList();
    }

    List<WorkerLoop> workers() {
      return queues.stream().flatMap(queue -> queue.workers().stream()).toList();
    }

    /**
     * Stops starting work on slice references and prefetched bundles, and releases postponed ones.
     */
    void stopWaitingWork() {
      slices.ifPresent(SliceWorkQueue::stop);
      queues.forEach(queue -> queue.postponed().stop());
      queues.forEach(queue -> queue.prefetch().ifPresent(PrefetchBuffer::stop));
    }

    int leaseCount() {
      return queues.stream()
          .mapToInt(queue -> queue.leases().size() + queue.postponed().size())
          .sum();
    }

    void releaseLeases() {
      queues.forEach(queue -> queue.leases().releaseAll());
    }
  }

  private final ReplicaContext context;
  private final Storage storage;
  private final CancellationFactory.Cancellation cancellation;
  private final Delivery delivery;
  private final OccurrenceHandler occurrences;
  private final DecodeQueue largeBundles;

  DrainFactory(
      ReplicaContext context,
      Storage storage,
      CancellationFactory.Cancellation cancellation,
      Delivery delivery,
      OccurrenceHandler occurrences) {
    this.context = context;
    this.storage = storage;
    this.cancellation = cancellation;
    this.delivery = delivery;
    this.largeBundles =
        createDecodeQueue(storage.drainBudget().newChild(Tuning.PAYLOAD_BUDGET_DIVISOR));
    this.occurrences = occurrences;
  }

  Drain create() {
    var metrics =
        new DrainMetrics(
            context.registry(), context.newWarningLogger(QueueDrainer.class), context.nanos());
    context.lifecycle().addProblemCheck(metrics::problem);
    Optional<SliceWorkQueue> slices =
        storage.tier().map(tier -> tier.workQueue(storage, delivery.deliverer()));
    ServicePorts ports = context.ports();
    List<QueueDrain> queues = new ArrayList<>();
    queues.add(createQueueDrain(false, ports.queue(), slices, metrics));
    ports
        .burstQueue()
        .ifPresent(queue -> queues.add(createQueueDrain(true, queue, slices, metrics)));
    return new Drain(queues, slices);
  }

  private QueueDrain createQueueDrain(
      boolean isBurstQueue,
      DelayQueue queue,
      Optional<SliceWorkQueue> slices,
      DrainMetrics metrics) {
    Host host = context.host();
    InFlightBudget budget = storage.drainBudget().newChild();
    String loopPrefix = isBurstQueue ? "burst-" : "";
    LeaseTimes times = LeaseTimes.covering(context.limits().lead(), sendTimeout());
    Sleeper sleeper = host.newSleeper();
    var leases = new LeaseManager(queue, context.clock(), host, sleeper, times);
    List<WorkerLoop> workers = new ArrayList<>();
    workers.add(new WorkerLoop(loopPrefix + "leases", leases, sleeper, host));
    PostponedBundles postponed = createPostponedBundles(queue, loopPrefix, workers);
    Sleeper prefetchSleeper = host.newSleeper();
    Optional<PrefetchBuffer> prefetch =
        isBurstQueue
            ? Optional.of(createPrefetchBuffer(budget, leases, prefetchSleeper))
            : Optional.empty();
    prefetch.ifPresent(
        buffer -> workers.add(new WorkerLoop("burst-prefetch", buffer, prefetchSleeper, host)));
    var standby = new OnDemandWorkerLoops(Tuning.STANDBY_RECEIVERS, host);
    var drainer =
        new QueueDrainer(
            queue,
            times.duration(),
            createProcessor(
                createFinalizer(queue, postponed, metrics),
                leases,
                budget,
                slices,
                prefetch,
                metrics),
            budget,
            host.nanos(),
            () ->
                delivery.cluster().available()
                    && context.clock().isTrusted()
                    && prefetch.filter(PrefetchBuffer::hasPriority).isEmpty(),
            standby::activateOne);
    var receiver = new StartupBarrier(drainer, delivery.purges()::hasRules, host.nanos());
    List<WorkerLoop> receivers = new ArrayList<>();
    IntStream.rangeClosed(1, Tuning.RECEIVERS)
        .forEach(i -> receivers.add(context.newLoop(loopPrefix + "receive-" + i, receiver)));
    receivers.addAll(standby.loops(loopPrefix + "receive", drainer::receiveBacklog));
    return new QueueDrain(receivers, workers, leases, postponed, prefetch);
  }

  private PostponedBundles createPostponedBundles(
      DelayQueue queue, String loopPrefix, List<WorkerLoop> workers) {
    Host host = context.host();
    Sleeper sleeper = host.newSleeper();
    var postponed =
        new PostponedBundles(queue, cancellation.limit(), context.clock(), host, sleeper);
    if (context.config().cancellation().waitsForIntake()) {
      workers.add(new WorkerLoop(loopPrefix + "postponed", postponed, sleeper, host));
    }
    return postponed;
  }

  private DecodeQueue createDecodeQueue(InFlightBudget budget) {
    return new DecodeQueue(storage.drainBudget(), budget, context.host().threads());
  }

  private PrefetchBuffer createPrefetchBuffer(
      InFlightBudget budget, LeaseManager leases, Sleeper sleeper) {
    return new PrefetchBuffer(
        storage.drainBudget(), budget, leases, context.limits(), context.wall(), sleeper);
  }

  private ReceivedBatchProcessor createProcessor(
      LeaseFinalizer finalizer,
      LeaseManager leases,
      InFlightBudget budget,
      Optional<SliceWorkQueue> slices,
      Optional<PrefetchBuffer> prefetch,
      DrainMetrics metrics) {
    Host host = context.host();
    Route.Limits limits = context.limits();
    Parking parking = storage.parking();
    QueueWriter writer = storage.queue().withPurpose(CallPurpose.DRAIN);
    var overflowParker = new OverflowParker(parking.parker(), parking.rows(), parking.budget());
    var sender =
        new LeasedRecordSender(
            delivery.timer(),
            delivery.deliverer(),
            cancellation.check(),
            occurrences,
            storage.payloads(),
            limits,
            sendTimeout());
    return new ReceivedBatchProcessor(
        StorageFactory.CODEC,
        leases,
        sender,
        new BundleRerouter(
            StorageFactory.CODEC, writer, overflowParker, sender, limits, host.wall(), metrics),
        finalizer,
        createDecodeQueue(budget),
        largeBundles,
        storage.queueLag(),
        limits.lead(),
        host.wall(),
        host.nanos(),
        host::newSleeper,
        host.threads(),
        metrics,
        slices,
        prefetch);
  }

  private LeaseFinalizer createFinalizer(
      DelayQueue queue, PostponedBundles postponed, DrainMetrics metrics) {
    return new LeaseFinalizer(
        queue,
        new BundleDeleter(queue, context.host()),
        storage.queue().withPurpose(CallPurpose.DRAIN),
        storage.packer(),
        postponed,
        context.nanos(),
        metrics);
  }

  private Duration sendTimeout() {
    return context.config().kafka().deliveryTimeout().plus(Tuning.SEND_MARGIN);
  }
}
