package io.delayline.relay.intake;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.DecodedRecord;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class QuietTargetsTest {
  @Test
  void aFewLargeRecordsMakeATargetWaitForPolling() {
    var partitions =
        new AssignedPartitions(
            Duration.ofSeconds(10),
            () -> 0,
            new SimpleMeterRegistry().counter("reread"),
            IntakeExtension.NONE);
    partitions.assign(List.of(new SourcePartition("delay", 0)));
    List<SourceRecord> fetched =
        List.of(
            record(0, "videos", 1_500_000),
            record(1, "videos", 1_500_000),
            record(2, "shop", 100),
            record(3, "shop", 100));

    assertThat(new QuietTargets().choose(fetched, partitions))
        .map(QuietTargets.Choice::overtakes)
        .containsExactly(false, false, true, true);
  }

  @Test
  void anImportThatFillsTheRoomWithOneFetchLeavesItToASmallerTarget() {
    var partitions =
        new AssignedPartitions(
            Duration.ofSeconds(10),
            () -> 0,
            new SimpleMeterRegistry().counter("reread"),
            IntakeExtension.NONE);
    partitions.assign(List.of(new SourcePartition("delay", 0)));
    List<SourceRecord> fetched =
        IntStream.range(0, 810)
            .mapToObj(i -> record(i, i < 800 ? "tenant-" + i % 40 : "shop", 100))
            .toList();

    assertThat(new QuietTargets().choose(fetched, partitions))
        .filteredOn(QuietTargets.Choice::overtakes)
        .hasSize(10)
        .allMatch(choice -> choice.target().equals("shop"));
  }

  /** Each target looks quiet until its second fetch, and none of the chosen records finishes. */
  @Test
  void anImportWhoseTargetsFollowEachOtherLeavesUnitsToASmallerTarget() {
    var partitions =
        new AssignedPartitions(
            Duration.ofSeconds(10),
            () -> 0,
            new SimpleMeterRegistry().counter("reread"),
            IntakeExtension.NONE);
    partitions.assign(List.of(new SourcePartition("delay", 0)));
    var targets = new QuietTargets();
    long offset = 0;
    List<Integer> runs = new ArrayList<>(Collections.nCopies(22, 100));
    runs.addAll(List.of(50, 150, 25, 150, 20));
    List<QuietTargets.Choice> choices = List.of();
    for (int fetch = 0; fetch < runs.size(); fetch++) {
      int run = runs.get(fetch);
      String target = "tenant-" + fetch / 2;
      List<SourceRecord> fetched =
          LongStream.range(offset, offset + run).mapToObj(i -> record(i, target, 100)).toList();
      offset += run;
      choices = targets.choose(fetched, partitions);
      choices.stream()
          .filter(QuietTargets.Choice::overtakes)
          .forEach(choice -> targets.add(target, unfinished(choice.record(), partitions)));
    }

    assertThat(choices).hasSize(20).allMatch(QuietTargets.Choice::overtakes);
  }

  private static InFlightRecord unfinished(SourceRecord record, AssignedPartitions partitions) {
    var decoded = new DecodedRecord.Rejected(new Rejection(RejectReason.BAD_TIME, "unused"));
    return new InFlightRecord(
        record, partitions.assignmentOf(record.origin()), decoded, Optional.empty());
  }

  private static SourceRecord record(long offset, String target, int bytes) {
    return new SourceRecord(
        new RecordOrigin("delay", 0, offset),
        Instant.EPOCH,
        null,
        new byte[bytes],
        List.of(Header.of("delay-topic", target), Header.of("delay-for", "1d")));
  }
}
