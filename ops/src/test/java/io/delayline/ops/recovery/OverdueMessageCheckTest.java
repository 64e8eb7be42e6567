package io.delayline.ops.recovery;

import static io.delayline.ops.OpsFixtures.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.config.Config;
import io.delayline.feature.tier.FakeObjectStore;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.OpsFixtures;
import io.delayline.runtime.Host;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The cutoff is at noon. */
class OverdueMessageCheckTest {
  private final List<SourceRecord> deliveries = new ArrayList<>();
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
    var at = new RecordOrigin(message.target().topic(), 0, deliveries.size());
    deliveries.add(new SourceRecord(at, message.due(), null, null, headers));
  }

  private RecoveryContext context() {
    Config config;
    try (var client = OpsFixtures.offlineClient(Map.of("DELAYLINE_CANCEL", "on"))) {
      config = client.config();
    }
    Instant damagedAt = NOON.plus(RecoveryContext.MARGIN);
    return new RecoveryContext(
        new ReplicaSettings(Optional.empty(), Optional.empty(), damagedAt, Map.of(), _ -> config),
        new RecoveryOptions(damagedAt, damagedAt, Optional.empty(), Long.MAX_VALUE),
        damagedAt,
        Optional.empty(),
        false,
        new Targets(),
        new FakeObjectStore(),
        () -> {
          throw new UnsupportedOperationException();
        },
        Host.real());
  }

  /** Target topics that have never deleted a record. */
  private final class Targets implements RecoveryKafka {
    @Override
    public void read(String topic, Optional<Instant> since, Consumer<SourceRecord> visitor) {
      deliveries.stream()
          .filter(record -> record.origin().topic().equals(topic))
          .filter(record -> !record.timestamp().isBefore(since.orElse(Instant.MIN)))
          .forEach(visitor);
    }

    @Override
    public Optional<Instant> completeSince(String topic) {
      return Optional.empty();
    }

    @Override
    public Optional<Instant> completeSince() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void readOffsets() {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean haveOffsetsMoved() {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean isNew(SourceRecord record) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Optional<Instant> regularSince() {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean isSettled(SourceRecord record) {
      throw new UnsupportedOperationException();
    }

    @Override
    public long delayTopicRecords() {
      throw new UnsupportedOperationException();
    }

    @Override
    public int runningReplicas() {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean haveOffsetsExpired() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void raiseExpiredOffset(SourcePartition partition, long to) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void commitExpiredOffsets() {
      throw new UnsupportedOperationException();
    }
  }
}
