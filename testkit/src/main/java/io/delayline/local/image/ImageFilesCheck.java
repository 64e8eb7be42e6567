package io.delayline.local.image;

import io.delayline.local.Ports;
import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.WorldOptions;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.KafkaClients;
import io.delayline.runtime.MeterNames;
import io.delayline.testkit.ScaledTimes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Runs one replica from the image's files in the local environment. The replica must load the
 * image's native libraries, and deliver queued, parked and large records unchanged. {@code .ci/run
 * arm64} runs the replica under QEMU, so this class asserts no lateness.
 */
public final class ImageFilesCheck {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final String TARGET = "image";
  private static final List<String> LIBRARIES =
      List.of("liblz4-java", "libsnappyjava", "libzstd-jni");
  private static final int SMALL_BYTES = 1_000;
  private static final int LARGE_BYTES = 900_000;

  /** A replica that reads a record late takes a shorter path, so the check tries again. */
  private static final int ROUNDS = 3;

  private final RelayProcess relay;
  private final CompressedRecords records;

  private ImageFilesCheck(RelayProcess relay, CompressedRecords records) {
    this.relay = relay;
    this.records = records;
  }

  /** Takes a directory for logs, the directory of the native libraries, and the relay's command. */
  public static void main(String[] arguments)
      throws IOException, InterruptedException, ExecutionException {
    Path directory = Path.of(arguments[0]);
    try (World world = World.start(WorldOptions.in(directory))) {
      var clients = new KafkaClients(world.bootstrap());
      world.setUp(Map.of());
      keepCompression(clients);
      world.topics().create(List.of(TARGET), 1, Map.of());
      var command = new ProcessBuilder(Arrays.copyOfRange(arguments, 2, arguments.length));
      command.environment().clear();
      command.environment().putAll(world.environment());
      command.environment().putAll(world.s3().createBucket(TARGET));
      command.environment().putAll(ScaledTimes.TWENTY_SECONDS);
      command.environment().put("DELAYLINE_HTTP_BIND_ADDRESS", Ports.HOST);
      try (RelayProcess relay = RelayProcess.start("relay", command, directory);
          var records = new CompressedRecords(clients, TARGET)) {
        new ImageFilesCheck(relay, records).run(Path.of(arguments[1]));
      }
    }
    System.exit(0);
  }

  /** With the setting that the setup chooses, the broker would decompress the records. */
  private static void keepCompression(KafkaClients clients)
      throws InterruptedException, ExecutionException {
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, World.DELAY_TOPIC);
    var change =
        new AlterConfigOp(
            new ConfigEntry("compression.type", "producer"), AlterConfigOp.OpType.SET);
    try (Admin admin = clients.admin()) {
      admin.incrementalAlterConfigs(Map.of(topic, List.of(change))).all().get();
    }
  }

  private void run(Path libraries) throws IOException {
    relay.awaitReady(TIMEOUT);
    records.send("0s", SMALL_BYTES);
    awaitDeliveries();
    requireLoaded(libraries);
    Map<String, Double> paths;
    int round = 0;
    do {
      paths = deliverOnEveryPath();
      System.out.println(records.count() + " records have arrived unchanged. Paths: " + paths);
    } while (paths.containsValue(0.0) && ++round < ROUNDS);
    require(!paths.containsValue(0.0), "Some paths were not used: " + paths);
    require(relay.stop() == 0, "The relay did not exit with 0");
  }

  /** Returns the number of records that the relay has counted on each path. */
  private Map<String, Double> deliverOnEveryPath() {
    Counters before = Counters.of(List.of(relay));
    for (int bytes : List.of(SMALL_BYTES, LARGE_BYTES)) {
      records.send("18s", bytes);
      records.send("45s", bytes);
    }
    awaitDeliveries();
    Counters counters = Counters.of(List.of(relay)).since(before);
    return new TreeMap<>(
        Map.of(
            "queued", counters.delivered("queue"),
            "parked", counters.promoted(),
            "large", counters.count(MeterNames.LARGE, "kind", "loaded")));
  }

  private void awaitDeliveries() {
    long start = System.nanoTime();
    for (Set<String> missing = records.poll(); !missing.isEmpty(); missing = records.poll()) {
      require(
          relay.isAlive() && System.nanoTime() - start < TIMEOUT.toNanos(),
          "These records have not arrived: " + missing);
    }
  }

  /** Deliveries do not prove this, because lz4 silently falls back to Java code. */
  private void requireLoaded(Path directory) throws IOException {
    String mapped = Files.readString(Path.of("/proc/" + relay.pid() + "/maps"));
    for (String library : LIBRARIES) {
      require(
          mapped.contains(directory.toRealPath().resolve(library).toString()),
          "The relay has not loaded " + library + " from " + directory);
    }
    System.out.println("The relay has loaded " + LIBRARIES + " from " + directory);
  }

  private void require(boolean condition, String failure) {
    if (!condition) {
      throw new IllegalStateException(failure + relay.lastLines());
    }
  }
}
