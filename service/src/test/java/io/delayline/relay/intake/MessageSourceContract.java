package io.delayline.relay.intake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.model.Header;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.relay.delivery.WrittenRecord;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * The contract of {@link MessageSource}. Subclasses give each test a new consumer group and two new
 * topics with two partitions each.
 */
public abstract class MessageSourceContract extends MessageSourceFixture {
  @Test
  void returnsRecordUnchanged() {
    byte[] everyByte = everyByte();
    List<Header> headers =
        List.of(
            new Header("b", new byte[] {1}),
            new Header("a", null),
            new Header("b", new byte[0]),
            new Header("a", everyByte),
            new Header("ü", new byte[] {2}));
    write(partition(0, 1), WRITTEN_AT, everyByte, everyByte, headers);

    SourceRecord record = readAll(joined(), 1).getFirst();

    assertThat(record.origin().toString()).isEqualTo(topic(0) + "-1-0");
    assertThat(record.timestamp()).isEqualTo(WRITTEN_AT);
    assertThat(record.key()).isEqualTo(everyByte);
    assertThat(record.value()).isEqualTo(everyByte);
    assertThat(WrittenRecord.inHex(record.headers())).isEqualTo(WrittenRecord.inHex(headers));
  }

  @Test
  void distinguishesNullFromEmpty() {
    write(partition(0, 0), WRITTEN_AT, null, null, List.of());
    write(partition(0, 0), WRITTEN_AT, new byte[0], new byte[0], List.of());

    List<SourceRecord> records = readAll(joined(), 2);

    assertThat(records.get(0).key()).isNull();
    assertThat(records.get(0).value()).isNull();
    assertThat(records.get(1).key()).isEmpty();
    assertThat(records.get(1).value()).isEmpty();
  }

  @Test
  void readsEveryPartitionOfEveryTopic() {
    writeToAllPartitions("x");

    List<SourceRecord> records = readAll(joined(), 4);

    assertThat(records).extracting(RecordingGroupMember::partition).hasSameElementsAs(partitions());
  }

  @Test
  void skipsAbortedRecords() {
    writeAborted(partition(0, 0), new byte[] {1});
    write(partition(0, 0), WRITTEN_AT, null, new byte[] {2}, List.of());

    List<SourceRecord> records = readAll(joined(), 1);

    assertThat(records).singleElement().extracting(SourceRecord::value).isEqualTo(new byte[] {2});
  }

  @Test
  void returnsNoRecordsFromPausedPartition() {
    RecordingGroupMember member = joinedAndOwning(4);
    Set<SourcePartition> paused = Set.of(partition(0, 0));
    writeToAllPartitions("x");

    repeat(() -> member.poll(paused));
    assertThat(member.read)
        .extracting(RecordingGroupMember::partition)
        .containsExactlyInAnyOrder(partition(0, 1), partition(1, 0), partition(1, 1));

    readAll(member, 4);
    assertThat(member.read).extracting(RecordingGroupMember::partition).contains(partition(0, 0));
  }

  @Test
  void keepsPartitionsPausedAcrossRebalances() {
    RecordingGroupMember first = joinedAndOwning(4);
    Set<SourcePartition> all = Set.copyOf(partitions());
    RecordingGroupMember second = joined();
    writeToAllPartitions("x");

    until(
        "the group shares evenly",
        () -> {
          first.poll(all);
          second.poll(all);
          return first.owned.size() == 2 && second.owned.size() == 2;
        });
    second.source.leave();
    until(
        "the first member owns all partitions again",
        () -> {
          first.poll(all);
          return first.owned.size() == 4;
        });
    repeat(() -> first.poll(all));

    assertThat(first.read).isEmpty();
    assertThat(second.read).isEmpty();
  }

  @Test
  void assignsOnlyRevokedPartitionsToNewMember() {
    RecordingGroupMember first = joinedAndOwning(4);
    RecordingGroupMember second = joined();

    until(
        "the group shares evenly",
        () -> {
          first.poll(Set.of());
          second.poll(Set.of());
          return first.owned.size() == 2 && second.owned.size() == 2;
        });

    Set<SourcePartition> together = new HashSet<>(first.owned);
    together.addAll(second.owned);
    assertThat(together).hasSameElementsAs(partitions());
    assertThat(second.everAssigned).hasSize(2);
  }

  @Test
  void keepAliveRebalancesWithoutConsuming() {
    RecordingGroupMember first = joinedAndOwning(4);
    RecordingGroupMember second = joined();
    writeToAllPartitions("x");

    until(
        "the group shares evenly",
        () -> {
          first.source.keepAlive(RecordingGroupMember.WAIT);
          second.source.keepAlive(RecordingGroupMember.WAIT);
          return first.owned.size() == 2 && second.owned.size() == 2;
        });

    assertThat(readAll(first, 2)).as("no record is skipped").hasSize(2);
    assertThat(readAll(second, 2)).hasSize(2);
  }

  @Test
  void showsTheProgressOfAllPartitionsToAMemberThatOwnsNone() {
    writeToAllPartitions("x");
    RecordingGroupMember member = joinedAndOwning(4);
    readAll(member, 4);
    var busy = PartitionOffsets.at(0).with(Optional.of(new RequestProgress(1, 1_800_000_000, 7)));
    member.source.commit(
        Map.of(partition(0, 0), PartitionOffsets.at(1), partition(1, 0), busy), true);
    assertThat(member.source.groupSize()).isOne();
    member.source.leave();

    var progress = member.source.readGroupProgress();

    assertThat(progress)
        .hasSize(4)
        .containsEntry(
            partition(0, 0),
            new MessageSource.PartitionProgress(OptionalLong.of(1), 1, PartitionOffsets.at(1)))
        .containsEntry(
            partition(0, 1),
            new MessageSource.PartitionProgress(OptionalLong.of(1), 1, PartitionOffsets.at(0)))
        .containsEntry(
            partition(1, 0), new MessageSource.PartitionProgress(OptionalLong.of(1), 1, busy));
  }

  @Test
  void aNewGroupHasNoMembers() {
    try (MessageSource source = open()) {
      assertThat(source.groupSize()).isZero();
    }
  }

  @Test
  void resumesAtCommittedOffset() {
    for (byte i = 0; i < 5; i++) {
      write(partition(0, 0), WRITTEN_AT, null, new byte[] {i}, List.of());
    }
    RecordingGroupMember member = joined();
    readAll(member, 5);
    member.source.commit(Map.of(partition(0, 0), PartitionOffsets.at(3)), true);

    member.source.leave();
    assertThat(member.owned).isEmpty();
    member.read.clear();
    member.source.join(member);
    readAll(member, 2);
    repeat(() -> member.poll(Set.of()));

    assertThat(member.read).extracting(record -> record.origin().offset()).containsExactly(3L, 4L);
  }

  @Test
  void readsShortDelaysAheadAndOmitsTheCommittedOnesAfterARebalance() {
    SourcePartition lagging = partition(0, 0);
    RecordingGroupMember member = joinedAndOwning(4);
    for (String delay : List.of("1h", "5s", "1h", "5s", "1h")) {
      write(
          lagging,
          WRITTEN_AT,
          null,
          null,
          List.of(new Header("delay-for", delay.getBytes(StandardCharsets.UTF_8))));
    }
    List<SourceRecord> ahead = new ArrayList<>();
    until(
        "the read-ahead reaches the end",
        () -> {
          member.poll(Set.of(lagging));
          var batch = member.source.readAhead(Set.of(lagging), RecordingGroupMember.WAIT);
          ahead.addAll(batch.records());
          return batch.caughtUp() && !ahead.isEmpty();
        });
    assertThat(ahead).extracting(record -> record.origin().offset()).containsExactly(1L, 3L);
    assertThat(member.source.changedPositions()).containsEntry(lagging, new PartitionOffsets(0, 5));
    assertThat(readAll(member, 3))
        .extracting(record -> record.origin().offset())
        .containsExactly(0L, 2L, 4L);

    var settled = Map.of(lagging, new PartitionOffsets(0, 3));
    member.source.commit(settled, false);
    until("the commit is acknowledged", () -> member.acknowledged().equals(settled));
    member.close();

    assertThat(readAll(joined(), 4))
        .extracting(record -> record.origin().offset())
        .containsExactly(0L, 2L, 3L, 4L);
  }

  @Test
  void omitsTheRecordsThatAHandoverNamesAsSettled() {
    SourcePartition partition = partition(0, 0);
    for (String delay : List.of("5s", "1h", "5s", "5s", "1h", "5s", "5s")) {
      write(
          partition,
          WRITTEN_AT,
          null,
          null,
          List.of(new Header("delay-for", delay.getBytes(StandardCharsets.UTF_8))));
    }
    RecordingGroupMember member = joined();
    readAll(member, 7);
    var ranges = new SettledRanges(List.of(1L, 3L), List.of(4L, 6L));
    member.source.commit(Map.of(partition, new PartitionOffsets(0, 0, ranges)), true);
    member.close();

    RecordingGroupMember next = joined();
    assertThat(readAll(next, 4))
        .extracting(record -> record.origin().offset())
        .containsExactly(0L, 3L, 4L, 6L);
    assertThat(next.source.changedPositions())
        .containsEntry(partition, new PartitionOffsets(7, 7, ranges));
  }

  @Test
  void commitsAsynchronously() {
    write(partition(0, 0), WRITTEN_AT, null, new byte[] {1}, List.of());
    write(partition(0, 0), WRITTEN_AT, null, new byte[] {2}, List.of());
    RecordingGroupMember member = joined();
    readAll(member, 2);
    Map<SourcePartition, PartitionOffsets> first = Map.of(partition(0, 0), PartitionOffsets.at(1));
    member.source.commit(first, false);
    until("the commit is acknowledged", () -> member.acknowledged().equals(first));
    member.close();

    SourceRecord next = readAll(joined(), 1).getFirst();

    assertThat(next.origin().offset()).isEqualTo(1L);
  }

  @Test
  void rereadsUncommittedRecords() {
    writeToAllPartitions("x");
    RecordingGroupMember dies = joined();
    readAll(dies, 4);
    dies.close();

    List<SourceRecord> again = readAll(joined(), 4);

    assertThat(again).extracting(RecordingGroupMember::partition).hasSameElementsAs(partitions());
  }

  @Test
  void neitherPollsNorCommitsAfterLeaving() {
    writeToAllPartitions("x");
    RecordingGroupMember member = joined();
    readAll(member, 4);
    member.source.leave();
    member.source.leave();

    assertThat(member.source.poll(Set.of(), Duration.ZERO)).isEmpty();
    Map<SourcePartition, PartitionOffsets> late = Map.of(partition(0, 0), PartitionOffsets.at(1));
    member.source.commit(late, false);
    assertThatThrownBy(() -> member.source.commit(late, true))
        .isInstanceOf(ServiceUnavailableException.class);
    assertThat(readAll(joined(), 4)).hasSize(4);
  }

  @Test
  void rejectsCommitForUnownedPartition() {
    RecordingGroupMember first = joinedAndOwning(4);
    RecordingGroupMember second = joined();
    until(
        "the group shares evenly",
        () -> {
          first.poll(Set.of());
          second.poll(Set.of());
          return first.owned.size() == 2 && second.owned.size() == 2;
        });
    Map<SourcePartition, PartitionOffsets> others = new HashMap<>();
    second.owned.forEach(partition -> others.put(partition, PartitionOffsets.at(1)));
    writeToAllPartitions("x");

    first.source.commit(others, false);
    assertThatThrownBy(() -> first.source.commit(others, true))
        .isInstanceOf(ServiceUnavailableException.class);
    first.close();
    second.close();

    assertThat(readAll(joined(), 4)).hasSize(4);
  }

  private static byte[] everyByte() {
    byte[] bytes = new byte[256];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) i;
    }
    return bytes;
  }
}
