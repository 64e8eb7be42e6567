package io.delayline.sim.harness;

import io.delayline.sim.feature.purge.PurgeSimulationTest;
import io.delayline.sim.feature.requests.CancelLogSimulationTest;
import io.delayline.sim.feature.requests.CancelOutageSimulationTest;
import io.delayline.sim.feature.requests.CancelSimulationTest;
import io.delayline.sim.feature.requests.IdIndexSimulationTest;
import io.delayline.sim.feature.requests.SeriesSimulationTest;
import io.delayline.sim.relay.ClockSimulationTest;
import io.delayline.sim.relay.DuplicateSimulationTest;
import io.delayline.sim.relay.LargeRecordSimulationTest;
import io.delayline.sim.relay.delivery.RetrySimulationTest;
import io.delayline.sim.relay.park.MalformedDataSimulationTest;
import io.delayline.sim.relay.park.ParkingSimulationTest;
import org.junit.jupiter.api.Test;

/** Shows that the simulation can detect bugs: disabling any safeguard must violate an invariant. */
class SafeguardMutationTest {
  @Test
  void detectsAMissingLateWriteCheck() {
    ScenarioAssertions.assertDetected(
        Safeguard.LATE_WRITE_CHECK,
        new ParkingSimulationTest()::deliversARowWrittenAfterItsSecondWasRead,
        "lost");
    ScenarioAssertions.assertDetected(
        Safeguard.LATE_WRITE_CHECK,
        new ParkingSimulationTest()::deliversRowsOfAWriterWithASlowClock,
        "lost");
    ScenarioAssertions.assertDetected(
        Safeguard.LATE_WRITE_CHECK,
        new ParkingSimulationTest()::toleratesLoweringShortDelayMax,
        "lost");
  }

  @Test
  void detectsIgnoredPurges() {
    ScenarioAssertions.assertDetected(
        Safeguard.PURGE_REFRESH,
        new PurgeSimulationTest()::dropsOnlyTheRangeFromTheQueueAndTheTable,
        "not purged");
  }

  @Test
  void detectsDropsOutsideThePurgedRange() {
    ScenarioAssertions.assertDetected(
        Safeguard.EXACT_PURGE_RANGE,
        new PurgeSimulationTest()::dropsOnlyTheRangeFromTheQueueAndTheTable,
        "lost");
  }

  @Test
  void detectsDropsAfterAnUndo() {
    ScenarioAssertions.assertDetected(
        Safeguard.READ_BEFORE_DROP,
        new PurgeSimulationTest()::undoRestoresEveryRecordThatIsNotYetDue,
        "lost");
  }

  @Test
  void detectsStaleReads() {
    ScenarioAssertions.assertDetected(
        Safeguard.CONSISTENT_READS,
        new ParkingSimulationTest()::deliversARowWrittenAfterItsSecondWasRead,
        "lost");
  }

  @Test
  void detectsUnconditionalCursorUpdates() {
    ScenarioAssertions.assertDetected(
        Safeguard.CONDITIONAL_CURSOR,
        new ParkingSimulationTest()::ignoresALateCursorUpdate,
        "went back");
  }

  @Test
  void detectsEarlyCommits() {
    ScenarioAssertions.assertDetected(
        Safeguard.COMMIT_AFTER_SETTLE,
        new DuplicateSimulationTest()::crashAfterAPollLosesNoRecord,
        "lost");
  }

  @Test
  void detectsEarlyDeletes() {
    ScenarioAssertions.assertDetected(
        Safeguard.DELETE_AFTER_SETTLE,
        new DuplicateSimulationTest()::crashAfterAPollLosesNoRecord,
        "lost");
  }

  @Test
  void detectsShortenedLeases() {
    ScenarioAssertions.assertDetected(
        Safeguard.FULL_LEASE,
        new DuplicateSimulationTest()::pauseWithinTheLeaseCausesNoDuplicates,
        "duplicates");
  }

  @Test
  void detectsUnmonitoredClockSkew() {
    ScenarioAssertions.assertDetected(
        Safeguard.CLOCK_SKEW_MONITOR,
        new ClockSimulationTest()::forwardClockJumpDeliversNothingEarly,
        "early");
  }

  @Test
  void detectsEarlyRowExpiry() {
    ScenarioAssertions.assertDetected(
        Safeguard.TTL_AFTER_GRACE, new ParkingSimulationTest()::catchesUpAfterALongOutage, "lost");
  }

  @Test
  void detectsShardsWithoutCursors() {
    ScenarioAssertions.assertDetected(
        Safeguard.CURSORS_BEFORE_SHARDS,
        new ParkingSimulationTest()::promotesNewShardsAfterAnOutage,
        "lost");
  }

  @Test
  void detectsDuplicateTicks() {
    ScenarioAssertions.assertDetected(
        Safeguard.DEDUPLICATION,
        new MalformedDataSimulationTest()::schedulesEachTickOnce,
        "schedulers");
  }

  @Test
  void detectsDroppedSends() {
    ScenarioAssertions.assertDetected(
        Safeguard.DURABLE_SENDS,
        new ClockSimulationTest()::recomputesTheDelayOfAThrottledSend,
        "lost");
  }

  @Test
  void detectsEarlyChunkDeletion() {
    ScenarioAssertions.assertDetected(
        Safeguard.CHUNKS_RETAINED,
        new LargeRecordSimulationTest()::keepsThePayloadAfterASendTimeout,
        "lost");
  }

  @Test
  void detectsDroppedRetryHeaders() {
    ScenarioAssertions.assertDetected(
        Safeguard.HEADERS_WRITTEN_BACK,
        new RetrySimulationTest()::keepsRetryCountsAcrossCrashes,
        "retries: ");
  }

  @Test
  void detectsOverwrittenCancelDecisions() {
    ScenarioAssertions.assertDetected(
        Safeguard.CONDITIONAL_DECISION,
        new CancelSimulationTest()::toleratesReadsOfUndecidedMarkers,
        "cancel result");
  }

  @Test
  void detectsAMissingCancelWatermark() {
    ScenarioAssertions.assertDetected(
        Safeguard.CANCEL_WATERMARK,
        new CancelSimulationTest()::toleratesAPauseBeforeTheMarkerWrite,
        "cancel result");
  }

  @Test
  void detectsPacksThatIgnoreTheClosing() {
    ScenarioAssertions.assertDetected(
        Safeguard.CANCEL_WATERMARK,
        new CancelLogSimulationTest()::toleratesAFreezeBeforeTheWrite,
        "cancel result");
    ScenarioAssertions.assertDetected(
        Safeguard.CONDITIONAL_DECISION,
        new CancelLogSimulationTest()::toleratesAFreezeBeforeTheDecision,
        "cancel result");
  }

  @Test
  void detectsDroppedWrites() {
    ScenarioAssertions.assertDetected(
        Safeguard.DURABLE_WRITES,
        new ParkingSimulationTest()::promotesOnceAlthoughRowDeletesFail,
        "lost");
  }

  @Test
  void detectsIgnoredClaimTokens() {
    ScenarioAssertions.assertDetected(
        Safeguard.CLAIM_TOKENS, new SeriesSimulationTest()::duplicatesDoNotForkASeries, "copies");
  }

  @Test
  void detectsARefusalOfTheSameToken() {
    ScenarioAssertions.assertDetected(
        Safeguard.REPEATED_CLAIM,
        new SeriesSimulationTest()::continuesAfterACrashBetweenAnyTwoSteps,
        "lost");
  }

  @Test
  void detectsAnUnconditionalWriteOfADefinition() {
    ScenarioAssertions.assertDetected(
        Safeguard.CONDITIONAL_DEFINITION,
        new SeriesSimulationTest()::readingADefinitionAgainRestartsNothing,
        "out of order");
  }

  @Test
  void detectsSettlingBeforeTheSuccessorIsStored() {
    ScenarioAssertions.assertDetected(
        Safeguard.SETTLE_AFTER_SUCCESSOR,
        new SeriesSimulationTest()::continuesAfterACrashBetweenAnyTwoSteps,
        "lost");
  }

  @Test
  void detectsAReplacementThatIgnoresEarlierClaims() {
    ScenarioAssertions.assertDetected(
        Safeguard.INHERITED_CLAIMS,
        new SeriesSimulationTest()::resendingADefinitionLeavesNoGapAndNoRepeat,
        "repeated by a replacement");
  }

  @Test
  void detectsIgnoredTombstones() {
    ScenarioAssertions.assertDetected(
        Safeguard.TOMBSTONES,
        new IdIndexSimulationTest()::appliesARequestThatOvertakesItsMessage,
        "no result");
  }

  @Test
  void detectsABatchThatOverwritesADecidedMarker() {
    ScenarioAssertions.assertDetected(
        Safeguard.RANDOM_MARKER_TAGS,
        new IdIndexSimulationTest()::aDelayedBatchDoesNotUndoACancel,
        "wrongly reported");
  }

  @Test
  void detectsUntrueResultsOfRequestsById() {
    ScenarioAssertions.assertDetected(
        Safeguard.CANCEL_WATERMARK,
        new IdIndexSimulationTest()::toleratesAPauseBeforeTheMarkerWrite,
        "wrongly reported");
  }

  @Test
  void detectsSecondsThatAreClosedBeforeIntakeHasPassedThem() {
    ScenarioAssertions.assertDetected(
        Safeguard.WAIT_FOR_INTAKE,
        new CancelOutageSimulationTest()::lateCancelsGetTrueResultsAndBlockNothing,
        "timely request failed");
  }
}
