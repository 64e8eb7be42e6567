package io.delayline.ops.action.purge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.ops.fact.topic.PurgeRange;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PurgeEditorTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final Duration LIFETIME = Duration.ofDays(407);

  private final ManualClock clock = new ManualClock(NOW);
  private final TestTable table = new TestTable();
  private final PurgeEditor editor = new PurgeEditor(table.purges(), clock, LIFETIME);

  private static PurgeRange range(String topic) {
    return PurgeRange.parse(topic, "2h", "now", NOW);
  }

  @Test
  void repeatingAPurgeWritesNothing() {
    PurgeEditor.AddedPurge first = editor.add(range("orders"));
    clock.advance(Duration.ofMinutes(1));
    assertThat(editor.add(range("orders"))).isEqualTo(first);
    assertThat(first.purge().writtenFrom()).isEqualTo("2026-01-01T10:00:00Z");
    assertThat(first.purge().effectiveAt()).isEqualTo("2026-01-01T12:00:10Z");
    assertThat(table.purges().read().revision()).isEqualTo(1);
  }

  @Test
  void keepsTheChangeOfAConcurrentOperator() {
    table.duringNext(TableCall.WRITE_PURGES, () -> editor.add(range("theirs")));
    editor.add(range("mine"));
    assertThat(editor.list().purges())
        .extracting(PurgeView::topic)
        .containsExactly("theirs", "mine");
  }

  @Test
  void recognizesItsOwnWriteAfterALostResponse() {
    // Each retry finds that the revision has changed.
    var unlucky = new PurgeEditor(table.storesWithRetries().purges(), clock, LIFETIME);
    table.fail(TableCall.WRITE_PURGES, CallFault.LOST_RESPONSE);
    PurgeView purge = unlucky.add(range("orders")).purge();
    assertThat(editor.list().purges()).containsExactly(purge);
    table.fail(TableCall.WRITE_PURGES, CallFault.LOST_RESPONSE);
    assertThat(unlucky.undo(purge.id()).purge()).isEqualTo(purge);
    assertThat(editor.list().purges()).isEmpty();
  }

  @Test
  void remembersWhatAnUndoneOrExpiredPurgeHasDropped() {
    String id = editor.add(range("orders")).purge().id();
    editor.add(range("expiring"));
    clock.advance(Duration.ofMinutes(1));
    editor.undo(id);
    clock.advance(LIFETIME);
    editor.add(range("other"));

    PurgeRules rules = table.purges().read();
    assertThat(rules.find("orders", NOW, NOW)).isEmpty();
    assertThat(Stream.of(-1, 0, 59, 60))
        .map(due -> rules.findEnded("orders", NOW, NOW.plusSeconds(due)).isPresent())
        .containsExactly(false, true, true, false);
    assertThat(rules.findEnded("expiring", NOW, NOW.plusSeconds(60))).isPresent();
  }

  @Test
  void remembersTheLastFiftyPurgesButNoSmokeTests() {
    var smoke = new PurgeEditor(table.purges(), clock, Duration.ofHours(2));
    for (int i = 0; i <= 50; i++) {
      editor.undo(editor.add(range("t" + i)).purge().id());
      smoke.undo(smoke.add(range("smoke")).purge().id());
    }

    assertThat(table.purges().read().ended())
        .map(PurgeRule::target)
        .hasSize(50)
        .startsWith("t1")
        .endsWith("t50");
  }

  @Test
  void undoNamesThePurgesThatStillCoverItsRange() {
    String id = editor.add(range("orders")).purge().id();
    editor.add(range("other"));
    editor.add(PurgeRange.parse("orders", "5h", "4h", NOW));
    PurgeView touching = editor.add(PurgeRange.parse("orders", "3h", "2h", NOW)).purge();
    assertThat(editor.undo(id).overlapping()).containsExactly(touching);
    assertThatThrownBy(() -> editor.undo(id)).hasMessageContaining("There is no purge");
  }

  @Test
  void onlyUnexpiredPurgesCountTowardsTheLimit() {
    for (int i = 0; i < PurgeEditor.MAX_RULES; i++) {
      editor.add(range("t" + i));
    }
    assertThatThrownBy(() -> editor.add(range("more"))).hasMessageContaining("already 100 purges");
    clock.advance(LIFETIME);
    assertThat(editor.list().purges()).isEmpty();
    editor.add(range("more"));
    assertThat(table.purges().read().rules()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "orders, 1h, 2026-01-01T12:00:00.001Z, in the future",
    "orders, 1h, 2h, Swap the times",
    "orders, yesterday, now, is not a time",
    "orders, 1h, 10:00:00, is not a time",
    "orders, 30000d, now, before 1970",
    "orders.*, 1h, now, not a topic name"
  })
  void rejectsAnInvalidRange(String topic, String from, String to, String message) {
    assertThatThrownBy(() -> PurgeRange.parse(topic, from, to, NOW))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }
}
