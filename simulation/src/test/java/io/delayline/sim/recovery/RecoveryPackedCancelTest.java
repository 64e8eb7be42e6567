package io.delayline.sim.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.recovery.Incident.Copy;
import io.delayline.sim.recovery.Incident.Damage;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Full comparisons of installations with many cancels. */
class RecoveryPackedCancelTest extends IncidentTestBase {
  private static final ScenarioConfig PACKED =
      NEW_TABLE.with("CANCEL", "packed").with("ID_INDEX", "off");
  private static final int CANCELS = 1_000;

  /** Some are overdue at the restart. Every tenth request is a replacement. */
  private List<TrackedRecord> cancelMessages(int count) {
    List<TrackedRecord> messages =
        IntStream.range(0, count).mapToObj(i -> workload.message(10, 300 + i % 10 * 100)).toList();
    for (int i = 0; i < count; i++) {
      if (i % 10 == 0) {
        workload.replaceByDue(messages.get(i), 20, 1_000);
      } else {
        workload.cancelByDue(messages.get(i), 20);
      }
    }
    return messages;
  }

  /**
   * Records the calls for markers and index entries, and leaves out those for rows and the
   * watermark.
   */
  private List<String> recordCalls() {
    List<String> calls = new ArrayList<>();
    incident.onCall =
        call -> {
          if ((call.contains(" markers ") || call.contains(" index "))
              && !call.contains("Watermark")) {
            calls.add(call);
          }
        };
    return calls;
  }

  @ParameterizedTest
  @CsvSource({
    "QUEUES_PURGED, UNDER_ANOTHER_NAME, 0",
    "QUEUES_PURGED, NONE, 0",
    "TABLE_DELETED, UNDER_ANOTHER_NAME, 0",
    "TABLE_DELETED, UNDER_ANOTHER_NAME, 50",
    "TABLE_DELETED, IN_PLACE, 0",
    "TABLE_DELETED, NONE, 0"
  })
  void makesAtMostOneCallForAHundredCancels(Damage damage, Copy copy, double topicStart) {
    prepare(PACKED, 100, damage);
    incident.withCopy(copy, 25);
    retainFrom(topicStart);
    List<TrackedRecord> messages = cancelMessages(CANCELS);
    List<String> calls = recordCalls();

    incident.run();

    assertThat(calls.size()).isLessThanOrEqualTo(CANCELS / 100);
    assertThat(packedMarkers()).doesNotHaveDuplicates();
    calls.clear();
    incident.recoverUntilInterrupted(-1);
    assertThat(calls).as("a second run").allMatch(call -> call.endsWith("readTopicLogs"));
    s.run(1_220);
    assertThat(messages).noneMatch(TrackedRecord::delivered);
  }

  private List<CancelMarker> packedMarkers() {
    return s.env().table().contents().packs().stream()
        .flatMap(pack -> pack.effectiveMarkers().stream())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"on", "packed"})
  void rewritesNoCancelByIdThatTheTableHas(String mode) {
    prepare(NEW_TABLE.with("CANCEL", mode), 100, Damage.QUEUES_PURGED);
    incident.withCopy(Copy.UNDER_ANOTHER_NAME, 50);
    IntStream.range(0, 100).forEach(_ -> workload.cancelById(workload.message(10, 7_200), 20));
    List<String> calls = recordCalls();

    incident.run();

    assertThat(calls).allMatch(call -> call.matches(".*Logs?"));
  }

  @Test
  void repeatsAFailedWriteOfPacks() {
    prepare(PACKED, 100, Damage.TABLE_DELETED);
    cancelMessages(10);
    incident.beforeRecovery =
        () -> s.env().table().fail(TableCall.PUT_PACKS, FakeDelayQueue.CallFault.THROTTLED);

    incident.run();

    assertThat(packedMarkers()).hasSize(10);
  }

  /** The replacement's position has two markers: the one that it writes, and its own. */
  @Test
  void restoresALostMarkerWhosePositionHasAnother() {
    prepare(PACKED.with("ID_INDEX", "on"), 100, Damage.QUEUES_PURGED);
    TrackedRecord replaced = workload.message(10, 400);
    workload.cancelById(workload.replaceByDue(replaced, 20, 450), 30);
    incident.beforeRecovery =
        () -> {
          var later = s.env().table().contents().markers().lastEntry();
          deleteAll(ItemKind.MARKERS);
          s.env().table().editor().put(later.getKey(), later.getValue());
        };

    recoverAndCheck(500);

    assertThat(replaced.delivered()).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"QUEUES_PURGED", "TABLE_DELETED"})
  void keepsACancelTooLateWhoseMarkerSaysSo(Damage damage) {
    prepare(PACKED, 100, damage);
    incident.withCopy(damage == Damage.TABLE_DELETED ? Copy.UNDER_ANOTHER_NAME : Copy.NONE, 50);
    incident.kafka.deny(Incident.EVENTS_TOPIC);
    TrackedRecord message = cancelMessages(1).getFirst();
    TestTable table = s.env().table();
    s.at(
        40,
        () -> {
          CancelMarker marker = table.contents().markers().firstEntry().getKey();
          table.editor().put(marker, MarkerState.TOO_LATE);
        });

    incident.run();
    s.run(500);

    assertThat(message.delivered()).isTrue();
  }
}
