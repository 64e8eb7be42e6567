package io.delayline.ops.source;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;

/** What Kafka's clients declare about their properties. */
public final class KafkaProperties {
  /** Kafka types some secrets as plain strings. */
  private static final Pattern SECRET_NAME = Pattern.compile("password|secret|passphrase");

  private KafkaProperties() {}

  /** A property that Kafka does not define belongs to a plug-in, and may hold anything. */
  public static boolean isPublic(String property) {
    return !SECRET_NAME.matcher(property).find()
        && Stream.of(
                AdminClientConfig.configDef(),
                ProducerConfig.configDef(),
                ConsumerConfig.configDef())
            .flatMap(client -> Stream.ofNullable(client.configKeys().get(property)))
            .anyMatch(key -> key.type() != ConfigDef.Type.PASSWORD);
  }
}
