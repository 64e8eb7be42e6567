package io.delayline.loadtest.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.config.ConfigSources;
import io.delayline.feature.tier.SliceSchedule;
import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.loadtest.deployment.SliceStore;
import io.delayline.local.RelayProcess;
import io.delayline.local.drill.Arrival;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.Promise;
import io.delayline.local.drill.Site;
import io.delayline.local.drill.TargetTopicReader;
import io.delayline.model.DelayedMessage;
import io.delayline.model.HeaderNames;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.relay.park.ParkedRow;
import io.delayline.runtime.Tuning;
import io.delayline.testkit.ScaledTimes;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A replica of 0.6.0 must deliver the mixed slices that this version files in other places. The
 * load of the upgrade drill is too small to cause stripes.
 */
@Tag("drill")
@Tag("upgrade")
@Isolated("The jar may have to be built, and the AWS SDK's settings are system properties")
class SliceRollbackIT {
  /** About a fifth of {@link #SAMPLE} records, which makes their load a heavy one. */
  private static final long SMALL_REGROUPING = 100_000;

  /** Enough records to show the packer that a regrouping pays. */
  private static final int SAMPLE = 400;

  private final Ledger ledger = new Ledger();
  private final Random random = new Random(1);
  private Instant now = Instant.EPOCH;
  private String delayTopic = "";
  private String target = "";

  @Test
  void theReleaseDeliversStripesAndTheSlicesOfTwoWindows() {
    Path jar = ReleasedJar.V0_6_0.find();
    try (LocalTestbed testbed = DrillTestSupport.startTestbed();
        Site site = Site.in(testbed.world(), "slices")) {
      delayTopic = site.delayTopic();
      target = site.target("target", 2);
      Map<String, String> settings = new HashMap<>(site.environment());
      settings.putAll(ScaledTimes.EIGHT_SECONDS);
      settings.putAll(testbed.world().s3().createBucket("slices"));
      createFrontier(site, site.start(jar, settings));

      ConfigSources.configureAwsSdk(settings);
      try (var client = DeploymentClient.create(null, settings)) {
        now = Instant.now();
        parkHeavyLoad(client);
        parkLightLoad(client);
      }
      site.start(jar, settings).awaitReady(Site.START_LIMIT);

      try (var reader = new TargetTopicReader(site.kafka(), List.of(target), ledger)) {
        reader.readUntilComplete(Duration.ofMinutes(3));
      }
      System.out.println("Slices after a rollback: " + ledger.verdict());
      ledger.verdict().assertPromisesKept();
    }
  }

  private static void createFrontier(Site site, RelayProcess replica) {
    replica.awaitReady(Site.START_LIMIT);
    Awaitility.await("the frontier exists")
        .atMost(Site.START_LIMIT)
        .until(() -> site.rows().frontier() > 0);
    replica.stop();
  }

  private void parkHeavyLoad(DeploymentClient client) {
    var store = new SliceStore(client, () -> now, SMALL_REGROUPING);
    park(store, SAMPLE);
    List<ParkedRow> stripes = park(store, SAMPLE / 2);
    assertThat(stripes).extracting(row -> row.key().shard()).containsExactlyInAnyOrder(0, 1, 2, 3);
    assertThat(stripes)
        .extracting(row -> row.key().second())
        .containsOnly(schedule(client).mixedSecond());
  }

  private void parkLightLoad(DeploymentClient client) {
    var store = new SliceStore(client, () -> now, Tuning.MAX_SLICE_MEMORY);
    SliceSchedule schedule = schedule(client);
    List<Long> secondsLater = new ArrayList<>();
    for (int window = 0; window < 3; window++) {
      park(store, SAMPLE);
      park(store, SAMPLE / 4)
          .forEach(row -> secondsLater.add(row.key().second() - schedule.mixedSecond()));
      now = now.plusSeconds(schedule.windowSeconds());
    }
    assertThat(secondsLater).containsExactlyInAnyOrder(0L, 0L, schedule.windowSeconds());
  }

  private SliceSchedule schedule(DeploymentClient client) {
    return new SliceSchedule(client.config().shortDelay().limits(), () -> now);
  }

  private List<ParkedRow> park(SliceStore store, int records) {
    List<ParkedRow> rows =
        store.writeFlush(Stream.generate(() -> message(store)).limit(records).toList());
    store.park(rows);
    return rows;
  }

  /** The due times span 20 windows. */
  private DelayedMessage message(SliceStore store) {
    long due = now.toEpochMilli() + random.nextLong(30_000, 70_000);
    String id = "record-" + ledger.promised();
    byte[] key = id.getBytes(UTF_8);
    byte[] value = new byte[1_000];
    random.nextBytes(value);
    ledger.promise(
        new Promise(id + "@" + due, due, Arrival.fingerprint(key, value), now.toEpochMilli()));
    var record = new ProducerRecord<>(delayTopic, key, value);
    record.headers().add(HeaderNames.TOPIC, target.getBytes(UTF_8));
    record.headers().add(HeaderNames.UNTIL, Long.toString(due).getBytes(UTF_8));
    record.headers().add(HeaderNames.ID, key);
    return store.decode(record, now);
  }
}
