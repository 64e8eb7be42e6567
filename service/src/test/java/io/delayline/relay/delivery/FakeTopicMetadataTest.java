package io.delayline.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.model.ServiceUnavailableException;
import org.junit.jupiter.api.Test;

class FakeTopicMetadataTest extends TopicMetadataContract {
  private final FakeTopicMetadata topics = new FakeTopicMetadata();

  @Override
  protected TopicMetadataLookup topics() {
    return topics;
  }

  @Override
  protected String create(int partitions) {
    topics.create("orders", partitions);
    return "orders";
  }

  @Override
  protected void delete(String topic) {
    topics.delete(topic);
  }

  @Override
  protected String missing() {
    return "orders";
  }

  @Override
  protected boolean exists(String topic) {
    return topics.partitions(topic) != TopicMetadataLookup.MISSING;
  }

  @Test
  void throwsWhileUnavailable() {
    topics.reachable(false);

    assertThat(topics.isReachable()).isFalse();
    assertThatThrownBy(() -> topics.partitions("orders"))
        .isInstanceOf(ServiceUnavailableException.class);
  }
}
