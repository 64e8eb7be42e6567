package io.delayline.app;

import io.delayline.app.DeliveryFactory.Delivery;
import io.delayline.app.StorageFactory.Parking;
import io.delayline.app.StorageFactory.Storage;
import io.delayline.model.Route;
import io.delayline.relay.DeliveryHold;
import io.delayline.relay.drain.BundleCopier;
import io.delayline.relay.drain.BundleDeleter;
import io.delayline.relay.drain.BundleRerouter;
import io.delayline.relay.drain.DecodeQueue;
import io.delayline.relay.drain.DrainMetrics;
import io.delayline.relay.drain.EarlyBundleBuffer;
import io.delayline.relay.drain.InFlightShare;
import io.delayline.relay.drain.LeaseFinalizer;
import io.delayline.relay.drain.LeaseManager;
import io.delayline.relay.drain.LeaseTimes;
import io.delayline.relay.drain.LeasedRecordSender;
import io.delayline.relay.drain.PostponedBundles;
import io.delayline.relay.drain.ProbeRetrier;
import io.delayline.relay.drain.QueueDrainer;
import io.delayline.relay.drain.ReceivedBatchProcessor;
import io.delayline.relay.park.OverflowParker;
import io.delayline.relay.payload.PayloadRenewer;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.Host;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.OnDemandWorkerLoops;
import io.delayline.runtime.Sleeper;
import io.delayline.runtime.Tuning;
import io.delayline.runtime.WorkerLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Builds the drain, which receives bundles from SQS and passes them on to delivery. */
final class DrainFactory {
  /** The loops and leases that drain one queue. */
  record QueueDrain(
      List<WorkerLoop> receivers,
      List<WorkerLoop> workers,
      LeaseManager leases,
      PostponedBundles postponed,
      EarlyBundleBuffer early) {}

  /** A queue's buffer for early bundles, and the loops that empty it. */
  record Buffer(EarlyBundleBuffer bundles, List<WorkerLoop> loops) {}

  interface BufferFactory {
    BufferFactory NONE = (_, _, _) -> new Buffer(EarlyBundleBuffer.NONE, List.of());

    Buffer create(InFlightBudget drainBudget, InFlightBudget queueBudget, LeaseManager leases);
  }

  record Drain(List<QueueDrain> queues) {
    List<WorkerLoop> receivers() {
      return queues.stream().flatMap(queue -> queue.receivers().stream()).toList();
    }

    List<WorkerLoop> workers() {
      return queues.stream().flatMap(queue -> queue.workers().stream()).toList();
    }

    /** Releases the postponed and the buffered bundles. */
    void stopWaitingWork() {
      queues.forEach(queue -> queue.postponed().stop());
      queues.forEach(queue -> queue.early().stop());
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
  private final Features features;
  private final Delivery delivery;
  private final Features.Handlers handlers;
  private final DrainMetrics metrics;
  private final DecodeQueue largeBundles;

  DrainFactory(
      ReplicaContext context,
      Storage storage,
      Delivery delivery,
      Features features,
      Features.Handlers handlers) {
    this.context = context;
    this.storage = storage;
    this.features = features;
    this.delivery = delivery;
    this.largeBundles =
        createDecodeQueue(storage.drainBudget().newChild(Tuning.PAYLOAD_BUDGET_DIVISOR));
    this.handlers = handlers;
    this.metrics =
        new DrainMetrics(
            context.registry(),
            features.listener(),
            context.newWarningLogger(QueueDrainer.class),
            context.nanos());
  }

  Drain create() {
    context.lifecycle().addProblemCheck(metrics::problem);
    List<QueueDrain> queues = new ArrayList<>();
    queues.add(createQueueDrain("", context.ports().queue(), BufferFactory.NONE));
    queues.addAll(features.drains(this));
    return new Drain(queues);
  }

  QueueDrain createQueueDrain(String loopPrefix, DelayQueue queue, BufferFactory buffers) {
    Host host = context.host();
    InFlightBudget budget = storage.drainBudget().newChild();
    LeaseTimes times = LeaseTimes.covering(context.limits().lead(), sendTimeout());
    Sleeper sleeper = host.newSleeper();
    var leases = new LeaseManager(queue, context.clock(), host, sleeper, times);
    List<WorkerLoop> workers = new ArrayList<>();
    workers.add(new WorkerLoop(loopPrefix + "leases", leases, sleeper, host));
    InFlightShare share = createShare(queue);
    Sleeper waits = host.newSleeper();
    DeliveryHold hold = features.hold().orElse(DeliveryHold.NONE);
    var postponed =
        new PostponedBundles(
            queue, hold, storage.packer(), times, share, context.clock(), host, waits);
    Buffer buffer = buffers.create(storage.drainBudget(), budget, leases);
    workers.addAll(buffer.loops());
    EarlyBundleBuffer early = buffer.bundles();
    ReceivedBatchProcessor processor =
        createProcessor(createFinalizer(queue, postponed, share), leases, budget, early);
    var retrier = new ProbeRetrier(postponed, processor, this::mayDeliver);
    workers.add(new WorkerLoop(loopPrefix + "postponed", retrier, waits, host));
    var standby = new OnDemandWorkerLoops(Tuning.STANDBY_RECEIVERS, host);
    var drainer =
        new QueueDrainer(
            queue,
            times.duration(),
            processor,
            budget,
            host.nanos(),
            () -> mayDeliver() && !early.hasPriority(),
            standby::activateOne);
    List<WorkerLoop> receivers = new ArrayList<>();
    IntStream.rangeClosed(1, Tuning.RECEIVERS)
        .forEach(i -> receivers.add(context.newLoop(loopPrefix + "receive-" + i, drainer)));
    receivers.addAll(standby.loops(loopPrefix + "receive", drainer::receiveBacklog));
    return new QueueDrain(receivers, workers, leases, postponed, early);
  }

  private boolean mayDeliver() {
    return features.isGateReady() && delivery.cluster().available() && context.clock().isTrusted();
  }

  private InFlightShare createShare(DelayQueue queue) {
    return new InFlightShare(
        queue.limits().inFlight(),
        context.config().scaling().maxReplicas(),
        context.ports().source()::groupSize,
        context.host().threads(),
        context.nanos());
  }

  private DecodeQueue createDecodeQueue(InFlightBudget budget) {
    return new DecodeQueue(storage.drainBudget(), budget, context.host().threads());
  }

  private ReceivedBatchProcessor createProcessor(
      LeaseFinalizer finalizer,
      LeaseManager leases,
      InFlightBudget budget,
      EarlyBundleBuffer early) {
    Host host = context.host();
    Route.Limits limits = context.limits();
    Parking parking = storage.parking();
    QueueWriter writer = storage.queue().withPurpose(CallPurpose.DRAIN);
    var overflowParker = new OverflowParker(parking.parker(), parking.rows(), parking.budget());
    var sender =
        new LeasedRecordSender(
            delivery.timer(),
            delivery.deliverer(),
            handlers.messages(),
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
        handlers.bundles(),
        early);
  }

  private LeaseFinalizer createFinalizer(
      DelayQueue queue, PostponedBundles postponed, InFlightShare share) {
    Host host = context.host();
    return new LeaseFinalizer(
        queue,
        new BundleDeleter(queue, host),
        storage.queue().withPurpose(CallPurpose.DRAIN),
        new BundleCopier(
            queue,
            storage.packer(),
            new PayloadRenewer(storage.payloads(), host.wall(), host::newSleeper)),
        postponed,
        share,
        context.nanos(),
        metrics);
  }

  private Duration sendTimeout() {
    return context.config().kafka().deliveryTimeout().plus(Tuning.SEND_MARGIN);
  }
}
