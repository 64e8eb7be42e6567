package io.delayline.sim.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.Header;
import io.delayline.model.SourcePartition;
import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.TargetFaultSchedule;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger;
import io.delayline.sim.harness.workload.CancelIntent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.DoubleAccumulator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Records that compress to almost nothing, due together, and many times the memory limit. */
class DecodedMemorySimulationTest {
  private static final int LIMIT = 4 << 20;
  private static final int MAX_VALUE = 2 << 20;

  /** So many take about as much heap as the largest value. */
  private static final int MAX_HEADERS = 14_000;

  private static final int RECORDS = 16;
  private static final int SMALL_RECORDS = 40;

  /** The start of a burst stays in the delay queue, and must leave room for other records. */
  private static final int RECORD_LIMIT = Guarantees.TOO_FEW_IN_FLIGHT + 1_000;

  enum Path {
    QUEUED,
    PARKED,
    OVERFLOWED,
    RETRIED,
    PREFETCHED,
    SLICED
  }

  @ParameterizedTest
  @EnumSource
  void theDrainStaysWithinItsMemoryAndOtherRecordsAreOnTime(Path path) {
    ScenarioRun.forEachSeed()
        .forEach(run -> {
          try (run) {
            check(run, path);
          }
        });
  }

  /** Two bundles with many headers arrive first, and one also has a record that is due later. */
  @Test
  void bundlesThatWouldFillTheMemoryHoldUpNoOthers() {
    try (var run = new ScenarioRun(282_297_998, _ -> {})) {
      check(run, Path.PARKED);
    }
  }

  /** Only one fits in memory, so the next one waits for the delete of each. */
  @ScenarioTest
  void largeRecordsThatAreOpenedOneAtATimeAreOnTime(ScenarioRun run) {
    Scenario s = run.scenario(config(Path.QUEUED)).withSteadyServices();
    for (int i = 0; i < 22; i++) {
      s.env()
          .catalog()
          .useZeros(s.env().produce(5 + i / 2.0, 17 - i / 2.0, "t0").number, MAX_VALUE);
    }
    run.assertNoViolations(s.run(60).violations());
  }

  private static void check(ScenarioRun run, Path path) {
    Scenario s = run.scenario(config(path));
    int due = path == Path.QUEUED || path == Path.RETRIED || path == Path.PREFETCHED ? 22 : 50;
    List<SimLedger.TrackedRecord> others =
        IntStream.range(0, SMALL_RECORDS)
            .mapToObj(i -> s.env().produce(3, due - 5 + i * 0.25, "t1"))
            .toList();
    for (int i = 0; i < RECORDS; i++) {
      double created = s.between(5, 9);
      int headers = i % 2 * s.random().nextInt(MAX_HEADERS);
      var partition = new SourcePartition(SimEnvironment.DELAY_TOPIC, 0);
      int number =
          s.env()
              .produce(
                  partition, created, due - created, "t0", entry -> withHeaders(entry, headers))
              .number;
      int bytes = headers > 0 ? 0 : s.random().nextInt(MAX_VALUE / 4, MAX_VALUE);
      s.env().catalog().useZeros(number, bytes);
    }
    switch (path) {
      case OVERFLOWED -> s.failCalls(4, 15, RemoteOperation.PUT_ROWS, CallFault.THROTTLE, 1);
      case RETRIED ->
          s.env()
              .targetFaults()
              .add(0, due + 2, "t0", TargetFaultSchedule.TargetFault.RETRIABLE, 1);
      case PREFETCHED -> s.stream("t0", RECORD_LIMIT + 1_000, 3, 0, () -> due - 3);
      default -> {}
    }
    var peak = new DoubleAccumulator(Math::max, 0);
    for (double time = 1; time < due + 30; time += 0.02) {
      s.at(time, () -> peak.accumulate(drainBytes(s)));
    }
    s.run(due + 60);

    run.assertNoViolations(s.violationsOfTheManual());
    // A queue is guaranteed a quarter of the limit, and one large record may always be decoded.
    assertThat(peak.get()).as("%s", run).isBetween(MAX_VALUE / 4.0, LIMIT * 1.25 + MAX_VALUE);
    assertThat(Scenario.maxLateness(others)).as("%s", run).isLessThan(Guarantees.ON_TIME);
    assertThat(drainBytes(s)).isZero();
  }

  private static List<Header> withHeaders(SimLedger.TrackedRecord entry, int count) {
    List<Header> headers = new ArrayList<>(CancelIntent.headers(entry));
    headers.addAll(Collections.nCopies(count, Header.of("h", "v")));
    return headers;
  }

  private static ScenarioConfig config(Path path) {
    ScenarioConfig config =
        ScenarioConfig.SCALED
            .replicas(1)
            .with("MAX_IN_FLIGHT_BYTES", String.valueOf(LIMIT))
            .with("HISTORY", "on")
            .with("EVENTS_TOPIC", "events");
    return switch (path) {
      case PREFETCHED ->
          config
              .with("BURST_QUEUE", "bursts")
              .with("MAX_IN_FLIGHT_RECORDS", String.valueOf(RECORD_LIMIT));
      case SLICED ->
          config
              .with("S3_BUCKET", "bucket")
              .with("PRICES", "sqs=0,fifo=0,write=1,read=0,s3put=0,s3get=0");
      default -> config;
    };
  }

  private static double drainBytes(Scenario s) {
    return s.env()
        .fleet()
        .all()
        .getFirst()
        .registry()
        .get(MeterNames.IN_FLIGHT_BYTES)
        .tag("side", "drain")
        .gauge()
        .value();
  }
}
