package io.delayline.feature.installation;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Words the commands with which an operator chooses where a group starts in a delay topic. */
record OffsetReset(String group, String topic) {
  /** The format that {@code kafka-consumer-groups.sh} reads. */
  private static final DateTimeFormatter KAFKA_TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

  static String format(Instant time) {
    return KAFKA_TIME.format(time);
  }

  /** Keeps the group's positions, and removes the metadata that shows a replica's commit. */
  static String toCurrent(String group) {
    return "'kafka-consumer-groups.sh --bootstrap-server BROKERS --group %s --all-topics --reset-offsets --to-current --execute'"
        .formatted(group);
  }

  String toTime(Instant time) {
    return command("datetime " + format(time));
  }

  String toEarliest() {
    return command("earliest");
  }

  String toLatest() {
    return command("latest");
  }

  private String command(String position) {
    return "'kafka-consumer-groups.sh --bootstrap-server BROKERS --group %s --topic %s --reset-offsets --to-%s --execute'"
        .formatted(group, topic, position);
  }
}
