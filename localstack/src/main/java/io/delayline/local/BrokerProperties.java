package io.delayline.local;

import java.util.Map;

/** Properties of the local broker: one node, little memory, few threads and fast restarts. */
public final class BrokerProperties {
  public static final String NODE_ID_KEY = "node.id";
  public static final int NODE_ID = 1;
  public static final String CONTROLLER = "CONTROLLER";

  /** The properties that do not depend on ports or directories. */
  public static final Map<String, String> DEFAULTS =
      Map.ofEntries(
          Map.entry("process.roles", "broker,controller"),
          Map.entry(NODE_ID_KEY, String.valueOf(NODE_ID)),
          Map.entry("auto.create.topics.enable", "false"),
          // Fits a 1 MiB value with its key, its headers and the added dead-letter headers.
          Map.entry("message.max.bytes", "4194304"),
          Map.entry("offsets.topic.replication.factor", "1"),
          Map.entry("offsets.topic.num.partitions", "1"),
          Map.entry("transaction.state.log.replication.factor", "1"),
          Map.entry("transaction.state.log.min.isr", "1"),
          Map.entry("transaction.state.log.num.partitions", "1"),
          Map.entry("share.coordinator.state.topic.replication.factor", "1"),
          Map.entry("share.coordinator.state.topic.min.isr", "1"),
          Map.entry("share.coordinator.state.topic.num.partitions", "1"),
          Map.entry("min.insync.replicas", "1"),
          Map.entry("group.initial.rebalance.delay.ms", "0"),
          Map.entry("broker.heartbeat.interval.ms", "200"),
          Map.entry("num.network.threads", "2"),
          Map.entry("num.io.threads", "2"),
          Map.entry("background.threads", "2"),
          Map.entry("num.recovery.threads.per.data.dir", "2"),
          // The default reserves 128 MiB of heap, for compacted topics that are tiny here.
          Map.entry("log.cleaner.dedupe.buffer.size", "16777216"),
          Map.entry("log.index.size.max.bytes", "1048576"));

  private BrokerProperties() {}

  /** Overrides for a second broker in the same cluster. */
  static Map<String, String> secondBroker(int port, String dataDir) {
    String address = "PLAINTEXT://" + Ports.HOST + ":" + port;
    return Map.of(
        "process.roles",
        "broker",
        NODE_ID_KEY,
        String.valueOf(NODE_ID + 1),
        "listeners",
        address,
        "advertised.listeners",
        address,
        "log.dirs",
        dataDir);
  }

  static Map<String, String> listeners(int port, int advertisedPort, int controllerPort) {
    String host = Ports.HOST;
    return Map.of(
        "listeners",
            "PLAINTEXT://"
                + host
                + ":"
                + port
                + ","
                + CONTROLLER
                + "://"
                + host
                + ":"
                + controllerPort,
        "advertised.listeners", "PLAINTEXT://" + host + ":" + advertisedPort,
        "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT," + CONTROLLER + ":PLAINTEXT",
        "inter.broker.listener.name", "PLAINTEXT",
        "controller.listener.names", CONTROLLER,
        "controller.quorum.voters", NODE_ID + "@" + host + ":" + controllerPort);
  }
}
