package io.delayline.loadtest.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.loadtest.result.RunResult;
import io.delayline.model.HeaderNames;
import io.delayline.model.Route;
import io.delayline.model.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.record.TimestampType;

/**
 * Checks delivered records using only their {@code delayed-*} headers. Lateness includes
 * duplicates, which are detected by an 8-byte hash of each id.
 */
public final class DeliveryAudit {
  private static final long LONG_PATH_MILLIS = Route.MAX_DELAY_SECONDS * 1_000L;

  private final DelayTierLateness shortDelays = new DelayTierLateness();
  private final DelayTierLateness longDelays = new DelayTierLateness();
  private final DelayTierLateness all = new DelayTierLateness();
  private final DeliveryTimeline timeline = new DeliveryTimeline();
  private final MessageDigest hash = Sha256.newDigest();
  private long[] idHashes = new long[1 << 10];
  private int delivered;
  private int early;
  private int foreignRecords;
  private boolean hasBrokerTimestamps = true;

  public void add(ConsumerRecord<byte[], byte[]> record) {
    String id = DeliveryCollector.headerText(record, HeaderNames.DELAYED_ID);
    String until = DeliveryCollector.headerText(record, HeaderNames.DELAYED_UNTIL);
    String created = DeliveryCollector.headerText(record, HeaderNames.DELAYED_CREATED);
    if (id.isEmpty() || until.isEmpty() || created.isEmpty()) {
      foreignRecords++;
      return;
    }
    long due = Long.parseLong(until);
    long late = record.timestamp() - due;
    addIdHash(id);
    early += late < 0 ? 1 : 0;
    if (record.timestampType() != TimestampType.LOG_APPEND_TIME) {
      hasBrokerTimestamps = false;
    }
    (due - Long.parseLong(created) > LONG_PATH_MILLIS ? longDelays : shortDelays).add(late);
    all.add(late);
    timeline.due(due);
    timeline.delivered(due, record.timestamp());
  }

  /** Among ten million ids, the probability of a hash collision is about 1 in 300,000. */
  private void addIdHash(String id) {
    if (delivered == idHashes.length) {
      idHashes = Arrays.copyOf(idHashes, 2 * idHashes.length);
    }
    idHashes[delivered] = ByteBuffer.wrap(hash.digest(id.getBytes(UTF_8))).getLong();
    delivered++;
  }

  /** Omits the values that only the sender knows: lost and altered records, and the intake rate. */
  public RunResult.DeliveryTotals outcome() {
    long distinct = LongStream.of(idHashes).limit(delivered).distinct().count();
    return new RunResult.DeliveryTotals(
        distinct,
        distinct,
        0,
        delivered - distinct,
        early,
        0,
        0,
        timeline.peakPerSecond(),
        timeline.drainPerSecond());
  }

  /** Lateness by requested delay; the last tier covers all records. */
  public List<RunResult.TierLateness> tiers() {
    return List.of(shortDelays.tier("up to 15m"), longDelays.tier("longer"), all.tier("all"));
  }

  /** The number of records that Delayline did not produce. */
  public int foreignRecords() {
    return foreignRecords;
  }

  /** Whether every timestamp came from the broker rather than a relay. */
  public boolean hasBrokerTimestamps() {
    return hasBrokerTimestamps;
  }
}
