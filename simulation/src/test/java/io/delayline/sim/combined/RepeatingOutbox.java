package io.delayline.sim.combined;

import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Schedules, moves, cancels and restores timeouts, and then writes the records again: in order and
 * with new timestamps, as Kafka Connect does after a crash. All times are in seconds.
 */
final class RepeatingOutbox {
  private static final int TIMEOUTS = 6;

  private enum Kind {
    MESSAGE,
    REPLACEMENT,
    CANCEL
  }

  private record Row(Kind kind, double due) {}

  private final IdIndexWorkload ids;
  private final Random random;
  private final int partitions;
  private final Map<TrackedRecord, TrackedRecord> requests = new LinkedHashMap<>();
  private final List<TrackedRecord> pending = new ArrayList<>();

  RepeatingOutbox(IdIndexWorkload ids, Random random, int partitions) {
    this.ids = ids;
    this.random = random;
    this.partitions = partitions;
  }

  /** Writes the repeats within these times, or soon after. Returns when the last record is due. */
  double write(double from, double to) {
    double end = 0;
    for (int i = 0; i < TIMEOUTS; i++) {
      double written = random.nextDouble(4, 10);
      double repeated = Math.max(written + 20, random.nextDouble(from, to + 20));
      double due =
          Math.max(
              Math.ceil(written) + 2 + Guarantees.TIMELY_REQUEST,
              Math.floor(repeated + random.nextDouble(-20, 45)));
      List<Row> rows = rows(due);
      int partition = random.nextInt(partitions);
      pending.clear();
      writeRows("outbox" + i, rows, new Placement(partition, written, 0), 0.3);
      for (int crashes = 1 + random.nextInt(2); crashes > 0; crashes--) {
        List<Row> unflushed = rows.subList(random.nextInt(3) / 2, rows.size());
        double gap = random.nextBoolean() ? 0.002 : random.nextDouble(0.01, 3);
        writeRows("outbox" + i, unflushed, new Placement(partition, repeated, 0), gap);
        repeated += rows.size() * gap + random.nextDouble(0.1, 8);
      }
      end = Math.max(end, Math.max(due + 10, repeated));
    }
    return end;
  }

  private List<Row> rows(double due) {
    var first = new Row(random.nextBoolean() ? Kind.MESSAGE : Kind.REPLACEMENT, due);
    var cancel = new Row(Kind.CANCEL, 0);
    var move = new Row(Kind.REPLACEMENT, due + 10);
    return switch (random.nextInt(5)) {
      case 0 -> List.of(first, move);
      case 1 -> List.of(first, move, cancel);
      case 2 -> List.of(first, move, new Row(Kind.REPLACEMENT, due));
      case 3 -> List.of(first, cancel, first);
      default -> List.of(first, cancel);
    };
  }

  private void writeRows(String id, List<Row> rows, Placement first, double gap) {
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      double created = Math.round((first.created() + i * gap) * 1_000) / 1_000.0;
      Placement at = Placement.on(first.partition(), created);
      TrackedRecord record =
          switch (row.kind()) {
            case MESSAGE -> ids.messageUntil(id, at, row.due());
            case REPLACEMENT -> ids.replaceUntil(id, at, row.due());
            case CANCEL -> ids.cancel(id, at);
          };
      if (row.kind() != Kind.MESSAGE) {
        pending.forEach(message -> requests.put(message, record));
        pending.clear();
      }
      double delay = row.due() - created;
      if (row.kind() != Kind.CANCEL && (delay < 0 || delay >= Guarantees.UNCANCELLABLE_DELAY)) {
        pending.add(record);
      }
    }
  }

  /**
   * Each message that can be cancelled, with the next request for its id, which can be too late.
   */
  Map<TrackedRecord, TrackedRecord> requests() {
    return requests;
  }
}
