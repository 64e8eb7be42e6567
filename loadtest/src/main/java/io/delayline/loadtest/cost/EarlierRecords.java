package io.delayline.loadtest.cost;

import io.delayline.app.TierFactory;
import io.delayline.config.Config;
import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.feature.tier.TierMetrics;
import io.delayline.local.drill.Site;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.Route;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.park.ParkedRowFactory;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.RowPacker;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Host;
import io.delayline.runtime.RateLimitedLogger;
import io.delayline.runtime.Tuning;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;

/**
 * Stores what the past week of a load would have left for the next few windows, so that a short run
 * delivers as many records as it parks. The relay's own packer writes the slices.
 */
final class EarlierRecords {
  private static final Duration WINDOW = Duration.ofMinutes(5);

  private final DeploymentClient client;
  private final TemplateRecords records;
  private final Instant deliveredUntil;
  private final Instant written = Instant.now().minus(Duration.ofDays(1));
  private final List<ProducerRecord<byte[], byte[]>> cancels = new ArrayList<>();
  private long offset;

  /**
   * @param deliveredUntil the end of the run
   */
  EarlierRecords(DeploymentClient client, TemplateRecords records, Instant deliveredUntil) {
    this.client = client;
    this.records = records;
    this.deliveredUntil = deliveredUntil;
  }

  /**
   * Fills the windows that the run promotes, and returns the cancels for the records that become
   * due during the run.
   */
  List<ProducerRecord<byte[], byte[]>> store(Instant firstWindow, double recordsPerSlice) {
    RowPacker packer = packer();
    List<ParkedRow> rows = new ArrayList<>();
    Instant promotedUntil = deliveredUntil.plusSeconds(Route.MAX_DELAY_SECONDS);
    double slices = records.load().perSecond() * WINDOW.toSeconds() / recordsPerSlice;
    for (int slice = 0; slice < slices; slice++) {
      long count = Math.round((slice + 1) * recordsPerSlice) - Math.round(slice * recordsPerSlice);
      List<DelayedMessage> regrouping =
          Stream.iterate(firstWindow, promotedUntil::isAfter, window -> window.plus(WINDOW))
              .flatMap(window -> Stream.generate(() -> messageIn(window)).limit(count))
              .toList();
      pack(packer, regrouping).forEach(packed -> rows.add(packed.row()));
    }
    rows.stream().gather(Gatherers.windowFixed(ParkedStore.MAX_BATCH)).forEach(this::put);
    return cancels;
  }

  /** Retries, because the first calls to a cold emulator can time out. */
  private static List<ParkedRowFactory.PackedRow> pack(
      RowPacker packer, List<DelayedMessage> messages) {
    return Awaitility.await("the S3 emulator stores an object")
        .atMost(Duration.ofMinutes(1))
        .pollDelay(Duration.ZERO)
        .pollInSameThread()
        .until(() -> packer.of(messages), rows -> !rows.isEmpty());
  }

  private void put(List<ParkedRow> batch) {
    List<SendOutcome> outcomes = client.table().parkedStore().put(batch);
    if (!outcomes.stream().allMatch(SendOutcome.Acknowledged.class::isInstance)) {
      throw new IllegalStateException("The table did not store all rows: " + outcomes);
    }
  }

  private DelayedMessage messageIn(Instant window) {
    Instant due = window.plusMillis(records.random().nextLong(WINDOW.toMillis()));
    ProducerRecord<byte[], byte[]> record = records.message(due);
    if (due.isBefore(deliveredUntil)) {
      records.cancelByDueTime(record).ifPresent(cancels::add);
    }
    // No cancel is in this partition, so timestamps order the records and their cancels.
    var origin = new RecordOrigin(record.topic(), Site.PARTITIONS, offset++);
    List<Header> headers =
        Stream.of(record.headers().toArray())
            .map(each -> new Header(each.key(), each.value()))
            .toList();
    return client
        .decode(new SourceRecord(origin, written, record.key(), record.value(), headers))
        .messageToDeliver()
        .orElseThrow();
  }

  private RowPacker packer() {
    Host host = Host.real();
    var shards = new ShardCountCache();
    shards.update(new Frontier(0, Tuning.INITIAL_SHARDS));
    Config config = client.config();
    var clock = new ClockSkewMonitor(host.wall(), host.nanos(), config.service().maxClockSkew());
    var warnings = new RateLimitedLogger(host.nanos(), System.err::println);
    var metrics =
        new TierMetrics(client.metrics(), LifecycleEventRecorder.NONE, warnings, host.nanos());
    return new TierFactory(
            config, client.objects(), host, clock, shards, metrics, Tuning.MAX_SLICE_MEMORY)
        .regrouper(_ -> List.of());
  }
}
