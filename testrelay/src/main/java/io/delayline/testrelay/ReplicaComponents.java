package io.delayline.testrelay;

import io.delayline.app.CancellationService;
import io.delayline.app.CancellationWiring;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.config.Config;
import io.delayline.feature.events.EventPublisher;
import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.feature.purge.InMemoryPurgeStore;
import io.delayline.feature.requests.check.MissedCancelReporter;
import io.delayline.feature.requests.decide.CancelReporter;
import io.delayline.feature.requests.decide.TopicLogTracker;
import io.delayline.feature.requests.intake.RequestSteps;
import io.delayline.feature.requests.marker.InMemoryMarkerStore;
import io.delayline.feature.requests.series.DefinitionWriter;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.feature.requests.series.SeriesEnder;
import io.delayline.feature.requests.series.SeriesReporter;
import io.delayline.feature.requests.series.SeriesStopper;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RecordOrigin;
import io.delayline.model.Rejection;
import io.delayline.model.SourceLog;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.relay.DeliveryGate;
import io.delayline.relay.DeliveryHold;
import io.delayline.relay.delivery.ClusterHealthProbe;
import io.delayline.relay.delivery.DeadLetterPublisher;
import io.delayline.relay.delivery.DeliveryMetrics;
import io.delayline.relay.delivery.Emitter;
import io.delayline.relay.delivery.MessageDeliverer;
import io.delayline.relay.delivery.TargetStatusCache;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.intake.IntakeStep;
import io.delayline.relay.intake.RecordAcceptor;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.RateLimitedLogger;
import io.delayline.runtime.Sleeper;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Builds the classes of a replica that decide what happens to a record. They run on the calling
 * thread, with stores in memory, so that the same records always have the same results.
 */
final class ReplicaComponents {
  private static final Executor CALLING_THREAD = Runnable::run;

  /** An upper estimate of the memory of a cancel marker or an index entry. */
  private static final int STORED_ENTRY_BYTES = 1024;

  private final Config config;
  private final OutputPorts ports;
  private final InstantSource clock;
  private final RateLimitedLogger warnings;
  private final InMemoryMarkerStore markers = new InMemoryMarkerStore();
  private final InMemoryIdIndexStore index = new InMemoryIdIndexStore();
  private final Map<SourcePartition, Long> lastOffsets = new HashMap<>();
  private final Map<String, Integer> logNumbers = new HashMap<>();
  private final RecordAcceptor acceptor;
  private final DeliveryMetrics metrics;
  private final CancellationService cancellation;
  private final RequestSteps requests;
  private final SeriesReporter seriesReporter;
  private final InMemoryPurgeStore purges;

  /**
   * @param cancelClock decides whether a request is too late
   */
  ReplicaComponents(
      Config config,
      OutputPorts ports,
      InstantSource clock,
      InstantSource cancelClock,
      RateLimitedLogger warnings) {
    this.config = config;
    this.ports = ports;
    this.clock = clock;
    this.warnings = warnings;
    MeterRegistry registry = new SimpleMeterRegistry();
    var events =
        new EventPublisher(
            ports.events(), CALLING_THREAD, registry.counter(MeterNames.EVENTS_LOST), warnings);
    var packer = new BundlePacker(new BundleCodec(), config.shortDelay().bundleBytes());
    LifecycleEventRecorder history =
        config.cancellation().history()
            ? LifecycleEventRecorder.of(events, clock, _ -> List.of())
            : LifecycleEventRecorder.NONE;
    acceptor =
        new RecordAcceptor(config.recordDecoder(), packer, history, clock, registry, warnings);
    metrics = new DeliveryMetrics(registry, _ -> {}, List.of(), history, DeliveryHold.NONE);
    purges = new InMemoryPurgeStore(history);
    var reporter = new CancelReporter(registry, events, _ -> {});
    var wiring =
        CancellationWiring.onCallingThread(config, markers, index, clock, registry, reporter);
    // The monitor watches clocks that stand still, because it would distrust one that jumps.
    var trustedClock =
        new ClockSkewMonitor(
            InstantSource.fixed(Instant.EPOCH), () -> 0, config.cancelPolicy().maxClockSkew());
    cancellation =
        CancellationWiring.onCallingThread(config, markers, index, cancelClock, registry, reporter)
            .newService(
                trustedClock,
                new Random(),
                WatermarkLimit.none(),
                new MissedCancelReporter(registry, warnings, clock));
    requests =
        new RequestSteps(
            cancellation.handler(),
            wiring.newIndexer(cancellation.handler(), (next, _) -> purges.mayDrop(next)),
            Optional.of(new DefinitionWriter(index, wiring.indexCalls(), clock, _ -> {})));
    seriesReporter = new SeriesReporter(registry, events, warnings, clock);
  }

  /** Decodes a record as intake does, and publishes its {@code accepted} event. */
  DecodedRecord accept(SourceRecord record) {
    observeLog(record.origin());
    return acceptor.accept(record);
  }

  /**
   * Reports the topic's log at a partition's first record, and again if an offset does not
   * increase, which shows that the topic was recreated.
   */
  private void observeLog(RecordOrigin origin) {
    Long last = lastOffsets.put(SourcePartition.of(origin), origin.offset());
    boolean recreated = last != null && last >= origin.offset();
    if (last == null || recreated) {
      int number = logNumbers.merge(origin.topic(), recreated ? 1 : 0, Integer::sum);
      TopicLogTracker tracker = cancellation.handler().topicLogs();
      tracker.observe(new SourceLog(origin.topic(), Integer.toString(number), true));
      tracker.storeOrRetry(CALLING_THREAD);
    }
  }

  /** Creates a deliverer that has no cached metadata and no open circuit breakers. */
  MessageDeliverer newDeliverer(TopicSnapshot topics) {
    // Each reading is a minute later, so the cache never makes a test wait in real time.
    var cacheNanos = new AtomicLong();
    LongSupplier fastNanos = () -> cacheNanos.addAndGet(Duration.ofMinutes(1).toNanos());
    Emitter emitter =
        (message, headers) ->
            callback ->
                ports
                    .emitter()
                    .prepare(message, headers)
                    .send(outcome -> {
                      topics.onSendOutcome(message.target().topic(), outcome);
                      callback.accept(outcome);
                    });
    return new MessageDeliverer(
        config.targetRules(),
        new TargetStatusCache(topics, CALLING_THREAD, fastNanos, warnings),
        emitter,
        new DeadLetterPublisher(ports.deadLetters(), CALLING_THREAD, warnings, System::nanoTime),
        new ClusterHealthProbe(topics, Sleeper.real(), System::nanoTime, warnings),
        purges.and(cancellation.check()),
        config.rules().targetGrace(),
        clock,
        CALLING_THREAD,
        metrics);
  }

  RunningSeries newSeries(DelayedMessage first) {
    var stopper = SeriesStopper.of(index, clock, config.parking().ttlGrace());
    return new RunningSeries(first, new SeriesEnder(stopper, seriesReporter));
  }

  DeliveryGate occurrenceGate() {
    return cancellation.check()::checkOccurrence;
  }

  /** Returns why the definition of a series becomes a dead letter at this occurrence. */
  Optional<Rejection> rejectionOfDefinition(Occurrence occurrence) {
    List<DeliveryGate.Verdict> verdicts = new ArrayList<>();
    if (occurrence.isFirst()) {
      cancellation.check().checkDefinition(occurrence.message(), verdicts::add);
    }
    return !verdicts.isEmpty()
            && verdicts.getFirst() instanceof DeliveryGate.Verdict.Reject(var why)
        ? Optional.of(why)
        : Optional.empty();
  }

  InMemoryPurgeStore purges() {
    return purges;
  }

  IntakeStep stepFor(IntakeStep.Context record) {
    return requests.stepFor(record);
  }

  long storedBytes() {
    return (long) (markers.size() + index.size()) * STORED_ENTRY_BYTES;
  }
}
