package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.producer.KafkaTopicMetadata;
import io.delayline.adapter.kafka.producer.RecordSender;
import io.delayline.local.BrokerOptions;
import io.delayline.local.BrokerProperties;
import io.delayline.local.KafkaBroker;
import io.delayline.local.Ports;
import io.delayline.local.RelayProcess;
import io.delayline.local.Timing;
import io.delayline.local.World;
import io.delayline.local.WorldOptions;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.Sender;
import io.delayline.local.drill.Site;
import io.delayline.local.drill.TargetTopicReader;
import io.delayline.testkit.PromotedSite;
import io.delayline.testkit.Sleep;
import io.delayline.testkit.TcpProxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A replica in the zone of a follower, with real brokers. Proxies carry the traffic of clients, and
 * the replication.
 */
@Order(2)
@Tag(Timing.TAG)
class FollowerFetchingIT {
  private static final String DELAY_TOPIC = "replicated";
  private static final int RECORD_BYTES = 20_000;
  private static final int RECORDS = 100;

  private final int leaderPort = Ports.free();
  private final int followerPort = Ports.free();
  private final int replicationPort = Ports.free();
  private final int controllerPort = Ports.free();
  private final TcpProxy toLeader = TcpProxy.forPort(leaderPort);
  private final TcpProxy toFollower = TcpProxy.forPort(followerPort);
  private final TcpProxy replication = TcpProxy.forPort(replicationPort);
  private World world;
  private KafkaBroker follower;
  private Site site;
  private RelayProcess relay;
  private String target;
  private final Ledger ledger = new Ledger();
  private Sender sender;
  private TargetTopicReader reader;

  @BeforeEach
  void start() throws Exception {
    world =
        World.start(
            new WorldOptions(
                SharedWorldExtension.directory(),
                new BrokerOptions(leaderPort, toLeader.port(), leaderProperties()),
                0,
                0));
    site = PromotedSite.in(world, "zones");
    target = site.target("target", 1);
    try (Admin admin = site.kafka().admin()) {
      // Everything but the delay topic's copy stays on the leader, including the group's offsets.
      admin.listConsumerGroupOffsets(site.group()).all().get();
      world
          .topics()
          .create(List.of(DELAY_TOPIC + ".dlt"), 1, Map.of("max.message.bytes", "8388608"));
      follower = startFollower(BrokerProperties.NODE_ID + 1, followerPort, toFollower);
      List<Integer> both = List.of(world.kafka().nodeId(), follower.nodeId());
      var topic = new NewTopic(DELAY_TOPIC, Map.of(0, both));
      topic.configs(Map.of("message.timestamp.type", "CreateTime"));
      admin.createTopics(List.of(topic)).all().get();
    }
    relay =
        site.start(
            Map.of(
                "DELAYLINE_TOPIC",
                DELAY_TOPIC,
                "DELAYLINE_CONSUMER_CLIENT_RACK",
                "127.1.0.0/16=far,127.0.0.0/16=near"));
    relay.awaitReady(Site.START_LIMIT);
    sender = new Sender(site.kafka(), DELAY_TOPIC, ledger);
    reader = new TargetTopicReader(site.kafka(), List.of(target), ledger);
    deliver(1, 0);
    await().until(() -> relay.log().contains("Fetching from a follower in rack 'near'"));
  }

  private KafkaBroker startFollower(int nodeId, int port, TcpProxy proxy) {
    int internalPort = Ports.free();
    return world
        .kafka()
        .startBeside(
            SharedWorldExtension.directory(),
            port,
            Map.of(
                BrokerProperties.NODE_ID_KEY,
                String.valueOf(nodeId),
                "broker.rack",
                "near",
                "listeners",
                listeners(port, internalPort),
                "advertised.listeners",
                listeners(proxy.port(), internalPort)));
  }

  private Map<String, String> leaderProperties() {
    String controller = Ports.HOST + ":" + controllerPort;
    return Map.of(
        "broker.rack", "far",
        "replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector",
        "replica.lag.time.max.ms", "6000",
        "listeners", listeners(leaderPort, replicationPort) + ",CONTROLLER://" + controller,
        "advertised.listeners", listeners(toLeader.port(), replication.port()),
        "listener.security.protocol.map",
            "PLAINTEXT:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT",
        "inter.broker.listener.name", "INTERNAL",
        "controller.quorum.voters", BrokerProperties.NODE_ID + "@" + controller);
  }

  private static String listeners(int clients, int brokers) {
    return "PLAINTEXT://%s:%d,INTERNAL://%s:%d".formatted(Ports.HOST, clients, Ports.HOST, brokers);
  }

  @AfterEach
  void stop() {
    try (toLeader;
        toFollower;
        replication;
        var _ = world;
        var _ = follower;
        var _ = site;
        var _ = sender;
        var _ = reader) {
      replication.pass();
      toFollower.pass();
    }
  }

  @Test
  void readsFromTheFollowerUntilItStopsReplicating() {
    long before = toFollower.responseBytes();
    assertThat(deliver(RECORDS, 0)).isLessThan(2_000);
    double share = (double) (toFollower.responseBytes() - before) / (RECORDS * RECORD_BYTES);
    System.out.printf("The follower sent %.2f times the bytes of the records%n", share);
    assertThat(share).isBetween(1.0, 1.1);

    replication.blackHole();
    // The leader acknowledges this record only when it has given up on the follower.
    sender.sendRandom(target, Instant.now(), RECORD_BYTES, new Random(1));
    sender.flush();

    assertThat(deliver(10, 0)).isLessThan(2_000);
    assertThat(relay.log()).contains("Fetching from the leaders");
  }

  @Test
  void readsFromTheLeaderWhileTheFollowerRefusesConnections() {
    toFollower.refuse();

    assertThat(deliver(10, 0)).isLessThan(2_000);
    assertThat(relay.log()).contains("Fetching from the leaders, because the connection");

    toFollower.pass();
    await()
        .until(() -> relay.log().lastIndexOf("from a follower") > relay.log().indexOf("leaders"));
    long before = toFollower.responseBytes();
    assertThat(deliver(10, 0)).isLessThan(2_000);
    assertThat(toFollower.responseBytes() - before).isGreaterThan(10L * RECORD_BYTES);
  }

  @Test
  void readsFromTheLeaderIfTheFollowerStopsAnswering() {
    toFollower.blackHole();

    assertThat(deliver(10, 4)).isLessThan(2_000);
    assertThat(relay.log())
        .contains("Fetching from the leaders, because fetches return no records");
  }

  @Test
  void readsFromTheLeaderIfOneOfTwoFollowersStopsAnswering() throws Exception {
    int port = Ports.free();
    try (TcpProxy toSecond = TcpProxy.forPort(port);
        KafkaBroker second = startFollower(follower.nodeId() + 1, port, toSecond);
        Admin admin = site.kafka().admin()) {
      var replicas = List.of(List.of(world.kafka().nodeId(), second.nodeId()));
      admin
          .createPartitions(Map.of(DELAY_TOPIC, NewPartitions.increaseTo(2, replicas)))
          .all()
          .get();
      await()
          .until(() -> {
            sender.close(); // Only a new producer sees the new partition.
            sender = new Sender(site.kafka(), DELAY_TOPIC, ledger);
            deliver(10, 0);
            return toSecond.responseBytes() > 10L * RECORD_BYTES;
          });
      assertThat(relay.log()).doesNotContain("Fetching from the leaders");

      toFollower.blackHole();
      // The second follower has new records for every poll.
      long start = System.currentTimeMillis();
      var random = new Random(1);
      for (int i = 0; i < 2_000; i++) {
        sender.sendRandom(target, Instant.now().plusSeconds(4), 100, random);
        Sleep.forDuration(Duration.ofMillis(5));
      }
      sender.flush();

      assertThat(latenessSince(start)).isLessThan(2_000);
      assertThat(relay.log())
          .contains("Fetching from the leaders, because fetches return no records")
          .doesNotContain("Kafka is unavailable");
    }
  }

  @Test
  void theHealthProbeAsksAnotherBrokerIfItsOwnStopsAnswering() {
    var settings =
        new KafkaSettings(
            Map.of("bootstrap.servers", Ports.HOST + ":" + toFollower.port()),
            Map.of(),
            Map.of(),
            Map.of());
    RecordSender unused = RecordSender.forTargets(settings, Timing.TIMEOUT, 0);
    toLeader.refuse();
    try (var topics = KafkaTopicMetadata.open(settings, unused)) {
      await().until(topics::isReachable);
      toLeader.pass();
      toFollower.blackHole();

      long start = System.nanoTime();
      assertThat(topics.isReachable()).isTrue();
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(3));
    } finally {
      unused.close(Duration.ZERO);
    }
  }

  /** Returns the greatest lateness of these records, in milliseconds. */
  private long deliver(int records, int delaySeconds) {
    long start = System.currentTimeMillis();
    var random = new Random(1);
    for (int i = 0; i < records; i++) {
      sender.sendRandom(target, Instant.now().plusSeconds(delaySeconds), RECORD_BYTES, random);
      sender.flush(); // The wait in the producer's buffer would count as lateness.
    }
    return latenessSince(start);
  }

  private long latenessSince(long start) {
    reader.readUntilComplete(Timing.TIMEOUT);
    ledger.verdict().assertPromisesKept();
    ledger.verdict().assertNoDuplicates();
    long lateness = ledger.lateness(promise -> promise.dueMillis() >= start).max();
    System.out.printf("The records were up to %d ms late%n", lateness);
    return lateness;
  }
}
