package io.delayline.adapter.kafka.admin;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.consumer.LaneMembers;
import io.delayline.model.ServiceUnavailableException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/**
 * The running replicas, discovered as members of the consumer group. Each replica advertises its
 * HTTP port, and optionally its address, in its consumer's client id.
 *
 * @param addresses the HTTP endpoints, as {@code host:port}
 * @param isStable false during a rebalance, when a replica may be missing
 */
public record ConsumerGroupMembers(List<String> addresses, boolean isStable) {
  private static final String CLIENT_ID = CommonClientConfigs.CLIENT_ID_CONFIG;

  private static final Pattern ADVERTISING_CLIENT_ID =
      Pattern.compile(
          "delayline-http-(?<port>\\d{1,5})"
              + "(?:-at-(?<address>\\d{1,3}(?:\\.\\d{1,3}){3}|[\\da-f]{1,4}(?::[\\da-f]{1,4}){7}))?"
              + "(?:"
              + LaneMembers.PATTERN
              + ")?(?:"
              + LaneMembers.PACKS_SUFFIX
              + ")?");

  /** Whether a member has a client id that only replicas have. The operator can replace it. */
  static boolean isReplica(String clientId) {
    return ADVERTISING_CLIENT_ID.matcher(clientId).matches();
  }

  /** Whether the consumer's client id is free, because the operator has set none. */
  public static boolean canAdvertise(KafkaSettings settings) {
    return !settings.common().containsKey(CLIENT_ID) && !settings.consumer().containsKey(CLIENT_ID);
  }

  /** Adds the client id that advertises the HTTP endpoint, if {@link #canAdvertise} allows it. */
  public static KafkaSettings advertise(
      KafkaSettings settings, Optional<InetAddress> address, int port) {
    if (!canAdvertise(settings)) {
      return settings;
    }
    String suffix = address.map(ip -> "-at-" + ip.getHostAddress()).orElse("");
    return settings.withConsumerClientId("delayline-http-" + port + suffix);
  }

  /**
   * Describes the group.
   *
   * @param port the HTTP port of members that advertise none
   * @throws ServiceUnavailableException if Kafka is unavailable or denies the request
   */
  public static ConsumerGroupMembers of(
      KafkaSettings settings, String group, int port, Duration timeout) {
    try (ClusterAdmin admin = new KafkaClientFactory(settings).admin(timeout)) {
      return of(admin, group, port);
    } catch (KafkaException e) {
      throw KafkaProblems.unavailable(settings, "Describing Kafka consumer group " + group, e);
    }
  }

  /** Like the other method, but throws as {@link ClusterAdmin} does. */
  public static ConsumerGroupMembers of(ClusterAdmin admin, String group, int port) {
    try {
      return of(admin.describeGroup(group), port);
    } catch (GroupIdNotFoundException e) {
      return new ConsumerGroupMembers(List.of(), true);
    }
  }

  private static ConsumerGroupMembers of(ConsumerGroupDescription group, int port) {
    Collection<MemberDescription> members = group.members();
    return new ConsumerGroupMembers(
        members.stream().map(member -> address(member.host(), member.clientId(), port)).toList(),
        members.isEmpty() || group.groupState() == GroupState.STABLE);
  }

  /**
   * Returns a member's HTTP address.
   *
   * @param host the address that the broker sees, with a leading slash
   */
  static String address(String host, String clientId, int port) {
    Matcher matcher = ADVERTISING_CLIENT_ID.matcher(clientId);
    String advertised = matcher.matches() ? matcher.group("address") : null;
    String seen = host.substring(host.indexOf('/') + 1);
    String name = advertised != null && isUsable(advertised, seen) ? advertised : seen;
    return "%s:%s"
        .formatted(
            name.contains(":") ? "[" + name + "]" : name,
            matcher.matches() ? matcher.group("port") : port);
  }

  /** Any member can choose its client id, so it must not direct a command to its own machine. */
  private static boolean isUsable(String advertised, String seen) {
    try {
      InetAddress address = InetAddress.ofLiteral(advertised);
      return address.getHostAddress().equals(advertised)
          && !address.isAnyLocalAddress()
          && !address.isLinkLocalAddress()
          && (!address.isLoopbackAddress() || InetAddress.ofLiteral(seen).isLoopbackAddress());
    } catch (IllegalArgumentException _) {
      return false;
    }
  }
}
