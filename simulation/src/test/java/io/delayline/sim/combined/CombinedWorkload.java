package io.delayline.sim.combined;

import static io.delayline.Fuzz.pick;
import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.SourceLog;
import io.delayline.model.SourcePartition;
import io.delayline.model.Spread;
import io.delayline.sim.combined.CombinedSettings.Feature;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.PartitionStall;
import io.delayline.sim.harness.fault.TargetFaultSchedule;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.CancelGenerator;
import io.delayline.sim.harness.workload.CancelIntent;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.RecordCatalog;
import io.delayline.sim.harness.workload.RetryingConsumer;
import io.delayline.sim.harness.workload.SeriesWorkload;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Draws the records of a {@link CombinedRun}. All times are in seconds. */
final class CombinedWorkload {
  private enum RecordKind {
    HELD(null),
    QUEUED(null),
    PARKED(null),
    OVERDUE(null),
    ON_THE_BOUNDARY(null),
    BEFORE_A_TICK(null),
    WRONG_CLOCKS(Feature.PRODUCER_CLOCKS),
    CANCEL_AT_ANY_TIME(Feature.CANCELLATION),
    DEAD_LETTER(null),
    CONSUMER_RETRY(null),
    REPEATED_MESSAGE(null),
    SPREAD(null),
    SERIES(Feature.ID_INDEX),
    APPLICATION_RESTARTS(Feature.ID_INDEX),
    CANCEL(Feature.CANCELLATION),
    REPLACEMENT(Feature.CANCELLATION),
    CANCEL_BY_ID(Feature.ID_INDEX),
    REPLACEMENT_BY_ID(Feature.ID_INDEX),
    RESTARTS_WITHOUT_A_START(Feature.ID_INDEX),
    REPEATED_CANCEL_BY_ID(Feature.ID_INDEX),
    WITHOUT_KEYS(Feature.ID_INDEX);

    private final @Nullable Feature needs;

    RecordKind(@Nullable Feature needs) {
      this.needs = needs;
    }
  }

  /** The policy with which a consumer retries an occurrence. */
  static final String SLOW_RETRY = "30s";

  private static final double TRAFFIC_START = 4;
  private static final double TRAFFIC_END = 40;

  private static final double SERIES_END = 85;
  private static final Set<RecordKind> BESIDE_A_LAG =
      EnumSet.of(
          RecordKind.HELD,
          RecordKind.QUEUED,
          RecordKind.CANCEL,
          RecordKind.REPLACEMENT,
          RecordKind.CANCEL_AT_ANY_TIME,
          RecordKind.CANCEL_BY_ID,
          RecordKind.REPLACEMENT_BY_ID);
  private static final List<Double> PRODUCER_SKEWS =
      List.of(0.0, 0.3, -0.3, 5.0, -5.0, 50.0, -7_200.0);

  private final Scenario scenario;
  private final SimEnvironment env;
  private final CombinedSettings settings;
  private final Random random;
  private final int partitions;
  private final boolean isLogReported;
  private final IdIndexWorkload ids;
  private final IdIndexWorkload skewedIds;
  private final RetryingConsumer consumer;
  private final BulkLoads bulk;
  private final Map<TrackedRecord, TrackedRecord> cancelRequests = new LinkedHashMap<>();
  private final List<RecordKind> kinds;
  private final List<LaggingTeam> teams = new ArrayList<>();
  private double end;

  CombinedWorkload(Scenario scenario, CombinedSettings settings, Random random) {
    this.scenario = scenario;
    this.env = scenario.env();
    this.settings = settings;
    this.random = random;
    this.partitions = settings.config().partitions();
    this.ids = new IdIndexWorkload(env);
    this.skewedIds = new IdIndexWorkload(env);
    this.consumer = new RetryingConsumer(env);
    this.bulk = new BulkLoads(scenario, settings);
    env.targetTopics().create("refusing", 1);
    env.targetFaults().add(0, 1e6, "refusing", TargetFaultSchedule.TargetFault.PERMANENT, 1);
    this.isLogReported = settings.has(Feature.PRODUCER_CLOCKS) || random.nextBoolean();
    if (isLogReported) {
      env.topics()
          .reportLog(
              new SourceLog(
                  SimEnvironment.DELAY_TOPIC, "log", settings.has(Feature.PRODUCER_CLOCKS)));
    }
    this.kinds =
        Arrays.stream(RecordKind.values())
            .filter(kind -> kind.needs == null || settings.has(kind.needs))
            .filter(kind -> kind == RecordKind.QUEUED || random.nextInt(4) > 0)
            .toList();
    boolean smallReplicas = settings.has(Feature.TINY_LIMITS) || settings.has(Feature.HUGE_RECORDS);
    double maxGap = smallReplicas ? 1.5 : pick(random, 0.15, 0.5, 0.5, 1.5);
    for (double at = TRAFFIC_START; at < TRAFFIC_END; at += scenario.between(0, maxGap)) {
      write(kinds.get(random.nextInt(kinds.size())), at);
    }
    if (settings.has(Feature.PACKS)) {
      writeCancelGroups(settings.has(Feature.ID_INDEX), maxGap);
    }
    end = Math.max(SERIES_END, scenario.lastDue());
    if (settings.has(Feature.BULK_LOAD)) {
      bulk.write(random);
    }
  }

  /** Adds the lagging teams, and the other targets' traffic that must pass them. */
  void addLaggingTeams() {
    List<RecordKind> passing = kinds.stream().filter(BESIDE_A_LAG::contains).toList();
    for (LaggingTeam team : LaggingTeam.draw(scenario, settings)) {
      teams.add(team);
      cancelRequests.putAll(team.requests());
      end = Math.max(end, team.end());
      for (double at = TRAFFIC_END;
          at < team.lagEnd();
          at += scenario.between(0, (team.lagEnd() - team.lagStart()) / 30)) {
        write(passing.get(random.nextInt(passing.size())), at);
      }
    }
  }

  /**
   * Adds series that outlast the faults, and sparse traffic until the relay must have recovered.
   */
  void continueBeyond(double faultsEnd) {
    double trafficEnd =
        faultsEnd + Guarantees.AFTER_OUTAGE + (settings.has(Feature.EXPIRING_ITEMS) ? 70 : 5);
    end = Math.max(end, trafficEnd + 30);
    for (int i = 0; settings.has(Feature.ID_INDEX) && i < 6; i++) {
      Timetable times = Timetable.every(random.nextInt(10, 70), scenario.between(5, 40));
      env.series()
          .define(
              "lasting" + i, "t" + i % 3, anywhere(TRAFFIC_START), times.until(trafficEnd + 30));
    }
    for (double at = TRAFFIC_END;
        at < trafficEnd;
        at += scenario.between(0, at < faultsEnd - 60 ? 20 : 3)) {
      env.produce(at, scenario.between(0, 30), target());
    }
  }

  /**
   * Adds timeouts whose requests are written during the faults, and only just in time. A fault can
   * outlast these delays.
   */
  void writeTimeouts(double from, double to) {
    for (int i = 0; settings.has(Feature.CANCELLATION) && i < 12; i++) {
      double asked = Math.max(TRAFFIC_START, scenario.between(from, i % 2 == 0 ? from + 10 : to));
      Placement first = anywhere(Math.max(1, asked - scenario.between(0.01, 20)));
      Placement request = random.nextBoolean() ? on(first.partition(), asked) : anywhere(asked);
      double due = asked + Guarantees.TIMELY_REQUEST + pick(random, 0.01, 1.0, 10.0);
      writeTimeout(first, request, due - first.created());
      end = Math.max(end, due + 10);
    }
  }

  /** Adds an outbox that repeats its records during the faults, or soon after them. */
  void writeRepeats(double from, double to, Random own) {
    if (settings.has(Feature.ID_INDEX) && own.nextBoolean()) {
      var outbox = new RepeatingOutbox(ids, own, partitions);
      end = Math.max(end, outbox.write(from, to) + 30);
      cancelRequests.putAll(outbox.requests());
    }
  }

  /** Adds timeouts in all partitions, each with its request in the same one. */
  void writeTimeoutsBesideOfflinePartitions() {
    for (PartitionStall stall : env.stalls().all()) {
      boolean isShared =
          stall.partitions().stream().anyMatch(it -> it.topic().equals(SimEnvironment.DELAY_TOPIC));
      for (int i = 0; stall.kind() == PartitionStall.Kind.OFFLINE && isShared && i < 24; i++) {
        double asked = scenario.between(stall.from(), stall.to());
        Placement first = anywhere(Math.max(1, asked - scenario.between(0.01, 40)));
        double due = asked + Guarantees.TIMELY_REQUEST + pick(random, 0.01, 1.0, 10.0);
        writeTimeout(first, on(first.partition(), asked), due - first.created());
        env.produce(first.created(), due - first.created(), target());
        end = Math.max(end, due + 30);
      }
    }
  }

  private void writeTimeout(Placement first, Placement request, double delay) {
    String id = "id" + env.ledger().entries().size();
    switch (settings.has(Feature.ID_INDEX) ? random.nextInt(4) : 0) {
      case 0 -> {
        var written = new SourcePartition(SimEnvironment.DELAY_TOPIC, first.partition());
        TrackedRecord message = env.produce(written, first.created(), delay, target());
        var partition = new SourcePartition(SimEnvironment.DELAY_TOPIC, request.partition());
        var intent = new CancelIntent(message, false);
        cancelRequests.put(
            message, CancelGenerator.write(env, partition, request.created(), message.due, intent));
      }
      case 1 -> cancelRequests.put(ids.message(id, first, delay), ids.cancel(id, request));
      case 2 -> cancelRequests.put(ids.message(id, first, delay), ids.replace(id, request, 20));
      default -> {
        env.series().define(id, "t0", first, Timetable.every(60, first.created() + delay));
        env.series().stop(id, "t0", request);
      }
    }
  }

  /** Adds requests that arrive together and early enough to share a pack. */
  private void writeCancelGroups(boolean byId, double maxGap) {
    double ahead = 2 * settings.scale().tickPeriod() + CancelGenerator.WINDOW;
    for (double at = TRAFFIC_START + 2;
        at < TRAFFIC_END;
        at += scenario.between(0.5, 20 * maxGap)) {
      cancelRequests.putAll(
          CancelGenerator.writeGroup(env, random, at, () -> ahead + scenario.between(1, 25)));
      Placement request = anywhere(at);
      for (int i = 0; byId && i < 6; i++) {
        String id = "id" + env.ledger().entries().size();
        cancelRequests.put(
            ids.message(id, anywhere(at - 2.1), ahead + scenario.between(5, 25)),
            i % 3 == 0 ? ids.replace(id, request, 10) : ids.cancel(id, request));
      }
    }
  }

  private void write(RecordKind kind, double at) {
    String id = "id" + env.ledger().entries().size();
    double later = at + scenario.between(0.01, 4 * Guarantees.UNKNOWN_ORDER);
    double cancellable = later - at + scenario.between(15, 30);
    double longest = settings.scale().shortDelayMax();
    switch (kind) {
      case HELD -> env.produce(at, scenario.between(0, 2), target());
      case QUEUED -> env.produce(at, scenario.between(2, 18), target());
      case PARKED -> env.produce(at, longest + scenario.between(3, 25), target());
      case OVERDUE -> env.produce(at, pick(random, 0, -5, -3_000_000), target());
      case ON_THE_BOUNDARY -> env.produce(at, longest + scenario.between(-4, 6), target());
      case BEFORE_A_TICK -> scenario.produceAtFrontier(1, at, at + 1);
      case WRONG_CLOCKS -> writeWithWrongClocks(id, at);
      case CANCEL_AT_ANY_TIME ->
          new CancelGenerator(env, random, SERIES_END)
              .cancelAtAnyTime(env.produce(at, scenario.between(0, 40), target()));
      case DEAD_LETTER ->
          env.produce(at, scenario.between(0, 25), pick(random, "", "refusing", "missing"));
      case CONSUMER_RETRY ->
          consumer.scheduleFailures(at, 1 + random.nextInt(RetryingConsumer.EXHAUSTING_FAILURES));
      case REPEATED_MESSAGE -> { // A producer's retry keeps the timestamp and the partition.
        Placement first = anywhere(at);
        ids.message(id, first, 6);
        ids.message(id, new Placement(first.partition(), at, 0.5), 6);
      }
      case SPREAD -> writeSpread(at);
      case SERIES -> writeSeries(id, at);
      case APPLICATION_RESTARTS -> writeRestarts(id, at);
      case RESTARTS_WITHOUT_A_START -> writeRestartsWithoutAStart(id, at);
      case CANCEL, REPLACEMENT -> {
        TrackedRecord message = env.produce(at, cancellable, target());
        boolean replaces = kind == RecordKind.REPLACEMENT;
        var due = replaces ? SimEnvironment.instant(later + 7) : message.due;
        var partition = new SourcePartition(SimEnvironment.DELAY_TOPIC, random.nextInt(partitions));
        cancelRequests.put(
            message,
            CancelGenerator.write(env, partition, later, due, new CancelIntent(message, replaces)));
      }
      case CANCEL_BY_ID ->
          cancelRequests.put(
              ids.message(id, anywhere(at), cancellable), ids.cancel(id, anywhere(later)));
      case REPLACEMENT_BY_ID ->
          cancelRequests.put(
              ids.message(id, anywhere(at), cancellable),
              ids.replace(id, anywhere(later), scenario.between(6, 30)));
      case REPEATED_CANCEL_BY_ID -> { // The copy arrives after a newer message, which must survive.
        Placement cancel = anywhere(later);
        cancelRequests.put(ids.message(id, anywhere(at), cancellable), ids.cancel(id, cancel));
        ids.message(id, anywhere(later + 2.5), 20);
        ids.cancel(id, new Placement(cancel.partition(), later, 4));
      }
      case WITHOUT_KEYS -> writeWithoutKeys(id, at, cancellable);
    }
  }

  /** A request can have the earlier timestamp, and only a known log makes lookups find it. */
  private void writeWithoutKeys(String id, double at, double delay) {
    Placement message = anywhere(at);
    Placement request =
        on(
            (message.partition() + 1) % partitions,
            at + scenario.between(isLogReported && partitions > 1 ? -1.9 : 0.01, 1.9));
    cancelRequests.put(
        ids.message(id, message, delay),
        random.nextBoolean() ? ids.cancel(id, request) : ids.replace(id, request, 20));
  }

  /**
   * The records share a partition, so a request follows a message whatever their timestamps are.
   */
  private void writeWithWrongClocks(String id, double at) {
    int partition = random.nextInt(partitions);
    List<TrackedRecord> pending = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      double skew = PRODUCER_SKEWS.get(random.nextInt(PRODUCER_SKEWS.size()));
      var placement = new Placement(partition, at + 0.251 * i + skew, -skew);
      double delay = Math.max(0, -skew) + scenario.between(16, 30);
      if (!settings.has(Feature.ID_INDEX) || random.nextBoolean()) {
        pending.add(skewedIds.message(id, placement, delay));
        continue;
      }
      TrackedRecord request =
          random.nextBoolean()
              ? skewedIds.cancel(id, placement)
              : skewedIds.replace(id, placement, delay);
      pending.forEach(message -> cancelRequests.put(message, request));
      pending.clear();
      pending.add(request);
    }
  }

  private void writeSpread(double at) {
    Duration window = Duration.ofSeconds(30);
    Duration delay = Duration.ofMillis(random.nextInt(10_000));
    String target = target();
    Duration offset =
        Spread.offset(target, RecordCatalog.id(env.ledger().entries().size()), window);
    env.produce(
        new SourcePartition(SimEnvironment.DELAY_TOPIC, random.nextInt(partitions)),
        at,
        SimEnvironment.seconds(delay.plus(offset)),
        target,
        record ->
            List.of(
                Header.of(HeaderNames.TOPIC, target),
                Header.of(HeaderNames.ID, record.id),
                Header.of(
                    HeaderNames.UNTIL, Long.toString(record.created.plus(delay).toEpochMilli())),
                Header.of(HeaderNames.SPREAD, window.toSeconds() + "s")));
  }

  /** Every series has ended before the run does. A first occurrence can be parked. */
  private void writeSeries(String id, double at) {
    String target = random.nextInt(8) == 0 ? "refusing" : target();
    Timetable times =
        Timetable.every(10 + random.nextInt(11), at + scenario.between(-20, 30))
            .spreadOver(random.nextInt(2) * 5)
            .until(SERIES_END);
    env.series().define(id, target, anywhere(at), times);
    for (int i = random.nextInt(3); i > 0; i--) {
      Placement later = anywhere(at + scenario.between(0, 20));
      var _ =
          random.nextInt(3) == 0
              ? env.series().stop(id, target, later)
              : env.series().define(id, target, later, times);
    }
  }

  /**
   * An application sends its definition at every start, while one occurrence is moved and another
   * is retried. Both must arrive once, unless a stop follows. The last starts can be too late for
   * any occurrence.
   */
  private void writeRestarts(String id, double at) {
    var messages = new IdIndexWorkload(env);
    int period = 10 + random.nextInt(11);
    double start = Math.ceil(at) + 2;
    double movedFrom = start + 2 * period;
    Timetable times = Timetable.every(period, start).until(Math.min(movedFrom + 15, SERIES_END));
    SeriesWorkload.Request first = env.series().define(id, "t0", anywhere(at), times);
    boolean stops = random.nextInt(3) == 0;
    for (int restart = 1 + random.nextInt(3); restart > 0; restart--) {
      double restartAt = at + scenario.between(0.1, stops ? 18 : 40);
      for (int instance = 1 + random.nextInt(2); instance > 0; instance--) {
        env.series().define(id, "t0", anywhere(restartAt + scenario.between(0, 0.05)), times);
      }
    }
    Optional<TrackedRecord> stop =
        stops
            ? Optional.of(env.series().stop(id, "t0", anywhere(at + 20)).tracked)
            : Optional.empty();
    Consumer<TrackedRecord> expect =
        message -> stop.ifPresent(request -> cancelRequests.put(message, request));
    double movedTo = Math.floor(at + scenario.between(stops ? 36 : 4, 44)) + 0.5;
    TrackedRecord moved = messages.move(id, anywhere(at + 1), movedFrom, movedTo);

    expect.accept(moved);
    Placement failure = anywhere(at + 7);
    env.at(
        at + 6,
        () -> {
          if (!first.delivered().isEmpty()) {
            // A retry can have been moved from the very time of an occurrence.
            Instant from = SimEnvironment.instant(movedFrom);
            expect.accept(
                period % 2 == 0
                    ? messages.retry(id, failure, "slow", 30)
                    : messages.moveRetry(id, failure, "slow", from, Math.ceil(at) + 37.25));
          }
        });
  }

  /**
   * An application sends an interval without a start, more often than the interval, and skips one
   * occurrence. The series can come from an export, which gives it a start, and its end changes.
   * All records have one key.
   */
  private void writeRestartsWithoutAStart(String id, double at) {
    int period = 10 + random.nextInt(5);
    Placement first = anywhere(Math.ceil(at));
    Timetable times = Timetable.every(period, first.created() + period).until(SERIES_END);
    SeriesWorkload.Request series =
        period % 2 == 0
            ? env.series().defineWithoutStart(id, "t0", first, times)
            : env.series().define(id, "t0", first, times);
    Placement skip = on(first.partition(), first.created() + scenario.between(0.01, 5));
    env.series().tryToCancel(series, skip, first.created() + 4 * period);
    for (double restart = first.created() + 0.01;
        restart < SERIES_END - period - 1; // Later ones do not count as accepted messages.
        restart += scenario.between(0.01, 2 * period)) {
      double end = (int) restart % 2 == 0 ? SERIES_END : Math.ceil(restart) + 2 * period;
      env.series()
          .defineWithoutStart(
              id, "t0", on(first.partition(), restart), times.until(Math.min(end, SERIES_END)));
    }
  }

  private Placement anywhere(double at) {
    return on(random.nextInt(partitions), at);
  }

  private String target() {
    return "t" + random.nextInt(3);
  }

  /** Only a backfill and retries are due after this time. */
  double end() {
    return end;
  }

  List<LaggingTeam> teams() {
    return teams;
  }

  BulkLoads bulk() {
    return bulk;
  }

  /** The records of producers with wrong clocks, in the order of writing. */
  List<IdIndexWorkload.IdRecord> skewedIdRecords() {
    return skewedIds.records();
  }

  /** The messages that are cancelled or replaced 15 s or more ahead, each with its request. */
  Map<TrackedRecord, TrackedRecord> cancelRequests() {
    return cancelRequests;
  }

  /** The records outside the bulk loads that share ids. */
  List<IdIndexWorkload.IdRecord> idRecords() {
    return ids.records();
  }

  RetryingConsumer consumer() {
    return consumer;
  }
}
