package io.delayline.sim.combined;

import io.delayline.sim.harness.engine.Seeds;
import java.util.stream.LongStream;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the features and faults in combination, as each seed draws them in a {@link CombinedRun}.
 */
class CombinedSimulationTest {
  /**
   * After a crash, only new replicas remain, and their messages wait over ten seconds for intake.
   */
  private static final long WAIT_FOR_A_FAILOVER = 229_526_013;

  /** After a freeze, a large record needs a slow read. */
  private static final long SLOW_CALL_AFTER_A_FAILOVER = 770_101_637;

  /** A series that starts at once must skip an occurrence whose cancel window has just begun. */
  private static final long REQUEST_AT_THE_START_OF_THE_WINDOW = 405_013_165;

  /** After an outage of DynamoDB, a stopping replica cannot finish the slices that it regroups. */
  private static final long STOP_AFTER_A_TABLE_OUTAGE = 582_172_782;

  /** The last operations of a backfill are slow, and other targets must still overtake them. */
  private static final long SLOW_END_OF_A_BACKFILL = 615_326_741;

  /** One failed call lets polling take more of a bulk than the limit of uncommitted records. */
  private static final long FAILED_CALL_IN_A_BULK = 361_237_465;

  /** The calls of a backfill wait so long that their deadlines precede those of new cancels. */
  private static final long OLD_CALLS_OF_A_BACKFILL = 669_050_227;

  /** After an outage, a target with hundreds of waiting records must still overtake a bulk. */
  private static final long BUSY_TARGET_BESIDE_A_BULK = 777_179_084;

  /** A definition is read again while the last occurrence of its series waits for a failover. */
  private static final long REREAD_DEFINITION = 966_979_179;

  /** A long delay becomes due behind a single request of a target that lags elsewhere. */
  private static final long LONG_DELAY_BESIDE_A_BULK = 850_628_894;

  /** A send with an unknown outcome leaves a successor, which a later successor overtakes. */
  private static final long OVERTAKEN_OCCURRENCE = 272_510_604;

  /** The check for stalled loops comes just after a freeze, during a call that hangs. */
  private static final long CHECK_AFTER_A_FREEZE = 943_391_176;

  /** After an hour without promotion, each assignment expires before its first page is read. */
  private static final long EXPIRING_ASSIGNMENTS = 210_459_163;

  /** A page's send hangs beyond its lease, and the replica exits before another one takes over. */
  private static final long LEASE_EXPIRES_IN_A_SHUTDOWN = 174_937_566;

  /** A new owner reads as many records of a target as of a bulk, which then keeps growing. */
  private static final long NEW_BYSTANDER = 204_635_799;

  /** A crash hides a waiting message for five more minutes, which its marker must outlast. */
  private static final long ABANDONED_WAIT = 230_827_090;

  /** The clock jumps while an occurrence waits for a Kafka quota. */
  private static final long JUMP_DURING_A_SLOW_SEND = 65_743_094;

  static LongStream seeds() {
    return Seeds.exploredOr(
        LongStream.concat(
            LongStream.range(0, 100),
            LongStream.of(
                WAIT_FOR_A_FAILOVER,
                SLOW_CALL_AFTER_A_FAILOVER,
                REQUEST_AT_THE_START_OF_THE_WINDOW,
                STOP_AFTER_A_TABLE_OUTAGE,
                SLOW_END_OF_A_BACKFILL,
                FAILED_CALL_IN_A_BULK,
                OLD_CALLS_OF_A_BACKFILL,
                BUSY_TARGET_BESIDE_A_BULK,
                REREAD_DEFINITION,
                LONG_DELAY_BESIDE_A_BULK,
                OVERTAKEN_OCCURRENCE,
                CHECK_AFTER_A_FREEZE,
                EXPIRING_ASSIGNMENTS,
                LEASE_EXPIRES_IN_A_SHUTDOWN,
                NEW_BYSTANDER,
                ABANDONED_WAIT,
                JUMP_DURING_A_SLOW_SEND)));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void keepsTheGuarantees(long seed, TestReporter reporter) {
    var run = new CombinedRun(seed);

    run.assertKeepsTheGuarantees();

    reporter.publishEntry(
        "one target waited while another was delivered",
        Boolean.toString(run.hasIsolatedATarget()));
  }
}
