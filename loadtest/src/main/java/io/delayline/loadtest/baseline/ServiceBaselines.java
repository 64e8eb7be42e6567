package io.delayline.loadtest.baseline;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.loadtest.workload.RecordGenerator;
import io.delayline.local.World;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Measures the throughput of the local services without Delayline, which is the ceiling for a
 * relay. Uses the same bundles as a relay. Each result is cached.
 */
public final class ServiceBaselines implements AutoCloseable {
  private static final int CONCURRENT_CALLS = 4;

  /** Divides record counts for {@code --short}. */
  public static final int SMOKE_TEST_DIVISOR = 100;

  /** The default of {@code DELAYLINE_BUNDLE_BYTES}. */
  private static final int BUNDLE_BYTES = 61_440;

  /** More than fit one bundle. */
  private static final int MESSAGES = 100;

  private final BaselineProducer broker;
  private final SqsBaseline queue;
  private final Map<BaselineKind, Double> measured = new EnumMap<>(BaselineKind.class);

  /** The descriptions identify baselines across result files and must stay stable. */
  public enum BaselineKind {
    QUEUE("send, receive and delete the same bundles"),
    DRAIN("receive the same bundles, produce their records, delete");

    private final String description;

    BaselineKind(String description) {
      this.description = description;
    }

    public String description() {
      return description;
    }
  }

  /**
   * @param divisor divides the record counts; 1 for a full measurement
   */
  public ServiceBaselines(World world, int divisor) {
    BundlePacker.PackedBundle bundle = fullBundle(new SplittableRandom());
    this.broker = new BaselineProducer(world);
    this.queue = new SqsBaseline(world, bundle, divisor);
  }

  /** Packs 1 KB records as a relay does. */
  private static BundlePacker.PackedBundle fullBundle(RandomGenerator random) {
    Instant due = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    return new BundlePacker(new BundleCodec(), BUNDLE_BYTES)
        .pack(IntStream.range(0, MESSAGES).mapToObj(n -> message(n, due, random)).toList())
        .getFirst();
  }

  private static DelayedMessage message(int n, Instant due, RandomGenerator random) {
    RecordGenerator content = RecordGenerator.random(RecordGenerator.KB);
    String id = "run-" + n;
    List<Header> headers =
        List.of(
            new Header(HeaderNames.TOPIC, "target".getBytes(UTF_8)),
            new Header(HeaderNames.UNTIL, String.valueOf(due.toEpochMilli()).getBytes(UTF_8)),
            new Header(HeaderNames.ID, id.getBytes(UTF_8)));
    return new DelayedMessage(
        new SourceRecord(
            new RecordOrigin("delay", 0, n),
            due,
            content.key(random),
            content.value(random),
            headers),
        new DeliveryTarget("target", null),
        new MessageId(id, due));
  }

  /** Returns the throughput in records per second. */
  public double perSecond(BaselineKind kind) {
    if (!measured.containsKey(kind)) {
      System.err.println("Measuring baseline without Delayline: " + kind.description());
      measured.put(kind, measure(kind));
    }
    return measured.getOrDefault(kind, 0.0);
  }

  private double measure(BaselineKind kind) {
    return switch (kind) {
      case QUEUE -> queue.sendReceiveAndDelete();
      case DRAIN -> queue.drainInto(broker);
    };
  }

  /** Runs the task on {@value #CONCURRENT_CALLS} threads and waits for all of them. */
  static void runConcurrently(Runnable work) {
    List<Future<?>> running = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(CONCURRENT_CALLS)) {
      for (int i = 0; i < CONCURRENT_CALLS; i++) {
        running.add(threads.submit(work));
      }
    }
    running.stream()
        .filter(each -> each.state() == Future.State.FAILED)
        .forEach(each -> {
          throw new IllegalStateException(
              "The baseline measurement failed: " + each.exceptionNow().getMessage(),
              each.exceptionNow());
        });
  }

  static double perSecond(long records, long fromNanos, long toNanos) {
    return (double) records * TimeUnit.SECONDS.toNanos(1) / (toNanos - fromNanos);
  }

  @Override
  public void close() {
    try (broker) {
      queue.close();
    }
  }
}
