package io.delayline.adapter.kafka.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.model.Sha256;
import io.delayline.model.TopicPatterns;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.common.GroupState;

/**
 * Finds out whether all members of the consumer group obey the lanes of the cancel watermark. They
 * must also agree on the targets of each delay topic, because a lane can rely on those lists.
 */
public final class LaneMembers {
  /** Matches the part of a client id that advertises lanes and a hash of the lists. */
  public static final String PATTERN = "-lanes1-[0-9a-f]{8}";

  /** Replicas of 0.8.0 write packs of markers only while every client id ends with this. */
  public static final String PACKS_SUFFIX = "-cancellog1";

  private static final Pattern SUFFIX =
      Pattern.compile("(" + PATTERN + ")(?:" + PACKS_SUFFIX + ")?$");

  private final Optional<String> own;
  private volatile boolean didAgree;

  LaneMembers(String ownClientId) {
    this.own = suffixOf(ownClientId);
  }

  /** Marks the client id of a consumer whose replica honours cancels. */
  public static KafkaSettings advertise(
      KafkaSettings settings, Map<String, TopicPatterns> topicTargets) {
    String lists =
        new TreeMap<>(topicTargets)
            .entrySet().stream()
                .map(list ->
                    list.getKey() + list.getValue().globs().stream().sorted().distinct().toList())
                .collect(Collectors.joining());
    String hash = HexFormat.of().formatHex(Sha256.newDigest().digest(lists.getBytes(UTF_8)), 0, 4);
    String id = settings.consumerClientId();
    // Some brokers read comma-separated key=value options from the id. The last must stay intact.
    String separator = id.contains("=") ? "," : "";
    return settings.withConsumerClientId(id + separator + "-lanes1-" + hash + PACKS_SUFFIX);
  }

  /** The last result stands during a rebalance, when members may be missing. */
  boolean allAgree(ConsumerGroupDescription group) {
    didAgree =
        own.isPresent()
            && (didAgree || group.groupState() == GroupState.STABLE)
            && group.members().stream().allMatch(member -> own.equals(suffixOf(member.clientId())));
    return didAgree;
  }

  /** An empty group proves nothing, because its replicas may be about to rejoin. */
  static boolean allHonourCancels(ConsumerGroupDescription group) {
    return !group.members().isEmpty()
        && group.members().stream().allMatch(member -> suffixOf(member.clientId()).isPresent());
  }

  private static Optional<String> suffixOf(String clientId) {
    Matcher suffix = SUFFIX.matcher(clientId);
    return suffix.find() ? Optional.of(suffix.group(1)) : Optional.empty();
  }
}
