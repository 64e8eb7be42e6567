package io.delayline.loadtest.deployment;

import io.delayline.codec.BundleCodec;
import io.delayline.config.Config;
import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.feature.tier.ReferenceRowFactory;
import io.delayline.feature.tier.SliceSchedule;
import io.delayline.feature.tier.SliceWriter;
import io.delayline.feature.tier.TableVersusS3Costs;
import io.delayline.feature.tier.TierMetrics;
import io.delayline.feature.tier.TieredRowPacker;
import io.delayline.local.drill.Site;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.headers.RecordDecoder;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.park.ParkedRowFactory.PackedRow;
import io.delayline.relay.park.ParkedStore;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Host;
import io.delayline.runtime.RateLimitedLogger;
import io.delayline.runtime.Tuning;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;

/**
 * Stores messages in a deployment's S3 tier with the relay's own packer. It makes no late-write
 * check, so use it only while no replica runs.
 */
public final class SliceStore {
  private final InstallationPorts ports;
  private final RecordDecoder decoder;
  private final TieredRowPacker packer;
  private long offset;

  /**
   * @param wall decides under which seconds mixed slices are filed
   * @param regroupFootprint the most that the packer expects to be regrouped together, in bytes
   */
  public SliceStore(InstallationPorts ports, InstantSource wall, long regroupFootprint) {
    Host host = Host.real();
    Config config = ports.own().config();
    Duration ttlGrace = config.parking().ttlGrace();
    String bucket = config.tier().bucket().orElseThrow();
    var shards = new ShardCountCache();
    shards.update(new Frontier(0, Tuning.INITIAL_SHARDS));
    var schedule = new SliceSchedule(config.shortDelay().limits(), wall);
    var clock = new ClockSkewMonitor(host.wall(), host.nanos(), config.service().maxClockSkew());
    var warnings = new RateLimitedLogger(host.nanos(), System.err::println);
    this.ports = ports;
    this.decoder = config.recordDecoder().withLongestHorizon();
    this.packer =
        new TieredRowPacker(
            _ -> List.of(),
            new SliceWriter(
                ports.table().objects(), bucket, new BundleCodec(), ttlGrace, host, clock),
            new ReferenceRowFactory(schedule, shards, ttlGrace, host.random()),
            new TableVersusS3Costs(config.service().prices(), config.parking().deletesItems()),
            regroupFootprint,
            new TierMetrics(ports.metrics(), LifecycleEventRecorder.NONE, warnings, host.nanos()));
  }

  /** Returns the message of a record that was never written to the delay topic. */
  public DelayedMessage decode(ProducerRecord<byte[], byte[]> record, Instant written) {
    // No cancel is in this partition, so timestamps order the records and their cancels.
    var origin = new RecordOrigin(record.topic(), Site.PARTITIONS, offset++);
    List<Header> headers =
        Stream.of(record.headers().toArray())
            .map(each -> new Header(each.key(), each.value()))
            .toList();
    return decoder
        .decode(new SourceRecord(origin, written, record.key(), record.value(), headers), written)
        .messageToDeliver()
        .orElseThrow();
  }

  /** Writes the slices of one flush of intake, and returns the rows to {@link #park}. */
  public List<ParkedRow> writeFlush(List<DelayedMessage> messages) {
    return write(() -> packer.of(messages));
  }

  /** Writes one slice for each window, and returns the rows to {@link #park}. */
  public List<ParkedRow> writeRegrouping(List<DelayedMessage> messages) {
    return write(() -> packer.regroup(messages));
  }

  /** Retries, because the first calls to a cold emulator can time out. */
  private static List<ParkedRow> write(Callable<List<PackedRow>> attempt) {
    return Awaitility.await("the S3 emulator stores an object")
        .atMost(Duration.ofMinutes(1))
        .pollDelay(Duration.ZERO)
        .pollInSameThread()
        .until(attempt, rows -> !rows.isEmpty())
        .stream()
        .map(PackedRow::row)
        .toList();
  }

  public void park(List<ParkedRow> rows) {
    rows.stream().gather(Gatherers.windowFixed(ParkedStore.MAX_BATCH)).forEach(this::put);
  }

  private void put(List<ParkedRow> batch) {
    List<SendOutcome> outcomes = ports.table().stores().parkedStore().put(batch);
    if (!outcomes.stream().allMatch(SendOutcome.Acknowledged.class::isInstance)) {
      throw new IllegalStateException("The table did not store all rows: " + outcomes);
    }
  }
}
