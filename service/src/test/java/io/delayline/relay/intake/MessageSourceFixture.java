package io.delayline.relay.intake;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.Header;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;

/** Consumer group and topic helpers for {@link MessageSourceContract}. */
public abstract class MessageSourceFixture {
  static final Instant WRITTEN_AT = Instant.parse("2026-03-01T12:00:00.123Z");
  private static final int EMPTY_POLLS = 10;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final List<RecordingGroupMember> members = new ArrayList<>();

  /** Creates a consumer that has not joined the group yet. */
  protected abstract MessageSource open();

  /** One of the two topics. */
  protected abstract String topic(int index);

  /** Appends a record to a delay topic. */
  protected abstract void write(
      SourcePartition partition,
      Instant timestamp,
      byte @Nullable [] key,
      byte @Nullable [] value,
      List<Header> headers);

  /** Appends a record in a transaction, which is then aborted. */
  protected abstract void writeAborted(SourcePartition partition, byte[] value);

  @AfterEach
  void leaveAll() {
    members.forEach(RecordingGroupMember::close);
  }

  /** A partition of one of the two topics. */
  protected final SourcePartition partition(int topic, int partition) {
    return new SourcePartition(topic(topic), partition);
  }

  final List<SourcePartition> partitions() {
    return List.of(partition(0, 0), partition(0, 1), partition(1, 0), partition(1, 1));
  }

  final void writeToAllPartitions(String value) {
    partitions().forEach(p -> write(p, WRITTEN_AT, null, value.getBytes(UTF_8), List.of()));
  }

  final RecordingGroupMember joined() {
    RecordingGroupMember member = new RecordingGroupMember(open());
    members.add(member);
    return member;
  }

  final RecordingGroupMember joinedAndOwning(int partitions) {
    RecordingGroupMember member = joined();
    until(
        "all partitions are assigned",
        () -> {
          member.poll(Set.of());
          return member.owned.size() == partitions;
        });
    return member;
  }

  /**
   * Polls until {@code count} records are read. Use {@link #repeat} to check that no more follow.
   */
  static final List<SourceRecord> readAll(RecordingGroupMember member, int count) {
    until(
        count + " records are read",
        () -> {
          member.poll(Set.of());
          return member.read.size() >= count;
        });
    assertThat(member.read).hasSize(count);
    return member.read;
  }

  static final void repeat(Runnable poll) {
    for (int i = 0; i < EMPTY_POLLS; i++) {
      poll.run();
    }
  }

  static final void until(String description, BooleanSupplier condition) {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime()).as("timed out waiting until " + description).isLessThan(end);
    }
  }
}
