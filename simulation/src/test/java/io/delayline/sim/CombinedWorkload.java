package io.delayline.sim;

import static io.delayline.sim.IdIndexWorkload.Placement.on;

import io.delayline.intake.SourcePartition;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.Spread;
import io.delayline.sim.CombinedRun.Feature;
import io.delayline.sim.IdIndexWorkload.Placement;
import io.delayline.sim.SeriesWorkload.Timetable;
import io.delayline.sim.SimLedger.TrackedRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Draws steady traffic of many kinds and up to two bulk loads. All times are in seconds. */
final class CombinedWorkload {
  private enum RecordKind {
    HELD(null),
    QUEUED(null),
    PARKED(null),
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
    REPEATED_CANCEL_BY_ID(Feature.ID_INDEX);

    private final @Nullable Feature needs;

    RecordKind(@Nullable Feature needs) {
      this.needs = needs;
    }
  }

  private enum BulkKind {
    /** Due in one to seven days, with ids. */
    BACKFILL,
    /** Due in the same second. */
    BURST,
    REPLACEMENTS_BY_ID,
    CANCELS_BY_ID
  }

  /** The policy with which a consumer retries an occurrence. */
  static final String SLOW_RETRY = "30s";

  private static final double TRAFFIC_START = 4;
  private static final double TRAFFIC_END = 40;
  private static final double DAY = 86_400;

  private final Scenario scenario;
  private final SimEnvironment env;
  private final Random random;
  private final int partitions;
  private final IdIndexWorkload ids;
  private final IdIndexWorkload bulkIds;
  private final RetryingConsumer consumer;
  private final double bulkStart;
  private final List<String> bulkLoads = new ArrayList<>();
  private final List<Long> burstSeconds = new ArrayList<>();
  private final Set<TrackedRecord> bulk = new HashSet<>();
  private final Set<TrackedRecord> moves = new HashSet<>();
  private final Map<TrackedRecord, TrackedRecord> cancelRequests = new LinkedHashMap<>();
  private double seriesEnd = 85;

  CombinedWorkload(Scenario scenario, Set<Feature> features, Random random) {
    this.scenario = scenario;
    this.env = scenario.env();
    this.random = random;
    this.partitions = env.topics().partitions().size();
    this.ids = new IdIndexWorkload(env);
    this.bulkIds = new IdIndexWorkload(env);
    this.consumer = new RetryingConsumer(env);
    this.bulkStart = scenario.between(8, 20);
    env.targetTopics().create("refusing", 1);
    env.targetFaults().add(0, 1e6, "refusing", TargetFaultSchedule.TargetFault.PERMANENT, 1);
    List<RecordKind> kinds =
        Arrays.stream(RecordKind.values())
            .filter(kind -> kind.needs == null || features.contains(kind.needs))
            .filter(kind -> kind == RecordKind.QUEUED || random.nextInt(4) > 0)
            .toList();
    for (double at = TRAFFIC_START; at < TRAFFIC_END; at += scenario.between(0, 0.15)) {
      write(kinds.get(random.nextInt(kinds.size())), at);
    }
  }

  void writeBulkLoads(Set<Feature> features, boolean largeBurst) {
    int bulkKinds = features.contains(Feature.ID_INDEX) ? BulkKind.values().length : 2;
    if (largeBurst) {
      writeBulk(BulkKind.BURST, 8_000, "large-");
      return;
    }
    for (int i = (random.nextInt(8) + 5) / 6; i > 0; i--) {
      BulkKind kind = BulkKind.values()[random.nextInt(bulkKinds)];
      int records =
          kind == BulkKind.BURST ? random.nextInt(1_500, 3_000) : random.nextInt(4_000, 9_000);
      writeBulk(kind, records, "bulk" + i + "-");
    }
  }

  /** Adds series that outlast a long hang, and sparse traffic during and after it. */
  void writeAroundHang(double hangEnd, boolean withSeries) {
    seriesEnd = hangEnd + 150;
    for (int i = 0; withSeries && i < 9; i++) {
      Timetable times = Timetable.every(random.nextInt(10, 70), scenario.between(5, 40));
      env.series()
          .define("lasting" + i, "t" + i % 3, anywhere(TRAFFIC_START), times.until(seriesEnd));
    }
    for (double at = TRAFFIC_END; at < seriesEnd - 45; at += scenario.between(0, 10)) {
      env.produce(at, scenario.between(0, 45), target());
    }
  }

  /** Adds requests that arrive together and early enough to share a pack. */
  void writeCancelGroups(boolean byId) {
    for (double at = TRAFFIC_START + 2; at < TRAFFIC_END; at += scenario.between(0.5, 3)) {
      cancelRequests.putAll(
          CancelGenerator.writeGroup(env, random, at, () -> scenario.between(21, 45)));
      Placement request = anywhere(at);
      for (int i = 0; byId && i < 6; i++) {
        String id = "id" + env.ledger().entries().size();
        cancelRequests.put(
            ids.message(id, anywhere(at - 2), scenario.between(25, 45)),
            i % 3 == 0 ? ids.replace(id, request, 10) : ids.cancel(id, request));
      }
    }
  }

  private void write(RecordKind kind, double at) {
    String id = "id" + env.ledger().entries().size();
    double later = at + scenario.between(0.01, 2);
    double cancellable = later - at + scenario.between(15, 30);
    switch (kind) {
      case HELD -> env.produce(at, scenario.between(0, 2), target());
      case QUEUED -> env.produce(at, scenario.between(2, 18), target());
      case PARKED -> env.produce(at, scenario.between(23, 45), target());
      case DEAD_LETTER ->
          env.produce(at, scenario.between(0, 25), random.nextBoolean() ? "" : "refusing");
      case CONSUMER_RETRY -> consumer.scheduleFailures(at, 1 + random.nextInt(2));
      case REPEATED_MESSAGE -> { // A producer's retry keeps the timestamp and the partition.
        Placement first = anywhere(at);
        ids.message(id, first, 6);
        ids.message(id, new Placement(first.partition(), at, 0.5), 6);
      }
      case SPREAD -> writeSpread(at);
      case SERIES -> writeSeries(id, at);
      case APPLICATION_RESTARTS -> writeRestarts(id, at);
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
        ids.message(id, anywhere(later + 0.5), 20);
        ids.cancel(id, new Placement(cancel.partition(), later, 2));
      }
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
        InvariantChecker.seconds(delay.plus(offset)),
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
            .until(85);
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
    Timetable times = Timetable.every(period, start).until(Math.min(movedFrom + 15, 85));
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
    moves.add(moved);
    expect.accept(moved);
    Placement failure = anywhere(at + 7);
    env.at(
        at + 6,
        () -> {
          if (!first.delivered().isEmpty()) {
            expect.accept(messages.retry(id, failure, "slow", 30));
          }
        });
  }

  /** Most loads go to one partition, so that one replica gets all of the work. */
  private void writeBulk(BulkKind kind, int records, String idPrefix) {
    int spread = random.nextInt(3) > 0 ? 1 : partitions;
    int first = random.nextInt(partitions);
    double due = Math.floor(bulkStart + scenario.between(8, 40));
    for (int i = 0; i < records; i++) {
      Placement at = on((first + i % spread) % partitions, bulkStart + 0.5 * i / records);
      double days = scenario.between(DAY, 7 * DAY);
      bulk.add(
          switch (kind) {
            case BACKFILL -> bulkIds.message(idPrefix + i, at, days);
            case BURST -> bulkIds.messageWithoutId(at, due + 0.5 - at.created());
            case REPLACEMENTS_BY_ID -> bulkIds.replace(idPrefix + i, at, days);
            case CANCELS_BY_ID -> bulkIds.cancel(idPrefix + i, at);
          });
    }
    if (kind == BulkKind.BURST) {
      burstSeconds.add(SimEnvironment.instant(due).getEpochSecond());
    }
    bulkLoads.add("%d %s on %d partitions".formatted(records, kind, spread));
  }

  private Placement anywhere(double at) {
    return on(random.nextInt(partitions), at);
  }

  private String target() {
    return "t" + random.nextInt(3);
  }

  /** No occurrence is due at or after this time. */
  double seriesEnd() {
    return seriesEnd;
  }

  double bulkStart() {
    return bulkStart;
  }

  /** A replica cannot tell a burst from other records with its target and due second. */
  boolean isBulk(TrackedRecord record) {
    return bulk.contains(record)
        || (record.target.equals("t0") && burstSeconds.contains(record.due.getEpochSecond()));
  }

  /** A moved occurrence writes a cancel marker, however short its delay is. */
  boolean isMove(TrackedRecord record) {
    return moves.contains(record);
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

  @Override
  public String toString() {
    return "%s at %.1f".formatted(bulkLoads, bulkStart);
  }
}
