package io.delayline.ops.query.overview;

import io.delayline.config.Config;
import io.delayline.ops.fact.stored.PromotionProgress;
import io.delayline.ops.query.pending.BacklogQuery;
import io.delayline.ops.query.pending.BacklogReport;
import io.delayline.ops.query.pending.OverdueMessages;
import io.delayline.ops.query.pending.PendingCounter;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.QueueDepth;
import io.delayline.ops.source.QueueDepthReader;
import io.delayline.ops.source.Replicas;
import io.delayline.ops.source.table.Table;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link InstallationOverview} current. It samples the replicas all the time, which is
 * free, but reads DynamoDB and SQS only while someone asks for the overview. Thread-safe.
 */
public final class InstallationMonitor implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(InstallationMonitor.class);
  private static final Duration SAMPLE_PERIOD = Duration.ofSeconds(2);
  private static final Duration SERVICE_PERIOD = Duration.ofSeconds(5);
  private static final Duration LONG_BACKLOG_PERIOD = Duration.ofSeconds(30);

  /** What the monitor asks. None of it may keep a reading, because a console runs for days. */
  public record Sources(
      Config config,
      Cluster cluster,
      Table table,
      QueueDepthReader queues,
      Replicas replicas,
      BacklogQuery backlog,
      PendingCounter counter,
      InstantSource wall) {}

  private final Sources sources;
  private final InstantSource clock;
  private final ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor();
  private final ScheduledExecutorService sampler =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
  private final ReplicaScraper scraper;
  private final ReplicaRateHistory history = new ReplicaRateHistory();
  private final BackgroundRefreshCache<List<String>> members;
  private final BackgroundRefreshCache<Long> consumerLag;
  private final BackgroundRefreshCache<InstallationOverview.Promotion> promotion;
  private final BackgroundRefreshCache<QueueDepth> queue;
  private final BackgroundRefreshCache<QueueDepth> burstQueue;
  private final BackgroundRefreshCache<InstallationOverview.Backlog> backlog;

  private volatile ValueOrError<List<ReplicaSample>> replicas = ValueOrError.pending();

  private InstallationMonitor(Sources sources, List<String> addresses) {
    this.sources = sources;
    clock = sources.wall();
    scraper = new ReplicaScraper(sources.replicas());
    String table = "DynamoDB table " + sources.config().parking().table();
    members =
        cached(
            "The Kafka consumer group", addresses.isEmpty() ? this::readMembers : () -> addresses);
    consumerLag = cached("Kafka", this::readConsumerLag);
    promotion = cached(table, this::readPromotion);
    queue = cached("The SQS delay queue", sources.queues()::readDelayQueue);
    burstQueue = cached("The SQS burst queue", sources.queues()::readBurstQueue);
    backlog =
        new BackgroundRefreshCache<>(
            table, this::readBacklog, InstallationMonitor::periodAfter, clock, readers);
  }

  /**
   * Starts sampling.
   *
   * @param addresses the replicas as {@code host:port}, or empty for the consumer group's members
   */
  @SuppressWarnings("FutureReturnValueIgnored") // sample() logs its own failures
  public static InstallationMonitor start(Sources sources, List<String> addresses) {
    var monitor = new InstallationMonitor(sources, addresses);
    monitor.sampler.scheduleWithFixedDelay(
        monitor::sample, 0, SAMPLE_PERIOD.toMillis(), TimeUnit.MILLISECONDS);
    monitor.overview(); // connects before the first page load
    return monitor;
  }

  /** Returns the latest readings without waiting for any service. */
  public InstallationOverview overview() {
    Config config = sources.config();
    ValueOrError<List<ReplicaSample>> sampled = replicas;
    var services =
        new InstallationOverview.Services(
            consumerLag.get(), promotion.get(), queue.get(), burstQueue.get(), backlog.get());
    ReplicaRateHistory.Activity lastMinute = history.last(Duration.ofMinutes(1));
    return new InstallationOverview(
        HealthEvaluator.evaluate(
            sampled, services, lastMinute.increase(), config.shortDelay().shortDelayMax()),
        services,
        lastMinute.rates(),
        history.points(),
        sampled,
        InstallationOverview.Cost.of(
            sampled.optional().orElse(List.of()),
            history.last(ReplicaRateHistory.RETENTION),
            config.service().prices()));
  }

  /** Counts the overdue messages. It reads nothing while the installation keeps up. */
  public OverdueMessages overdue(@Nullable String topic) {
    Optional<Duration> lateness = overview().lateness();
    return lateness.isEmpty() && consumerLag.get().optional().equals(Optional.of(0L))
        ? OverdueMessages.NONE
        : sources.counter().overdue(topic, lateness);
  }

  /** Returns the number of running replicas, asking Kafka if it is not known yet. */
  public int replicaCount() {
    return addresses(members.get()).orElseGet(this::readMembers).size();
  }

  private void sample() {
    try {
      ValueOrError<List<String>> group = members.get();
      Optional<List<ReplicaSample>> samples = addresses(group).map(scraper::scrape);
      history.add(clock.instant(), samples.orElse(List.of()));
      replicas = samples.map(ValueOrError::of).orElse(new ValueOrError<>(null, group.error()));
    } catch (RuntimeException e) {
      log.warn("Sampling the replicas failed. The console will try again.", e);
      replicas = ValueOrError.failed("Sampling the replicas failed: " + e.getMessage());
    }
  }

  /** Falls back to the last known members, which still respond while Kafka is unavailable. */
  private Optional<List<String>> addresses(ValueOrError<List<String>> group) {
    return group
        .optional()
        .or(() ->
            replicas.optional().map(known -> known.stream().map(ReplicaSample::address).toList()));
  }

  private List<String> readMembers() {
    return sources.cluster().withTimeout(BackgroundRefreshCache.TIMEOUT).members().addresses();
  }

  private long readConsumerLag() {
    return sources.backlog().laggingPartitions().stream()
        .mapToLong(BacklogReport.LaggingPartition::offsets)
        .sum();
  }

  private InstallationOverview.Promotion readPromotion() {
    PromotionProgress progress =
        PromotionProgress.read(sources.table().checkpoints(), sources.config(), clock.instant())
            .orElseThrow(
                () -> new IllegalStateException("It has no checkpoint yet. Start a replica."));
    return new InstallationOverview.Promotion(
        progress.maxLagSeconds(), progress.snapshot().cursors().size());
  }

  private InstallationOverview.Backlog readBacklog() {
    return InstallationOverview.Backlog.of(sources.backlog().summary(clock.instant()));
  }

  /** The counts cost about one read per day of backlog, so a long one is read less often. */
  static Duration periodAfter(InstallationOverview.Backlog counts) {
    Instant last = counts.lastDue();
    return last == null || last.isBefore(counts.asOf().plus(Duration.ofDays(7)))
        ? SERVICE_PERIOD
        : LONG_BACKLOG_PERIOD;
  }

  private <T> BackgroundRefreshCache<T> cached(String name, Supplier<T> reader) {
    return new BackgroundRefreshCache<>(name, reader, _ -> SERVICE_PERIOD, clock, readers);
  }

  @Override
  public void close() {
    sampler.shutdownNow();
    readers.shutdownNow();
    readers.close(); // waits, so that the caller can close the ports
  }
}
