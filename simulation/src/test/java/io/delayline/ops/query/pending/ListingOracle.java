package io.delayline.ops.query.pending;

import io.delayline.model.MessageId;
import io.delayline.ops.base.MessageView;
import io.delayline.ops.source.table.InMemoryTable;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.PendingWiring;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.SimTimeScale;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.SeriesWorkload;
import io.delayline.sim.recovery.SimTableMaintenance;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lists all pending messages at random times of a run, with the reader of {@code export} and {@code
 * pending}. A list without notes must have every message that is delivered later, and no list may
 * have an overdue message that has arrived. It only reads, so it does not change the run.
 */
public final class ListingOracle {
  private static final int MAX_LISTINGS = 2;

  /** A series that has ended is not listed, although a replica may have claimed its occurrence. */
  private static final Duration CLAIM_LEAD =
      Duration.ofNanos(SimEnvironment.nanos(SimTimeScale.LEAD + Guarantees.CLOCK_SKEW));

  /**
   * What a complete listing has left out, although it had not arrived.
   *
   * @param series the definitions without an occurrence in the list
   */
  private record Omissions(
      Instant at, List<TrackedRecord> messages, List<SeriesWorkload.Request> series) {}

  private final SimEnvironment env;

  private final Random random;
  private final List<Omissions> omissions = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();
  private int listings;

  public ListingOracle(SimEnvironment env, Random random) {
    this.env = env;

    this.random = random;
  }

  /** Makes a listing at some of the calls. */
  public void listSometimes() {
    if (listings < MAX_LISTINGS && random.nextInt(6) == 0) {
      listings++;
      list();
    }
  }

  private void list() {
    Instant now = env.scheduler().instant();
    List<MessageView> listed = new ArrayList<>();
    var all = new PendingFilter(Instant.EPOCH, MessageId.LATEST_DUE, null, null);
    PendingPage page =
        PendingWiring.query(ports()).stream(all, null, 1_000_000, false, listed::add, _ -> {});
    if (listed.stream().map(each -> List.of(each.origin(), each.due())).distinct().count()
        < listed.size()) {
      violations.add("a listing repeats a message: at " + now);
    }
    Set<String> origins =
        listed.stream().map(each -> each.origin().toString()).collect(Collectors.toSet());
    List<TrackedRecord> omitted = new ArrayList<>();
    for (TrackedRecord record : env.ledger().entries()) {
      if (!isWritten(record)) {
        continue;
      }
      boolean hasArrived = record.delivered() || !record.rejectedBy.isEmpty();
      boolean isListed = origins.contains(record.origin().toString());
      if (isListed && hasArrived && !record.due.isAfter(now)) {
        violations.add("listed, but has arrived: %s at %s".formatted(record, now));
      } else if (!isListed && !hasArrived && !env.purges().covers(record)) {
        omitted.add(record);
      }
    }
    // A real cluster fails the calls for an offline partition, which gives the listing a note.
    if (page.complete() && !env.topics().hasOfflinePartition()) {
      Instant indexed = now.minus(TopicSearch.INTAKE_TIME);
      omissions.add(
          new Omissions(
              now,
              omitted,
              env.series().requests().stream()
                  .filter(each -> !each.origin.isEmpty() && !origins.contains(each.origin))
                  .filter(each -> each.tracked.written.isBefore(indexed))
                  .filter(each -> !env.purges().covers(each.tracked))
                  .toList()));
    }
  }

  private boolean isWritten(TrackedRecord record) {
    return env.catalog().numberAt(record.origin()).equals(Optional.of(record.number));
  }

  private InstallationPorts ports() {
    var maintenance = new SimTableMaintenance(env.table(), random);
    return env.cluster()
        .ports(new InMemoryTable(env.table().stores(), maintenance, env.catalog().intactObjects()));
  }

  /** Call it at the end of the run. */
  public List<String> violations() {
    for (Omissions each : omissions) {
      each.messages().stream()
          .filter(TrackedRecord::delivered)
          .forEach(record ->
              violations.add("not listed, but delivered: %s at %s".formatted(record, each.at())));
      each.series().stream()
          .filter(series ->
              series.outputs.stream()
                  .anyMatch(output -> output.due().isAfter(each.at().plus(CLAIM_LEAD))))
          .forEach(series ->
              violations.add(
                  "series not listed, but delivered: %s at %s"
                      .formatted(series.tracked, each.at())));
    }
    return violations;
  }
}
