package io.delayline.dev;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.local.KafkaBroker;
import io.delayline.local.Topics;
import io.delayline.local.World;
import io.delayline.local.drill.KafkaClients;
import io.delayline.runtime.ConfigurationException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ExistingClusterIT {
  @Test
  void refusesTheBrokerOfAStoppedInstallationWithAnyName(@TempDir Path directory) throws Exception {
    try (KafkaBroker broker = KafkaBroker.start(directory);
        Admin admin = new KafkaClients(broker.bootstrap()).admin()) {
      var cluster = new ExistingCluster(broker.bootstrap());
      new Topics(broker.bootstrap()).create(List.of(World.DELAY_TOPIC, "orders"), 1, Map.of());
      commit(admin, ExistingCluster.GROUP, World.DELAY_TOPIC);
      commit(admin, "application", "orders");
      assertThatCode(() -> cluster.requireUnused(Map.of())).doesNotThrowAnyException();

      assertThatThrownBy(() -> cluster.requireUnused(Map.of("DELAYLINE_TOPIC", "delay,orders")))
          .hasMessageContaining("application");

      commit(admin, "delayline-dev", World.DELAY_TOPIC);

      assertThatThrownBy(() -> cluster.requireUnused(Map.of()))
          .isInstanceOf(ConfigurationException.class)
          .hasMessageContaining("delayline-dev");
    }
  }

  private static void commit(Admin admin, String group, String topic)
      throws ExecutionException, InterruptedException {
    var offsets = Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0));
    admin.alterConsumerGroupOffsets(group, offsets).all().get();
  }
}
