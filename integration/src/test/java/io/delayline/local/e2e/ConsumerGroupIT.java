package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.app.ConsumerGroupCheck;
import io.delayline.config.Config;
import io.delayline.config.ConfigReader;
import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.drill.Site;
import io.delayline.testkit.PromotedSite;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Neither quotes around the group's name nor a new name redeliver the topic silently. */
@Tag("slow")
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class ConsumerGroupIT {
  @Test
  void keepsAQuotedGroupWithOffsetsAndRefusesANewGroup(World world) throws Exception {
    try (Site site = PromotedSite.in(world, "quoted");
        var producer = site.kafka().producer(Map.of());
        Admin admin = Admin.create(Map.of("bootstrap.servers", world.kafka().bootstrap()))) {
      String target = site.target("orders", 1);
      var record = TestRecordBuilder.to(target, "delay-for", "0s").key(new byte[] {1});
      int partition =
          record.value("already delivered").send(producer, site.delayTopic()).partition();
      record.value("new").send(producer, site.delayTopic());
      var offsets =
          Map.of(new TopicPartition(site.delayTopic(), partition), new OffsetAndMetadata(1));
      admin.alterConsumerGroupOffsets("\"quoted\"", offsets).all().get();

      RelayProcess relay = site.start(Map.of("DELAYLINE_GROUP_ID", "\"quoted\""));
      relay.awaitReady(Site.START_LIMIT);
      try (TestConsumer delivered = new TestConsumer(site.kafka(), List.of(target))) {
        assertThat(delivered.await(1)).extracting(ObservedRecord::value).containsExactly("new");
      }
      assertThat(relay.log()).contains("DELAYLINE_GROUP_ID keeps its quotes");

      RelayProcess renamed = site.start(Map.of("DELAYLINE_GROUP_ID", "\"renamed\""));
      Awaitility.await().atMost(Site.START_LIMIT).until(() -> !renamed.isAlive());
      assertThat(renamed.log())
          .contains("The table 'quoted-table' belongs to the consumer group 'quoted'");
    }
  }

  @Test
  void keepsAGroupWhoseNameAReleaseWithoutALocaleHasMisread(World world) throws Exception {
    try (Site site = Site.in(world, "misread");
        Admin admin = Admin.create(Map.of("bootstrap.servers", world.kafka().bootstrap()))) {
      Map<String, String> settings = site.environment();
      settings.keySet().removeIf(name -> !name.startsWith("DELAYLINE_"));
      settings.put("DELAYLINE_GROUP_ID", "müller");
      Config config = new ConfigReader(1L << 30, KafkaSettings::lockReason).read(settings);
      List<String> warnings = new ArrayList<>();
      assertThat(ConsumerGroupCheck.resolveGroupId(config, warnings::add)).isEqualTo("müller");

      String misread = "m" + Character.toString(0xFFFD).repeat(2) + "ller";
      var offsets = Map.of(new TopicPartition(site.delayTopic(), 0), new OffsetAndMetadata(0));
      admin.alterConsumerGroupOffsets(misread, offsets).all().get();

      assertThat(ConsumerGroupCheck.resolveGroupId(config, warnings::add)).isEqualTo(misread);
      assertThat(warnings).singleElement().asString().contains("a release without a locale");
    }
  }
}
