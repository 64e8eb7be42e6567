package io.delayline.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The {@link TopicMetadataLookup} contract. */
public abstract class TopicMetadataContract {
  protected abstract TopicMetadataLookup topics();

  /** Creates a uniquely named topic. */
  protected abstract String create(int partitions);

  protected abstract void delete(String topic);

  /** A legal name that no topic has. */
  protected abstract String missing();

  /** Checks that the topic exists without using the implementation under test. */
  protected abstract boolean exists(String topic);

  @Test
  void countsPartitions() {
    String topic = create(3);

    assertThat(topics().partitions(topic)).isEqualTo(3);
  }

  @Test
  void doesNotCreateAMissingTopic() {
    String topic = missing();

    assertThat(topics().partitions(topic)).isEqualTo(TopicMetadataLookup.MISSING);
    assertThat(topics().partitions(topic)).isEqualTo(TopicMetadataLookup.MISSING);
    assertThat(exists(topic)).isFalse();
  }

  @Test
  void findsATopicCreatedLater() {
    String topic = missing();
    assertThat(topics().partitions(topic)).isEqualTo(TopicMetadataLookup.MISSING);

    String created = create(1);

    assertThat(topics().partitions(created)).isEqualTo(1);
  }

  @Test
  void reportsADeletedTopicAsMissing() {
    String topic = create(1);
    assertThat(topics().partitions(topic)).isEqualTo(1);

    delete(topic);

    assertThat(topics().partitions(topic)).isEqualTo(TopicMetadataLookup.MISSING);
  }

  @Test
  void reportsAnInvalidNameAsMissing() {
    assertThat(topics().partitions("no/topic")).isEqualTo(TopicMetadataLookup.MISSING);
  }

  @Test
  void reportsTheClusterAsReachable() {
    assertThat(topics().isReachable()).isTrue();
  }
}
