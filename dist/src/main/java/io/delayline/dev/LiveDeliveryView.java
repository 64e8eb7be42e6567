package io.delayline.dev;

import io.delayline.ops.base.Deadline;
import io.delayline.ops.query.watch.DeliveryTableFormatter;
import io.delayline.ops.query.watch.RouteLabeler;
import io.delayline.ops.query.watch.TopicWatcher;
import io.delayline.ops.query.watch.WatchedRecord;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.WatchWiring;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Optionally sends the demo records, then prints deliveries and warnings until the JVM exits. */
final class LiveDeliveryView {
  private static final Duration POLL = Duration.ofMillis(200);

  /** The last demo record is due after 40 s. */
  private static final Duration DEMO_TIMEOUT = Duration.ofSeconds(70);

  /** Further records of one poll are summarized in one line. */
  private static final int MAX_ROWS = 20;

  private final InstallationPorts ports;
  private final boolean demo;
  private final RelayWarnings warnings;
  private final TimeoutRetrier retrier;
  private final DeliveryTableFormatter table;
  private final List<String> failures = new ArrayList<>();
  private final TopicWatcher watcher;

  /** Starts to watch the target and dead-letter topics, and every topic that is created later. */
  LiveDeliveryView(
      InstallationPorts ports, DevOptions options, RelayWarnings warnings, TimeoutRetrier retrier) {
    this.retrier = retrier;
    this.ports = ports;
    this.demo = options.demo();
    this.warnings = warnings;
    var limits = ports.own().config().shortDelay().limits();
    this.table = new DeliveryTableFormatter(ZoneId.systemDefault(), new RouteLabeler(limits));
    Set<String> topics = new HashSet<>(options.targets());
    topics.addAll(ports.own().config().deadLetterTopics());
    this.watcher = WatchWiring.withNewTopics(ports, topics, failures::add);
  }

  void run() {
    try (watcher) {
      Set<String> missing =
          demo ? retrier.call("Sending the samples", this::sendSamples) : new HashSet<>();
      System.out.println(table.header());
      if (!missing.isEmpty()) {
        showSamples(missing);
      }
      while (true) {
        show();
      }
    }
  }

  /** Returns the IDs of the records sent. */
  private Set<String> sendSamples() {
    var samples = DemoRecords.at(Instant.now(), ports.own().config());
    if (samples.isEmpty()) {
      System.out.println(
          "Sent no sample records, because your settings allow none of their targets.");
      return Set.of();
    }
    ports.cluster().produce(samples);
    System.out.println(
        "Sent " + samples.size() + " sample records; they arrive within 40 seconds.");
    return samples.stream().map(DemoRecords::id).collect(Collectors.toCollection(HashSet::new));
  }

  private void showSamples(Set<String> missing) {
    Deadline deadline = Deadline.after(DEMO_TIMEOUT);
    while (!missing.isEmpty() && !deadline.hasPassed()) {
      show().forEach(arrival -> arrival.id().ifPresent(missing::remove));
    }
    System.out.println(
        missing.isEmpty()
            ? "All samples have arrived. Watching for more records; press Ctrl-C to stop."
            : "Not arrived after "
                + DEMO_TIMEOUT.toSeconds()
                + " s: "
                + String.join(", ", missing)
                + ". See the replicas' logs.");
  }

  private List<WatchedRecord> show() {
    failures.clear();
    List<WatchedRecord> batch = watcher.pollFor(POLL, WatchedRecord::isFromRelay);
    warnings.poll(failures).forEach(System.out::println);
    table.rows(batch, MAX_ROWS).forEach(System.out::println);
    return batch;
  }
}
