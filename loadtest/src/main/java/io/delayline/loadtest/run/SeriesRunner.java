package io.delayline.loadtest.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.loadtest.deployment.Futures;
import io.delayline.loadtest.deployment.SystemUnderTest;
import io.delayline.loadtest.deployment.TestDeployment;
import io.delayline.loadtest.result.ResultFormatter;
import io.delayline.loadtest.result.RunResult;
import io.delayline.loadtest.workload.RecordGenerator;
import io.delayline.loadtest.workload.SeriesWorkload;
import io.delayline.loadtest.workload.Workload;
import io.delayline.local.RelayProcess;
import io.delayline.local.drill.Arrival;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Site;
import io.delayline.local.process.RelayJar;
import io.delayline.model.HeaderNames;
import io.delayline.runtime.AwsPrices;
import io.delayline.runtime.MeterNames;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;

/**
 * Runs series on one replica, and kills and replaces that replica halfway. Ordinary records go to a
 * second target, once before the series exist and once among them.
 */
public final class SeriesRunner {
  /** The SQS lease with default settings. */
  private static final Duration LEASE = Duration.ofSeconds(15);

  /** Definitions are sent in groups, so that none is read after its start. */
  private static final int GROUP = 250;

  private static final Duration START_DELAY = Duration.ofSeconds(15);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final TestDeployment deployment;
  private final SeriesWorkload workload;
  private final AwsPrices prices;
  private final Duration timeout;
  private final SeriesLedger ledger;

  /**
   * The result of one run.
   *
   * @param run the occurrences, with the resource usage and cost of the second replica
   * @param alone the ordinary records before the series existed
   * @param among the ordinary records among the series
   */
  public record SeriesResult(
      WorkloadRunner.WorkloadResult run,
      SeriesLedger.Totals totals,
      RunResult alone,
      RunResult among) {}

  /**
   * @param deployment has the id index, two targets and one running replica
   * @param timeout how long to wait for a commit, and for missing occurrences
   */
  public SeriesRunner(
      TestDeployment deployment, SeriesWorkload workload, AwsPrices prices, Duration timeout) {
    this.deployment = deployment;
    this.workload = workload;
    this.prices = prices;
    this.timeout = timeout;
    this.ledger = new SeriesLedger(workload.interval());
  }

  public SeriesResult run(String name, Workload ordinary) {
    RunResult alone = runOrdinary(name + ", other records alone", ordinary);
    SystemUnderTest system = deployment.systemUnderTest();
    try (var collector = new DeliveryCollector(system, List.of(target()), this::collect)) {
      long began = System.currentTimeMillis();
      Instant lastStart = defineAll(system);
      long defined = System.currentTimeMillis();
      Instant end = lastStart.plus(workload.duration());
      System.err.printf(
          "Defined %,d series in %d s%n", workload.count(), (defined - began) / 1_000);

      Sleep.until(lastStart.plus(workload.interval()));
      RunResult among = runOrdinary(name + ", other records among series", ordinary);
      Sleep.until(lastStart.plus(workload.duration().dividedBy(2)));
      Counters first = system.counters();
      long killed = System.currentTimeMillis();
      long recovered = Math.max(replaceReplica(), killed + LEASE.toMillis());

      try (var sampler = new ResourceSampler(deployment.systemUnderTest())) {
        awaitEnd(end, collector);
        var phases = new SeriesLedger.Phases(defined, killed, recovered, end.toEpochMilli());
        SeriesLedger.Totals totals = ledger.totals(phases);
        double intake = workload.count() * 1_000.0 / (defined - began);
        var run = result(name, totals, intake, sampler.samples());
        Counters counters = deployment.systemUnderTest().counters();
        List<String> notes = notes(totals, phases, counters.plus(first), alone, among);
        return new SeriesResult(
            new WorkloadRunner.WorkloadResult(run, counters, notes), totals, alone, among);
      }
    }
  }

  private String target() {
    return deployment.targets().getFirst();
  }

  private RunResult runOrdinary(String name, Workload ordinary) {
    SystemUnderTest system =
        deployment.systemUnderTest().onlyTarget(deployment.targets().getLast());
    return new WorkloadRunner(system, prices, timeout).run(name, ordinary).run();
  }

  private void collect(ConsumerRecord<byte[], byte[]> record) {
    ledger.recordDelivery(
        DeliveryCollector.headerText(record, HeaderNames.DELAYED_ID),
        Long.parseLong(DeliveryCollector.headerText(record, HeaderNames.DELAYED_UNTIL)),
        record.timestamp(),
        Arrival.fingerprint(record.key(), record.value()));
  }

  /** Returns the start of the last series. */
  private Instant defineAll(SystemUnderTest system) {
    Instant start = Instant.now();
    try (KafkaProducer<byte[], byte[]> producer = system.cluster().producer()) {
      for (int from = 0; from < workload.count(); from += GROUP) {
        start = Instant.now().plus(START_DELAY);
        List<Future<RecordMetadata>> sends = new ArrayList<>();
        for (int number = from; number < Math.min(workload.count(), from + GROUP); number++) {
          sends.add(producer.send(definition(system.topics().delay(), number, start)));
        }
        producer.flush();
        awaitCommitted(system, sends);
      }
    }
    return start;
  }

  private ProducerRecord<byte[], byte[]> definition(String delayTopic, int number, Instant start) {
    String id = "series-" + number;
    byte[] value = new byte[RecordGenerator.KB];
    new Random(number).nextBytes(value);
    var record = new ProducerRecord<>(delayTopic, id.getBytes(UTF_8), value);
    String interval = workload.interval().toSeconds() + "s";
    Map.of(
            HeaderNames.TOPIC, target(),
            HeaderNames.ID, id,
            HeaderNames.UNTIL, String.valueOf(start.toEpochMilli()),
            HeaderNames.EVERY, interval,
            HeaderNames.SPREAD, interval)
        .forEach((name, text) -> record.headers().add(name, text.getBytes(UTF_8)));
    ledger.recordDefinition(id, start.toEpochMilli(), Arrival.fingerprint(record.key(), value));
    return record;
  }

  private void awaitCommitted(SystemUnderTest system, List<Future<RecordMetadata>> sends) {
    Map<TopicPartition, Long> lastOffsets = new HashMap<>();
    for (Future<RecordMetadata> send : sends) {
      RecordMetadata sent = Futures.await(send, "send a definition");
      lastOffsets.put(new TopicPartition(sent.topic(), sent.partition()), sent.offset());
    }
    try (var commits = new CommitWatcher(system, lastOffsets)) {
      Awaitility.await("the relay has committed the definitions")
          .atMost(timeout)
          .until(() -> commits.committedAtMillis() != 0);
    }
  }

  /** Returns when the new replica was ready. */
  private long replaceReplica() {
    System.err.println("kill -9");
    deployment.site().running().forEach(RelayProcess::kill);
    deployment.start(RelayJar.find(), Map.of()).awaitReady(Site.START_LIMIT);
    return System.currentTimeMillis();
  }

  private void awaitEnd(Instant end, DeliveryCollector collector) {
    Sleep.until(end);
    Instant deadline = Instant.now().plus(timeout);
    while (!ledger.isComplete(end.toEpochMilli()) && Instant.now().isBefore(deadline)) {
      Sleep.forDuration(POLL_INTERVAL);
    }
    collector.throwIfFailed();
  }

  private RunResult result(
      String name,
      SeriesLedger.Totals totals,
      double intake,
      List<RunResult.ResourceSample> samples) {
    double peak =
        totals.seconds().stream().mapToLong(RunResult.TimelineSecond::delivered).max().orElse(0);
    return new RunResult(
        name,
        workload.toString(),
        1,
        new RunResult.DeliveryTotals(
            totals.expected(),
            totals.delivered(),
            totals.lost(),
            totals.duplicates(),
            totals.early(),
            totals.altered(),
            intake,
            peak,
            0),
        tiers(totals),
        totals.seconds(),
        samples,
        RunCosts.of(deployment.systemUnderTest().counters(), prices),
        List.of());
  }

  private static List<RunResult.TierLateness> tiers(SeriesLedger.Totals totals) {
    return Stream.concat(
            Stream.of(totals.setUp(), totals.outage(), totals.others())
                .filter(tier -> tier.records() > 0),
            Stream.of(totals.all()))
        .toList();
  }

  private List<String> notes(
      SeriesLedger.Totals totals,
      SeriesLedger.Phases phases,
      Counters bothReplicas,
      RunResult alone,
      RunResult among) {
    SeriesLedger.Survival survival = ledger.survival(phases.end());
    return List.of(
        workload.toString(),
        "occurrences %,d: delivered %,d   skipped %,d   lost %,d;   duplicates %,d   early %,d   altered %,d"
            .formatted(
                totals.expected(),
                totals.delivered(),
                totals.skipped(),
                totals.lost(),
                totals.duplicates(),
                totals.early(),
                totals.altered()),
        "series running at the end %,d   silent %,d %s;   second occurrence missing or late %,d"
            .formatted(
                workload.count() - survival.silent().size(),
                survival.silent().size(),
                survival.silent().stream().limit(10).toList(),
                survival.lateSecond()),
        "gaps between deliveries %,d;   the replicas counted: missed %,.0f   continued %,.0f   ended %,.0f"
            .formatted(
                survival.gaps(),
                bothReplicas.count(MeterNames.SERIES_MISSED),
                bothReplicas.count(MeterNames.SERIES_CONTINUED),
                bothReplicas.count(MeterNames.SERIES_ENDED)),
        ResultFormatter.tiers(tiers(totals)).stripTrailing(),
        "The outage lasted %,d ms. Occurrences due more than %,d ms after the kill were within 2 s."
            .formatted(phases.recovered() - phases.killed(), totals.lastLateMillis()),
        "Other records before the series existed (first row), and among them (second row):",
        ResultFormatter.tiers(List.of(alone.tiers().getLast(), among.tiers().getLast()))
            .stripTrailing());
  }
}
