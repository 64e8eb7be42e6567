package io.delayline.loadtest.cost;

import io.delayline.config.ConfigSources;
import io.delayline.loadtest.capacity.TemplatePrediction;
import io.delayline.loadtest.deployment.ImageJvmOptions;
import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.loadtest.deployment.TestDeployment;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Site;
import io.delayline.model.Route;
import io.delayline.ops.wiring.InstallationPorts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Runs a {@link TemplateLoad} with the relay's default periods, and counts one period of its steady
 * state.
 */
final class TemplateRun {
  /** The count starts and ends in the middle of a window, where no regrouping is in progress. */
  private static final Duration HALF_WINDOW = Duration.ofSeconds(150);

  private static final long MIN_DELAY_MILLIS = Duration.ofMinutes(15).toMillis();
  private static final long MAX_DELAY_MILLIS = Duration.ofDays(7).toMillis();

  /** A cancel follows its message after this many further cancels, about two seconds. */
  private static final int WAITING_CANCELS = 20;

  /**
   * The load rises for this long. At the full load, cold replicas on a shared machine time out on
   * S3. They then overflow to SQS, and park those records during the count.
   */
  private static final Duration RAMP_UP = Duration.ofMinutes(2);

  private static final double FIRST_SHARE = 0.05;

  private final KafkaProducer<byte[], byte[]> producer;
  private final TemplateRecords records;
  private final Queue<ProducerRecord<byte[], byte[]>> cancels = new ArrayDeque<>();
  private final Instant started = Instant.now();
  private Instant nextArrival = started;

  private TemplateRun(KafkaProducer<byte[], byte[]> producer, TemplateRecords records) {
    this.producer = producer;
    this.records = records;
  }

  /** Returns the increase of the replicas' counters during one period. */
  static Counters count(LocalTestbed testbed, TemplateLoad load) {
    String name = load.template() + load.cancelledPercent();
    TemplatePrediction model = load.prediction();
    Map<String, String> settings = settings(testbed, name, model);
    try (var deployment = new TestDeployment(testbed, name, settings, List.of("target"));
        var producer = deployment.systemUnderTest().cluster().producer()) {
      Site site = deployment.site();
      long period = load.period().toSeconds();
      long prepared = Instant.now().plus(load.preparation()).getEpochSecond();
      // A period of regrouping begins when the range of the delay queue reaches a multiple of it.
      long range = Route.MAX_DELAY_SECONDS;
      Instant firstWindow =
          Instant.ofEpochSecond(Math.ceilDiv(prepared + range, period) * period - range);
      Instant start = firstWindow.plus(HALF_WINDOW);
      Instant end = start.plus(load.period());
      System.out.printf("%nCounting from %s to %s%n", start, end);

      var records =
          new TemplateRecords(
              load, site.delayTopic(), deployment.targets().getFirst(), new Random(1));
      Map<String, String> environment = site.environment();
      environment.putAll(settings);
      ConfigSources.configureAwsSdk(environment);
      List<ProducerRecord<byte[], byte[]>> earlierCancels;
      try (var ports = InstallationPorts.open(environment)) {
        earlierCancels =
            new EarlierRecords(ports, records, end).store(firstWindow, model.recordsPerSlice());
      }
      deployment.scaleUpTo(model.replicas());

      var run = new TemplateRun(producer, records);
      earlierCancels.forEach(run::send);
      run.sendUntil(start);
      Counters before = Counters.of(site.relays());
      run.sendUntil(end);
      return Counters.of(site.relays()).since(before);
    }
  }

  /** The template's memory, and its settings that affect AWS calls. */
  private static Map<String, String> settings(
      LocalTestbed testbed, String name, TemplatePrediction model) {
    Map<String, String> settings = new HashMap<>(testbed.inMemoryQueues());
    settings.putAll(testbed.inMemoryTable()); // unlike the emulator, it bills an empty query
    settings.putAll(testbed.world().s3().createBucket(name));
    settings.put("DELAYLINE_CANCEL", "on");
    settings.put("DELAYLINE_ID_INDEX", "on");
    settings.put("DELAYLINE_BURST_QUEUE", "bursts");
    settings.put("DELAYLINE_BUNDLE_BYTES", Integer.toString(model.bundleBytes()));
    settings.put(
        "_JAVA_OPTIONS",
        String.join(
            " ",
            ImageJvmOptions.ofThisBuild().forTask(model.taskMib()),
            ImageJvmOptions.OPTIMIZING_COMPILER,
            ImageJvmOptions.ofThisBuild().forCompilers()));
    return settings;
  }

  private void sendUntil(Instant end) {
    Random random = records.random();
    while (nextArrival.isBefore(end)) {
      LockSupport.parkNanos(Duration.between(Instant.now(), nextArrival).toNanos());
      var message =
          records.message(
              nextArrival.plusMillis(random.nextLong(MIN_DELAY_MILLIS, MAX_DELAY_MILLIS)));
      send(message);
      records.cancelById(message).ifPresent(cancels::add);
      if (cancels.size() > WAITING_CANCELS) {
        send(cancels.remove());
      }
      nextArrival = nextArrival.plusNanos(Math.round(1e9 * random.nextExponential() / rate()));
    }
  }

  private double rate() {
    double share = (double) Duration.between(started, nextArrival).toMillis() / RAMP_UP.toMillis();
    return records.load().perSecond() * Math.clamp(share, FIRST_SHARE, 1);
  }

  /** A failed send shows in the count of parked records. */
  private void send(ProducerRecord<byte[], byte[]> record) {
    var _ = producer.send(record);
  }
}
