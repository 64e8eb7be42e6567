package io.delayline.adapter.kafka.consumer;

import io.delayline.adapter.kafka.KafkaSettings;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.common.GroupState;

/**
 * Tells the members of the consumer group that have {@code DELAYLINE_CANCEL=packed} from those that
 * may be unable to read packs.
 */
public final class PackingMembers {
  /** Ends the client id of such a member. */
  public static final String SUFFIX = "-cancellog1";

  private PackingMembers() {}

  /** Marks the consumer's client id, even the operator's own. */
  public static KafkaSettings advertise(KafkaSettings settings) {
    return settings.withConsumerClientId(settings.consumerClientId() + SUFFIX);
  }

  static boolean isAdvertised(KafkaSettings settings) {
    return settings.consumerClientId().endsWith(SUFFIX);
  }

  /**
   * Returns whether every member has packs.
   *
   * @param before the last result. It stands during a rebalance, when members may be missing.
   */
  static boolean allPack(ConsumerGroupDescription group, boolean before) {
    return (before || group.groupState() == GroupState.STABLE)
        && group.members().stream().allMatch(member -> member.clientId().endsWith(SUFFIX));
  }
}
