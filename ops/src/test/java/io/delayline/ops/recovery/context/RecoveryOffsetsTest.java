package io.delayline.ops.recovery.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.journal.JournalEntry.SavedOffsets;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.source.GroupCommit;
import io.delayline.ops.source.InMemoryCluster;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryOffsetsTest {
  private static final Instant DAMAGE = Instant.parse("2026-06-01T12:00:00Z");
  private static final SourcePartition SHOP = new SourcePartition("shop", 0);
  private static final SourcePartition BILLING = new SourcePartition("billing", 0);

  private final InMemoryCluster cluster = new InMemoryCluster(() -> DAMAGE);
  private final List<SourceRecord> shop = List.of(write(SHOP, -1), write(SHOP, 0), write(SHOP, 1));
  private final SourceRecord billing = write(BILLING, -1);

  @Test
  void setsExpiredOffsetsToTheDamageOrElseToTheEnd() {
    RecoveryOffsets offsets = read(Set.of());
    SourceRecord later = write(BILLING, -1);
    offsets.commitExpired();

    assertThat(shop).map(offsets::isSettled).containsExactly(true, false, false);
    assertThat(List.of(billing, later)).map(offsets::isNew).containsExactly(false, true);
    assertThat(cluster.commits())
        .isEqualTo(Map.of(SHOP, GroupCommit.at(1), BILLING, GroupCommit.at(1)));
  }

  @Test
  void aTopicWithoutOffsetsBesideAnotherHasExpiredOnlyIfTheReplicasHoldIt() {
    cluster.commit(Map.of(BILLING, 0L));

    assertThat(read(Set.of()).haveExpired()).isFalse();
    assertThat(read(Set.of("shop")).haveExpired()).isTrue();
  }

  @Test
  void raisesOnlyExpiredOffsetsAndNeverLowersThem() {
    cluster.commit(Map.of(BILLING, 0L));
    RecoveryOffsets offsets = read(Set.of("shop", "billing"));

    offsets.raiseExpired(SHOP, 2);
    offsets.raiseExpired(SHOP, 1);
    offsets.raiseExpired(BILLING, 1);
    offsets.commitExpired();

    assertThat(cluster.commits())
        .isEqualTo(Map.of(SHOP, GroupCommit.at(2), BILLING, GroupCommit.at(0)));
  }

  @Test
  void aTopicThatWasHeldBeforeTheDamageStaysHeldBesideAnother() {
    cluster.commit(Map.of(BILLING, 0L));

    assertThat(read(Map.of("shop", stoppedBefore())).haveExpired()).isFalse();
  }

  @Test
  void goesBackToTheStopOfTheGroupIfThatCameBeforeTheDamage() {
    RecoveryOffsets offsets = read(Map.of("shop", stoppedBefore()));

    assertThat(shop).noneMatch(offsets::isSettled);
    assertThat(List.of(SHOP, BILLING)).map(offsets::isBehind).containsExactly(true, false);
    assertThat(offsets.presumedExpired()).containsExactly("billing");
  }

  @ParameterizedTest
  @CsvSource({"1, 60, false", "0, 60, true", "1, 3600, true"})
  void aPartitionIsUnreadIfARecentCopyOfTheOffsetsLacksIt(int saved, int age, boolean isSettled) {
    var copy =
        new SavedOffsets(
            DAMAGE.minusSeconds(age), "log", Map.of(saved, new SavedOffsets.Commit(1, "")));

    RecoveryOffsets offsets =
        read(Map.of("shop", new FormerOffsets(Optional.empty(), Optional.of(copy))));

    assertThat(offsets.isSettled(shop.getFirst())).isEqualTo(isSettled);
  }

  private static FormerOffsets stoppedBefore() {
    return new FormerOffsets(Optional.of(DAMAGE.minusSeconds(1)), Optional.empty());
  }

  @Test
  void noticesACommitInAnyTopic() {
    RecoveryOffsets offsets = read(Set.of());
    assertThat(offsets.haveMoved()).isFalse();

    cluster.commit(Map.of(new SourcePartition("other", 0), 1L));

    assertThat(offsets.haveMoved()).isTrue();
  }

  private RecoveryOffsets read(Set<String> held) {
    var former = new FormerOffsets(Optional.of(DAMAGE), Optional.empty());
    return read(held.stream().collect(Collectors.toMap(topic -> topic, _ -> former)));
  }

  private RecoveryOffsets read(Map<String, FormerOffsets> former) {
    var offsets = new RecoveryOffsets(cluster, List.of("shop", "billing"), DAMAGE, former);
    offsets.read();
    return offsets;
  }

  private SourceRecord write(SourcePartition partition, int secondsAfterDamage) {
    var origin = new RecordOrigin(partition.topic(), 0, 0);
    return cluster.append(
        partition,
        new SourceRecord(origin, DAMAGE.plusSeconds(secondsAfterDamage), null, null, List.of()));
  }
}
