package io.delayline.relay.intake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.model.Header;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FakeMessageSourceTest extends MessageSourceContract {
  private final FakeDelayTopics topics = new FakeDelayTopics(2, "delay", "delay-2");

  @Override
  protected MessageSource open() {
    return topics.source();
  }

  @Override
  protected String topic(int index) {
    return index == 0 ? "delay" : "delay-2";
  }

  @Override
  protected void write(
      SourcePartition partition,
      Instant timestamp,
      byte @Nullable [] key,
      byte @Nullable [] value,
      List<Header> headers) {
    topics.add(partition, timestamp, key, value, headers);
  }

  @Override
  protected void writeAborted(SourcePartition partition, byte[] value) {
    topics.addOffsetGap(partition);
    topics.addOffsetGap(partition);
  }

  @Test
  void aWithheldPartitionIsRevokedAndComesBackWhenOffered() {
    RecordingGroupMember member = new RecordingGroupMember(topics.source());
    member.poll(Set.of());
    topics.withhold(partition(0, 0));
    member.poll(Set.of());
    assertThat(member.owned).hasSize(3).doesNotContain(partition(0, 0));

    topics.offer(partition(0, 0));
    member.poll(Set.of());
    assertThat(member.owned).hasSize(4);
  }

  @Test
  void anExpelledMemberLosesAllAndJoinsAgain() {
    FakeMessageSource source = topics.source();
    RecordingGroupMember member = new RecordingGroupMember(source);
    member.poll(Set.of());
    topics.expel(source);
    assertThatThrownBy(() -> source.commit(Map.of(partition(0, 0), PartitionOffsets.at(1)), true))
        .isInstanceOf(ServiceUnavailableException.class);

    member.poll(Set.of());
    assertThat(member.owned).hasSize(4);
  }

  @Test
  void failsConfiguredNumberOfPolls() {
    FakeMessageSource source = topics.source();
    source.failPolls(1);
    assertThatThrownBy(() -> source.poll(Set.of(), Duration.ZERO))
        .isInstanceOf(ServiceUnavailableException.class);
    assertThat(source.poll(Set.of(), Duration.ZERO)).isEmpty();
  }
}
