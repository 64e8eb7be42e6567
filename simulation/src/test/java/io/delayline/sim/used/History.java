package io.delayline.sim.used;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.RejectReason;
import io.delayline.model.SourcePartition;
import io.delayline.relay.park.ParkedStore.StoredRow;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.SimTimeScale;
import io.delayline.sim.harness.fault.TargetFaultSchedule.TargetFault;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.SeriesWorkload;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import io.delayline.sim.used.PlannedMessage.Fate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Plans nearly three hours of an installation on the default settings. Times are in minutes.
 *
 * <p>Every question must have one right answer. So records are written and due only in the middle
 * half of a minute, an inspection begins a minute, and nothing is written in the two minutes before
 * it. {@code CombinedSimulationTest} asks about messages that are on their way.
 */
final class History {
  static final List<Integer> INSPECTIONS = List.of(70, 135);
  static final int END = 165;

  static final String ORDERS = "orders";

  /** Keeps its records for two hours, which is what a listing needs, and has a size limit. */
  static final String AUDIT = "audit";

  static final Duration AUDIT_RETENTION = Duration.ofMinutes(121);
  static final String IMPORTS = "imports";
  static final String REPORTS = "reports";

  /** Refuses every record. */
  static final String CLOSED = "closed";

  private static final int POLICY_CHANGE = 50;
  private static final int STEP_BEFORE = 40;
  private static final int STEP_AFTER = 25;
  private static final int RANDOM_STORIES = 50;

  /** Only the other team writes to the last partition. */
  private static final int OWN_PARTITIONS = 3;

  /** What an application does with one id. */
  private enum Story {
    PLAIN,
    WITHOUT_ID,
    CANCEL,
    CANCEL_BY_DUE_TIME,
    CANCEL_AND_SEND_AGAIN,
    MOVE,
    REPLACE,
    RETRY,
    CANCELLED_RETRY,
    INVALID
  }

  private final Scenario scenario;
  private final SimEnvironment env;
  private final Random random;
  private final List<PlannedMessage> messages = new ArrayList<>();
  private final Map<Instant, Set<String>> parked = new HashMap<>();
  private int ids;

  History(ScenarioRun run) {
    // An idle replica takes most of the time of a run.
    this.scenario = run.scenario(settings(STEP_BEFORE).replicas(run.seed() % 4 == 3 ? 2 : 1));
    this.env = scenario.env();
    this.random = scenario.random();
    List.of(ORDERS, AUDIT, IMPORTS, REPORTS, CLOSED)
        .forEach(each -> env.targetTopics().create(each, 2));
    env.cluster().kafka().configure(AUDIT, "retention.bytes", "268435456000");
    env.targetFaults().add(0, 60 * END, CLOSED, TargetFault.PERMANENT, 1);
    env.catalog().useLargeRecords(9, env.table());
    planStories();
    planSeries();
    planPurges();
    planPolicyChange();
    planTransaction(INSPECTIONS.get(random.nextInt(INSPECTIONS.size())));
  }

  private static ScenarioConfig settings(int step) {
    return new ScenarioConfig(
        SimTimeScale.DEFAULT,
        List.of(0.0),
        OWN_PARTITIONS + 1,
        4,
        1000,
        Map.of(
            "CANCEL",
            SimTimeScale.UNSET,
            "ID_INDEX",
            SimTimeScale.UNSET,
            "RETRY_ORDERS",
            step + "m; jitter=0%"));
  }

  static Instant minute(int minute) {
    return SimEnvironment.instant(60 * minute);
  }

  SimEnvironment env() {
    return env;
  }

  /** Runs the replicas up to a minute, and lets retention do its work. */
  void runUntil(int minute) {
    scenario.run(60 * minute);
    Instant oldest = minute(minute).minus(AUDIT_RETENTION);
    env.cluster().retainFrom(AUDIT, oldest);
    parked.put(
        minute(minute),
        env.table().unpromoted().stream()
            .flatMap(row -> env.catalog().messages(((StoredRow) row).bundle()).stream())
            .map(message -> message.id().toString())
            .collect(Collectors.toSet()));
  }

  /** Whether a row that was not yet promoted had the message at an inspection. */
  boolean wasParked(PlannedMessage message, Instant at) {
    return parked
        .getOrDefault(at, Set.of())
        .contains(new MessageId(message.id(), message.due).toString());
  }

  /** Whether it is the one occurrence that its series had stored at that time, skipped or not. */
  boolean isNextOccurrence(PlannedMessage occurrence, Instant at) {
    return messages.stream()
        .filter(each ->
            each.isOccurrence() && each.record.equals(occurrence.record) && each.due.isAfter(at))
        .limit(1)
        .anyMatch(occurrence::equals);
  }

  List<PlannedMessage> messages() {
    return messages;
  }

  /** The messages and occurrences whose records had been written by then, oldest first. */
  List<PlannedMessage> writtenBefore(Instant time) {
    return messages.stream().filter(each -> each.record.created.isBefore(time)).toList();
  }

  /** Whether retention had deleted the message's delivery by then. Call it after the run. */
  static boolean hasAgedOut(PlannedMessage message, Instant time) {
    return message.target().equals(AUDIT)
        && message.fateAt(time.minus(AUDIT_RETENTION)) == Fate.DELIVERED;
  }

  private void planStories() {
    tell(Story.PLAIN, AUDIT, 1, 10); // ages out
    tell(Story.PLAIN, AUDIT, 100, 120);
    tell(Story.MOVE, CLOSED, 2, 12);
    for (int inspection : INSPECTIONS) {
      tell(Story.CANCEL, ORDERS, inspection - 60, inspection - 40);
      tell(Story.WITHOUT_ID, ORDERS, inspection - 10, inspection + 20);
    }
    tell(Story.CANCEL, AUDIT, INSPECTIONS.getLast() - 30, INSPECTIONS.getLast() - 10);
    tell(Story.RETRY, ORDERS, POLICY_CHANGE - 3, 0); // is parked under the other policy
    for (int i = 0; i < RANDOM_STORIES; i++) {
      int written = writableMinute(1, INSPECTIONS.getLast() - 10);
      int longest = random.nextBoolean() ? 14 : 80;
      tell(
          Story.values()[i % Story.values().length],
          List.of(ORDERS, ORDERS, ORDERS, REPORTS, CLOSED).get(random.nextInt(5)),
          written,
          dueMinute(written, longest));
    }
  }

  private int dueMinute(int written, int longestDelay) {
    return random.nextInt(written + 8, Math.min(END - 1, written + longestDelay));
  }

  /** A retry ignores {@code dueMinute}, because its policy decides. */
  private void tell(Story story, String target, int minute, int dueMinute) {
    var app = new IdIndexWorkload(env, SimEnvironment.DELAY_TOPIC, target);
    String id = "id-" + ids++;
    Placement first = placementIn(minute);
    double due = secondIn(dueMinute);
    switch (story) {
      case PLAIN -> add(id, app.messageUntil(id, first, due));
      case WITHOUT_ID ->
          messages.add(
              new PlannedMessage(
                  Optional.empty(), app.messageWithoutId(first, due - first.created())));
      case INVALID -> add(id, invalid(id, target, first));
      case RETRY -> retry(app, id, first);
      case CANCELLED_RETRY -> change(story, app, retry(app, id, first));
      case CANCEL, CANCEL_BY_DUE_TIME, CANCEL_AND_SEND_AGAIN, MOVE, REPLACE ->
          change(story, app, add(id, app.messageUntil(id, first, due)));
    }
  }

  /** Sends a request in time. It may follow an inspection, and so tests the dry run of a cancel. */
  private void change(Story story, IdIndexWorkload app, PlannedMessage message) {
    String id = message.ownId.orElseThrow();
    double due = SimEnvironment.seconds(message.due);
    int minute =
        writableMinute(
            minuteOf(message.record.created) + 1, Math.min(minuteOf(message.due) - 1, END - 15));
    Placement at = placementIn(minute);
    double drawn = secondIn(dueMinute(minute, 60));
    double newDue = drawn == due ? drawn + 1 : drawn;
    switch (story) {
      case CANCEL_BY_DUE_TIME -> app.cancelByDueTime(id, at, due);
      case MOVE -> add(id, app.move(id, at, due, newDue));
      case REPLACE -> add(id, app.replaceUntil(id, at, newDue));
      default -> app.cancel(id, at);
    }
    if (story == Story.CANCEL_AND_SEND_AGAIN) {
      add(id, app.messageUntil(id, placementIn(writableMinute(minute + 1, minute + 6)), newDue));
    }
    boolean isMove = story == Story.MOVE || story == Story.REPLACE;
    message.withdraw(isMove ? Fate.MOVED : Fate.CANCELLED, SimEnvironment.instant(at.created()));
  }

  private PlannedMessage retry(IdIndexWorkload app, String id, Placement at) {
    int step = at.created() < 60 * POLICY_CHANGE ? STEP_BEFORE : STEP_AFTER;
    return add(id, app.retry(id, at, "orders", 60 * step));
  }

  private TrackedRecord invalid(String id, String target, Placement at) {
    env.deadLetters().expect(RejectReason.BAD_TIME);
    Instant created = SimEnvironment.instant(at.created());
    var partition = new SourcePartition(SimEnvironment.DELAY_TOPIC, at.partition());
    TrackedRecord record = env.ledger().register(partition, created, created, target);
    record.id = id;
    List<Header> headers =
        List.of(
            Header.of(HeaderNames.TOPIC, target),
            Header.of(HeaderNames.ID, id),
            Header.of(HeaderNames.FOR, "soon"));
    env.at(
        at.created(),
        () -> env.catalog().registerOrigin(env.write(record, headers).origin(), record.number));
    return record;
  }

  private PlannedMessage add(String id, TrackedRecord record) {
    var message = new PlannedMessage(Optional.of(id), record);
    messages.add(message);
    return message;
  }

  /** One series has its next occurrence skipped at each inspection. One is stopped. */
  private void planSeries() {
    for (int inspection : INSPECTIONS) {
      SeriesWorkload.Request skipping = series(inspection + 5, 12, END);
      skip(skipping, inspection - 4);
      skip(skipping, writableMinute(25, 45));
    }
    series(30, random.nextInt(4, 25), END);
    int stop = writableMinute(40, 130);
    SeriesWorkload.Request stopped = series(stop + 3, random.nextInt(5, 25), stop + 4);
    Placement at = placementIn(stop);
    env.series().stop(stopped.id, REPORTS, at);
    messages.getLast().withdraw(Fate.CANCELLED, SimEnvironment.instant(at.created()));
  }

  /** Defines a series that is due in a given minute, and plans its occurrences before an end. */
  private SeriesWorkload.Request series(int dueMinute, int period, int end) {
    int written = writableMinute(1, 10);
    int start = written + 2 + Math.floorMod(dueMinute - written - 2, period);
    SeriesWorkload.Request series =
        env.series()
            .define(
                "series-" + ids++,
                REPORTS,
                placementIn(written),
                Timetable.every(60 * period, secondIn(start)));
    series.dueBefore(minute(end)).forEach(due -> messages.add(new PlannedMessage(series, due)));
    return series;
  }

  /** Skips the next occurrence, unless it is too close. */
  private void skip(SeriesWorkload.Request series, int minute) {
    Placement at = placementIn(minute);
    messages.stream()
        .filter(each -> each.record.equals(series.tracked) && minuteOf(each.due) >= minute)
        .findFirst()
        .filter(next -> minuteOf(next.due) > minute + 1)
        .ifPresent(next -> {
          env.series().cancel(series, at, SimEnvironment.seconds(next.due));
          next.withdraw(Fate.CANCELLED, SimEnvironment.instant(at.created()));
        });
  }

  /** Purges a wrong import, and whatever was written for the orders in a quarter of an hour. */
  private void planPurges() {
    for (int i = 0; i < 4; i++) {
      tell(Story.PLAIN, IMPORTS, 20, 35 + 40 * i);
    }
    purge(IMPORTS, 20, 21, 25);
    int from = random.nextInt(1, 110);
    purge(ORDERS, from, from + 15, writableMinute(from + 16, from + 30));
  }

  private void purge(String target, int from, int to, int minute) {
    double at = 60 * minute + 50;
    env.purges().add(at, target, 60 * from, 60 * to);
    messages.stream()
        .filter(each -> each.target().equals(target))
        .filter(each -> minuteOf(each.record.created) >= from && minuteOf(each.record.created) < to)
        .forEach(each -> each.purge(SimEnvironment.instant(at)));
  }

  private void planPolicyChange() {
    ScenarioConfig changed = settings(STEP_AFTER);
    double at = 60 * POLICY_CHANGE;
    for (String replica : env.fleet().names()) {
      env.at(
          at,
          () -> {
            env.fleet().configure(replica, changed.scale().config(changed.variables()));
            env.fleet().stop(replica, 1);
          });
      at += 50;
    }
  }

  /** A healthy job of another team always has a transaction open that is a few seconds old. */
  private void planTransaction(int inspection) {
    var partition = new SourcePartition(SimEnvironment.DELAY_TOPIC, OWN_PARTITIONS);
    env.stalls().transaction(List.of(partition), 60 * inspection - 5, 60 * inspection + 3);
  }

  /** Draws from a range of at least four minutes, whose end is exclusive. */
  private int writableMinute(int from, int to) {
    int[] allowed =
        IntStream.range(from, to)
            .filter(minute -> minute < POLICY_CHANGE || minute > POLICY_CHANGE + 1)
            .filter(minute -> INSPECTIONS.stream().noneMatch(it -> it - 2 <= minute && minute < it))
            .toArray();
    return allowed[random.nextInt(allowed.length)];
  }

  private Placement placementIn(int minute) {
    return Placement.on(random.nextInt(OWN_PARTITIONS), secondIn(minute));
  }

  private double secondIn(int minute) {
    return 60 * minute + random.nextInt(15, 45);
  }

  private static int minuteOf(Instant time) {
    return (int) (SimEnvironment.seconds(time) / 60);
  }
}
