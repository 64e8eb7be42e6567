package io.delayline.sim.combined;

import static io.delayline.sim.harness.SimEnvironment.seconds;

import io.delayline.model.SourcePartition;
import io.delayline.sim.combined.CombinedSettings.Feature;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.CancelGenerator;
import io.delayline.sim.harness.workload.CancelIntent;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import io.delayline.sim.harness.workload.TeamLoad;
import io.delayline.sim.harness.workload.TeamLoad.BulkKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A team of a {@link CombinedRun} for whose target intake lags: its trouble, and the messages,
 * requests and series that it writes meanwhile. All times are in seconds.
 */
final class LaggingTeam {

  static final String OWN_TOPIC = "billing";

  /** The target of the team with its own delay topic. */
  static final String OWN_TARGET = "invoices";

  /** The target of the team that shares the delay topic. */
  private static final String SHARED_TARGET = "reminders";

  private final Scenario scenario;
  private final SimEnvironment env;
  private final CombinedSettings settings;
  private final Random random;
  private final String delayTopic;
  private final TeamLoad load;
  private final Map<TrackedRecord, TrackedRecord> requests = new LinkedHashMap<>();
  private final List<TrackedRecord> readBeforeTheLag = new ArrayList<>();
  private final List<String> descriptions = new ArrayList<>();
  private final double from;
  private final double to;

  /** Draws none, one or two teams. Their trouble mostly overlaps the other faults. */
  static List<LaggingTeam> draw(Scenario scenario, CombinedSettings settings) {
    List<LaggingTeam> teams = new ArrayList<>();
    if (settings.has(Feature.OWN_DELAY_TOPIC)) {
      teams.add(new LaggingTeam(scenario, settings, OWN_TOPIC, OWN_TARGET));
      teams.getLast().stallPartitions();
    }
    if (settings.has(Feature.LAGGING_BULK)) {
      if (teams.isEmpty() || scenario.random().nextBoolean()) {
        teams.add(new LaggingTeam(scenario, settings, SimEnvironment.DELAY_TOPIC, SHARED_TARGET));
      }
      teams.getLast().writeBulk();
    }
    teams.forEach(LaggingTeam::writeTraffic);
    return teams;
  }

  private LaggingTeam(
      Scenario scenario, CombinedSettings settings, String delayTopic, String target) {
    this.scenario = scenario;
    this.env = scenario.env();
    this.settings = settings;
    this.random = scenario.random();
    this.delayTopic = delayTopic;
    this.load = new TeamLoad(scenario, delayTopic, target);
    this.from = scenario.between(6, 30);
    boolean outlastsTheWait = !settings.has(Feature.LAGGING_BULK) && random.nextInt(50) == 0;
    this.to =
        from
            + (outlastsTheWait ? Guarantees.STUCK_BEHIND_A_TRANSACTION : 0)
            + scenario.between(45, 80);
  }

  private void stallPartitions() {
    int draw = random.nextInt(5);
    List<SourcePartition> partitions = draw == 0 ? load.allPartitions() : load.oneOrAllPartitions();
    if (draw == 0) {
      env.stalls().offline(partitions, from, to);
    } else if (draw == 1) {
      double commit = to - scenario.between(1, 35);
      env.stalls().transaction(partitions, from, commit);
      env.stalls().transaction(partitions, commit + 0.01, to);
    } else {
      env.stalls().transaction(partitions, from, to);
    }
    descriptions.add((draw == 0 ? "no access to " : "transactions in ") + partitions.size());
  }

  /** A backfill makes its target wait only if a message behind it becomes due. */
  private void writeBulk() {
    BulkKind kind = BulkKind.values()[random.nextInt(BulkKind.values().length)];
    List<SourcePartition> partitions =
        random.nextInt(4) == 0 ? load.allPartitions() : load.onePartition();
    int records = random.nextInt(3_500, 5_000);
    if (random.nextInt(5) < 2) { // Each record then takes a call, so the lag lasts longer.
      env.behavior().withoutPartiQl();
      descriptions.add("no PartiQL");
    }
    env.backlogs().add(load.target(), from, to);
    List<String> targets = List.of(load.target());
    if (!settings.has(Feature.OWN_DELAY_TOPIC) && random.nextInt(4) == 0) {
      // Their names do not fit into a commit.
      targets = IntStream.range(10, 50).mapToObj(i -> load.target() + ".tenant-" + i).toList();
      targets.forEach(name -> env.targetTopics().create(name, 1));
      descriptions.add("40 targets");
    }
    load.bulk(kind, records, partitions, from, targets);
    if (kind == BulkKind.BACKFILL) {
      double age = scenario.between(870, 895);
      load.message(new Placement(partitions.getFirst().partition(), from + 1 - age, age), 901);
    }
    if (!delayTopic.equals(OWN_TOPIC)) {
      writeLongDelaysOfAnotherTeam(partitions.getFirst().partition());
    }
    descriptions.add("%d %s in %d".formatted(records, kind, partitions.size()));
  }

  /** Their old timestamps make them due before polling reaches them. */
  private void writeLongDelaysOfAnotherTeam(int partition) {
    var other = new IdIndexWorkload(env, delayTopic, "t1");
    for (double at = from + 0.2; at < to - 20; at += scenario.between(0, 8)) {
      double age = scenario.between(860, 890);
      var place = new Placement(partition, at - age, age);
      String id = "long-" + env.ledger().entries().size();
      var _ =
          switch (random.nextInt(settings.has(Feature.ID_INDEX) ? 3 : 2)) {
            case 0 -> other.messageWithoutId(place, 901);
            case 1 -> other.message(id, place, 901);
            default -> other.replace(id, place, 901);
          };
    }
  }

  private void writeTraffic() {
    for (double delay = 29; delay < 70; delay += 6) {
      readBeforeTheLag.add(load.message(load.anywhere(from - 4), delay));
    }
    double gap = (to - from) / 10;
    for (double at = from - 4; at < to; at += scenario.between(0, 2 * gap)) {
      load.messageWithoutId(load.anywhere(at), scenario.between(0, 20));
      writeRequestsByDueTime(at);
    }
    if (settings.has(Feature.ID_INDEX)) {
      load.timeouts(from - 5, to - 10, gap / 2, 36, 36 - Guarantees.TIMELY_REQUEST - 0.01);
      // These requests may be too late, and their results must be true either way.
      load.timeouts(from - 5, to, gap, 25, scenario.between(5, 24));
      requests.putAll(load.requests());
      for (int i = 0; i < 3; i++) {
        writeSeries(load.target() + i);
      }
    }
  }

  /** The requests arrive together, so they can share a pack with those of other targets. */
  private void writeRequestsByDueTime(double at) {
    SourcePartition partition = load.onePartition().getFirst();
    for (int i = settings.has(Feature.PACKS) ? 5 : 1; i > 0; i--) {
      boolean isOfAnotherTeam = !delayTopic.equals(OWN_TOPIC) && i % 2 == 0;
      TrackedRecord message =
          env.produce(
              load.onePartition().getFirst(),
              at,
              1 + Guarantees.TIMELY_REQUEST + scenario.between(0.01, 5),
              isOfAnotherTeam ? "t1" : load.target());
      var intent = new CancelIntent(message, random.nextInt(3) == 0);
      var due = intent.replaces() ? message.due.plusSeconds(3) : message.due;
      requests.put(message, CancelGenerator.write(env, partition, at + 1, due, intent));
    }
    TrackedRecord message = env.produce(partition, at, scenario.between(5, 30), load.target());
    new CancelGenerator(env, random, seconds(message.due) + 5).cancelAtAnyTime(message);
  }

  /** A series runs through the lag, in which it may be stopped or defined again. */
  private void writeSeries(String id) {
    Timetable times = Timetable.every(random.nextInt(10, 30), from + scenario.between(-5, 20));
    env.series().define(id, load.target(), load.anywhere(from - 3), times.until(end()));
    Placement later = load.anywhere(scenario.between(from, from + 30));
    switch (random.nextInt(3)) {
      case 0 -> env.series().stop(id, load.target(), later);
      case 1 -> env.series().define(id, load.target(), later, times.until(end()));
      default -> {}
    }
  }

  /**
   * Returns whether the team's messages waited while another target got a cancellable message on
   * time. Both are due so late in the lag that a common wait would have held them.
   */
  boolean waitedWhileOthersWereDelivered() {
    List<TrackedRecord> held =
        readBeforeTheLag.stream()
            .filter(message -> seconds(message.due) > from + Guarantees.TIMELY_REQUEST)
            .toList();
    double overdueAt = seconds(held.getFirst().due) + Guarantees.BESIDE_A_BULK;
    double firstDelivery =
        held.stream()
            .filter(TrackedRecord::delivered)
            .mapToDouble(message -> seconds(message.firstDeliveredAt()))
            .min()
            .orElse(0);
    return punctualMessagesOfOthers()
        .anyMatch(other ->
            seconds(other.due) > overdueAt
                && seconds(other.firstDeliveredAt()) + Guarantees.ON_TIME < firstDelivery);
  }

  private Stream<TrackedRecord> punctualMessagesOfOthers() {
    return env.ledger().entries().stream()
        .filter(record -> record.delivered() && !record.target.equals(load.target()))
        .filter(record ->
            record.hasId
                && seconds(record.due) - seconds(record.written)
                    > Guarantees.UNCANCELLABLE_DELAY + Guarantees.CLOCK_SKEW
                && seconds(record.lateness()) < Guarantees.BESIDE_A_BULK);
  }

  /** Each message with the request that cancels or replaces it. */
  Map<TrackedRecord, TrackedRecord> requests() {
    return requests;
  }

  List<String> violationsOfResults() {
    return load.violationsOfResults();
  }

  double lagStart() {
    return from;
  }

  double lagEnd() {
    return to;
  }

  /** Only the messages of a bulk are due after this time. */
  double end() {
    return to + 65;
  }

  @Override
  public String toString() {
    return "%s in %s from %.1f to %.1f: %s partitions"
        .formatted(load.target(), delayTopic, from, to, String.join(" and ", descriptions));
  }
}
