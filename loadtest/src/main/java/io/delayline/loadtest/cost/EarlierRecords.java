package io.delayline.loadtest.cost;

import io.delayline.loadtest.deployment.SliceStore;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Route;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.relay.park.ParkedRow;
import io.delayline.runtime.Tuning;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Stores what the past week of a load would have left for the next few windows, so that a short run
 * delivers as many records as it parks. The relay's own packer writes the slices.
 */
final class EarlierRecords {
  private static final Duration WINDOW = Duration.ofMinutes(5);

  private final SliceStore slices;
  private final TemplateRecords records;
  private final Instant deliveredUntil;
  private final Instant written = Instant.now().minus(Duration.ofDays(1));
  private final List<ProducerRecord<byte[], byte[]>> cancels = new ArrayList<>();

  /**
   * @param deliveredUntil the end of the run
   */
  EarlierRecords(InstallationPorts ports, TemplateRecords records, Instant deliveredUntil) {
    this.slices = new SliceStore(ports, InstantSource.system(), Tuning.MAX_SLICE_MEMORY);
    this.records = records;
    this.deliveredUntil = deliveredUntil;
  }

  /**
   * Fills the windows that the run promotes, and returns the cancels for the records that become
   * due during the run.
   */
  List<ProducerRecord<byte[], byte[]>> store(Instant firstWindow, double recordsPerSlice) {
    List<ParkedRow> rows = new ArrayList<>();
    Instant promotedUntil = deliveredUntil.plusSeconds(Route.MAX_DELAY_SECONDS);
    double perWindow = records.load().perSecond() * WINDOW.toSeconds() / recordsPerSlice;
    for (int slice = 0; slice < perWindow; slice++) {
      long count = Math.round((slice + 1) * recordsPerSlice) - Math.round(slice * recordsPerSlice);
      List<DelayedMessage> regrouping =
          Stream.iterate(firstWindow, promotedUntil::isAfter, window -> window.plus(WINDOW))
              .flatMap(window -> Stream.generate(() -> messageIn(window)).limit(count))
              .toList();
      rows.addAll(slices.writeRegrouping(regrouping));
    }
    slices.park(rows);
    return cancels;
  }

  private DelayedMessage messageIn(Instant window) {
    Instant due = window.plusMillis(records.random().nextLong(WINDOW.toMillis()));
    ProducerRecord<byte[], byte[]> record = records.message(due);
    if (due.isBefore(deliveredUntil)) {
      records.cancelByDueTime(record).ifPresent(cancels::add);
    }
    return slices.decode(record, written);
  }
}
