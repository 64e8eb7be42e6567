package io.delayline.ops.recovery.survey;

import static io.delayline.ops.OpsFixtures.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.tier.FakeObjectStore;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.settings.CommandSettings;
import io.delayline.ops.fact.settings.SettingsJournal;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.context.RecoveryOffsets;
import io.delayline.ops.recovery.context.RecoveryOptions;
import io.delayline.ops.source.InMemoryCluster;
import io.delayline.runtime.Host;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The cutoff is at noon. */
class OverdueMessageCheckTest {
  private final InMemoryCluster cluster =
      new InMemoryCluster(() -> NOON).withTopics("billing", "shop");
  private final OverdueMessageCheck check = new OverdueMessageCheck(context());
  private long offset;

  @Test
  void findsAWaitOfOneTargetWhileAnotherIsPunctual() {
    deliver(add("billing", 900));
    add("billing", 600);
    add("billing", 300);
    deliver(add("shop", 10));

    assertThat(check.firstMissing(_ -> false)).contains(NOON.minusSeconds(600));
  }

  @Test
  void samplesAQuietTargetInAMinuteThatABusyOneHasFilled() {
    for (int i = 0; i < 3_000; i++) {
      deliver(add("shop", 50));
    }
    add("billing", 40);

    assertThat(check.firstMissing(_ -> false)).contains(NOON.minusSeconds(40));
  }

  @Test
  void stopsAtTheLastArrivalOfEachTarget() {
    add("billing", 600);
    deliver(add("billing", 300));
    deliver(add("shop", 10));

    assertThat(check.firstMissing(_ -> false)).isEmpty();
  }

  private DelayedMessage add(String target, int secondsBeforeCutoff) {
    Instant due = NOON.minusSeconds(secondsBeforeCutoff);
    var origin = new RecordOrigin("delay", 0, offset++);
    var message =
        new DelayedMessage(
            new SourceRecord(origin, due.minusSeconds(60), null, null, List.of()),
            new DeliveryTarget(target, null),
            new MessageId("id-" + offset, due));
    check.add(message);
    return message;
  }

  private void deliver(DelayedMessage message) {
    SourceRecord source = message.source();
    List<Header> headers =
        List.of(
            Header.of(HeaderNames.DELAYED_ORIGIN, source.origin().toString()),
            Header.of(
                HeaderNames.DELAYED_CREATED, Long.toString(source.timestamp().toEpochMilli())));
    var at = new RecordOrigin(message.target().topic(), 0, 0);
    cluster.append(
        SourcePartition.of(at), new SourceRecord(at, message.due(), null, null, headers));
  }

  private RecoveryContext context() {
    Instant damagedAt = NOON.plus(RecoveryContext.MARGIN);
    return new RecoveryContext(
        SettingsTimeline.forRecovery(
            SettingsJournal.merge(Optional.empty(), Optional.empty(), damagedAt),
            Map.of("DELAYLINE_CANCEL", "on"),
            values -> CommandSettings.of(values).config()),
        new RecoveryOptions(damagedAt, damagedAt, Optional.empty(), Long.MAX_VALUE),
        damagedAt,
        Optional.empty(),
        false,
        cluster,
        new RecoveryOffsets(cluster, List.of("delay"), damagedAt, Map.of()),
        new FakeObjectStore(),
        () -> {
          throw new UnsupportedOperationException();
        },
        Host.real());
  }
}
