package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** Makes the calls of the {@code kafka-configs.sh} commands that a text advises. */
final class KafkaConfigsAdvice {
  private static final Pattern COMMAND =
      Pattern.compile(
          "'kafka-configs\\.sh --bootstrap-server (\\S+) --alter --entity-type topics"
              + " --entity-name (\\S+) --add-config ([^' ]+)'");

  private KafkaConfigsAdvice() {}

  static void follow(String advice) throws ExecutionException, InterruptedException {
    List<MatchResult> commands = COMMAND.matcher(advice).results().toList();
    assertThat(commands).as(advice).isNotEmpty();
    for (MatchResult command : commands) {
      List<AlterConfigOp> changes =
          Stream.of(command.group(3).split(",", -1))
              .map(config -> config.split("=", 2))
              .map(parts -> new ConfigEntry(parts[0], parts[1]))
              .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
              .toList();
      try (Admin admin = Admin.create(Map.of("bootstrap.servers", command.group(1)))) {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, command.group(2));
        admin.incrementalAlterConfigs(Map.of(topic, changes)).all().get();
      }
    }
  }
}
