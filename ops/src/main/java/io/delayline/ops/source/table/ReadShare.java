package io.delayline.ops.source.table;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.Host;
import java.time.Duration;
import java.util.function.DoubleSupplier;
import software.amazon.awssdk.services.dynamodb.model.BillingMode;
import software.amazon.awssdk.services.dynamodb.model.ScanResponse;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/**
 * Keeps a command below half of a table's read capacity, so that the replicas are not throttled.
 * DynamoDB tells the price of a read afterwards, so a reader waits until the earlier reads are paid
 * for. It limits nothing before it knows the table. Thread-safe.
 */
final class ReadShare {
  /** Half, less the reads that are under way. */
  private static final double SHARE = 0.45;

  /** What a new on-demand table sustains, in read units a second. */
  private static final long ON_DEMAND_UNITS = 12_000;

  /** A page takes so little of a second's share that those of all readers cause no peak. */
  private static final int PAGES_PER_SECOND = 80;

  /** Each page is rounded up to a unit, which would waste too much of a smaller one. */
  private static final int MIN_PAGE_UNITS = 8;

  /** The price of a full row, which is assumed until pages show the size of the items. */
  private static final int ROW_UNITS = 16;

  private final Host host;
  private final DoubleSupplier otherUnits;
  private double unitsPerSecond;
  private double unpaidUnits;
  private double seenOtherUnits;
  private long paidAtNanos;
  private double scannedUnits = ROW_UNITS;
  private long scannedItems = 1;

  /**
   * @param otherUnits the read units that the command has used so far, apart from its scans
   */
  ReadShare(Host host, DoubleSupplier otherUnits) {
    this.host = host;
    this.otherUnits = otherUnits;
  }

  synchronized void setCapacity(TableDescription table) {
    unitsPerSecond = SHARE * capacityOf(table);
    seenOtherUnits = otherUnits.getAsDouble();
  }

  private static long capacityOf(TableDescription table) {
    boolean isOnDemand =
        table.billingModeSummary() != null
            && table.billingModeSummary().billingMode() == BillingMode.PAY_PER_REQUEST;
    Long units = null;
    if (isOnDemand && table.onDemandThroughput() != null) {
      units = table.onDemandThroughput().maxReadRequestUnits();
    } else if (!isOnDemand && table.provisionedThroughput() != null) {
      units = table.provisionedThroughput().readCapacityUnits();
    }
    return units != null && units > 0 ? units : ON_DEMAND_UNITS;
  }

  synchronized boolean knowsCapacity() {
    return unitsPerSecond > 0;
  }

  /** Returns the highest number of items for the next page of a scan. */
  synchronized int pageItems() {
    double units = Math.max(MIN_PAGE_UNITS, unitsPerSecond / PAGES_PER_SECOND);
    return (int) Math.max(1, units * scannedItems / scannedUnits);
  }

  /** Waits until this page and all earlier reads are paid for. */
  void payFor(ScanResponse page) {
    double units = page.consumedCapacity() == null ? 0 : page.consumedCapacity().capacityUnits();
    synchronized (this) {
      scannedUnits += units;
      scannedItems += page.items().size();
    }
    sleep(charge(units));
  }

  /** Waits until all earlier reads are paid for. */
  void await() {
    sleep(charge(0));
  }

  /** Returns the time until nothing is unpaid. */
  private synchronized Duration charge(double units) {
    if (!knowsCapacity()) {
      return Duration.ZERO;
    }
    long now = host.nanos().getAsLong();
    double others = otherUnits.getAsDouble();
    double paid = unitsPerSecond * Math.max(0, now - paidAtNanos) / 1e9;
    unpaidUnits = Math.max(0, unpaidUnits + others - seenOtherUnits - paid) + units;
    seenOtherUnits = others;
    paidAtNanos = now;
    return Duration.ofNanos((long) (unpaidUnits / unitsPerSecond * 1e9));
  }

  private void sleep(Duration time) {
    try {
      if (time.isPositive()) {
        host.newSleeper().sleep(time);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ServiceUnavailableException("Reading the table was interrupted.", e);
    }
  }
}
