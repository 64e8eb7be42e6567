package io.delayline.loadtest.capacity;

import static io.delayline.loadtest.capacity.CapacityNumberFormat.count;
import static io.delayline.loadtest.capacity.CapacityNumberFormat.number;

import io.delayline.runtime.Tuning;
import java.util.ArrayList;
import java.util.List;

/**
 * Models the requests for occurrences. Each is claimed in the table, and its successor is sent to
 * SQS. A distant successor then goes to a row and through SQS again. Only the successors that a
 * replica sends within its linger time share a message or a row.
 */
record SeriesCostModel(SeriesLoad load, RecordSizeModel size, FleetSize fleet) {
  static final String PURPOSE = "series";

  List<BillItem> lines(DesignAlternative design, PriceList prices) {
    if (load.perDay() == 0) {
      return List.of();
    }
    List<BillItem> lines = new ArrayList<>();
    double claims = load.perSecond();
    lines.add(
        prices.monthly(UnitPrice.WRITE, PURPOSE, claims, number(claims) + " claims/s × 1 unit"));
    WriteCallRates sends = sends();
    var drain =
        DrainCallRates.of(
            sends, new WriteCallRates(0, 0, 0, 0), 1, fleet.replicas() * Tuning.RECEIVERS);
    double requests =
        sends.calls() * sends.billedRequests()
            + drain.receives() * drain.billedRequests()
            + drain.deletes();
    lines.add(
        prices.monthly(
            UnitPrice.SQS,
            PURPOSE,
            passes() * requests,
            "%s bundles/s sent, received and deleted × %s"
                .formatted(number(sends.bundles()), count(passes(), "time"))));
    if (load.isParked()) {
      lines.addAll(rows(sends, design, prices));
    }
    return lines;
  }

  private List<BillItem> rows(WriteCallRates rows, DesignAlternative design, PriceList prices) {
    double units = size.writeUnits(rows.recordsPerBundle()) * design.writesPerItem();
    // Promotion queries every partition anyway, but a query for a delete costs at least one unit.
    double reads =
        rows.bundles()
            + design.readsPerRow() * rowBytes() / RecordSizeModel.READ_UNIT_BYTES
            + (design.readsPerRow() - 1) * Math.min(rows.bundles(), fleet.shards());
    double days = load.intervalSeconds() / SteadyLoad.DAY_SECONDS + design.rowRetentionDays();
    return List.of(
        prices.monthly(
            UnitPrice.WRITE,
            PURPOSE,
            rows.bundles() * units,
            "%s rows/s × %s".formatted(number(rows.bundles()), count(units, "unit"))),
        prices.monthly(UnitPrice.READ, PURPOSE, reads, "the same rows, and the frontier"),
        prices.stored(UnitPrice.STORAGE, PURPOSE, rowBytes(), days, "rows"));
  }

  /** The bytes per second to and from SQS. */
  double queueTraffic() {
    return 2 * NetworkRoute.BASE64_RATIO * passes() * sends().bundles() * sends().bytes();
  }

  /** The bytes per second to and from the table. */
  double tableTraffic(DesignAlternative design) {
    return design.transfersPerRow() * NetworkRoute.BASE64_RATIO * rowBytes();
  }

  private double rowBytes() {
    return load.isParked() ? sends().bundles() * size.rowBytes(sends().recordsPerBundle()) : 0;
  }

  private int passes() {
    return load.isParked() ? 2 : 1;
  }

  private WriteCallRates sends() {
    double records = load.perSecond();
    double together = 1 + records / fleet.replicas() * Tuning.SHORT_LINGER.toMillis() / 1000;
    double perBundle = Math.min(together, size.maxRecordsPerBundle());
    return new WriteCallRates(
        records, records / perBundle, records / perBundle, size.bundleBytes(perBundle));
  }
}
