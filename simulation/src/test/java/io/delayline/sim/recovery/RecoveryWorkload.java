package io.delayline.sim.recovery;

import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.model.ApplicationId;
import io.delayline.model.Header;
import io.delayline.model.MessageId;
import io.delayline.model.PrintableText;
import io.delayline.model.SourcePartition;
import io.delayline.ops.recovery.plan.RecoveryPlan;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.oracle.DeliveryDeadlines;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.InvariantChecker;
import io.delayline.sim.harness.oracle.SimLedger;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.CancelGenerator;
import io.delayline.sim.harness.workload.CancelIntent;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.SeriesWorkload;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Plans messages, requests and series around an {@link Incident}, and checks the promises of a
 * recovery. All times are in seconds.
 */
final class RecoveryWorkload {

  /** A part of the gap for the last occurrences that only a full comparison restores. */
  static final String ENDED_SERIES = "stopped or replaced series";

  private static final int PARTITIONS = 4;
  static final double MARGIN = 300;

  /** The time for restarted replicas to promote what the recovery has stored. */
  private static final double CATCH_UP = 120;

  private final Scenario scenario;
  private final SimEnvironment env;
  private final Incident incident;
  private final IdIndexWorkload ids;

  /** Each message has at most one request. */
  private final Map<TrackedRecord, TrackedRecord> requests = new HashMap<>();

  private final Set<TrackedRecord> forbidden = new HashSet<>();
  private final Set<TrackedRecord> cancelledBeforeRecovery = new HashSet<>();
  private final Set<MessageId> refusedBeforeRecovery = new HashSet<>();
  private boolean hasWrongClocks;

  RecoveryWorkload(Scenario scenario, Incident incident) {
    this.scenario = scenario;
    this.env = scenario.env();
    this.incident = incident;
    this.ids = new IdIndexWorkload(env);
    incident.onFinalTable = this::noteMarkers;
  }

  private void noteMarkers() {
    env.table().contents().markers().entrySet().stream()
        .filter(each -> each.getValue() == MarkerState.TOO_LATE)
        .forEach(each -> refusedBeforeRecovery.add(each.getKey().subject().id()));
    requests.entrySet().stream()
        .filter(each -> seconds(each.getValue().created) < env.now())
        .map(Map.Entry::getKey)
        .filter(env.cancelResults()::isCancelled)
        .forEach(cancelledBeforeRecovery::add);
  }

  Placement anywhere(double created) {
    return Placement.on(scenario.random().nextInt(PARTITIONS), created);
  }

  TrackedRecord messageWithoutId(double created, double delay) {
    return ids.messageWithoutId(anywhere(created), delay);
  }

  TrackedRecord message(double created, double delay) {
    return env.produce(created, delay, "t0");
  }

  /** The replicas must reject the message, because its target t1 is not allowed at that time. */
  TrackedRecord forbiddenMessage(double created, double delay) {
    TrackedRecord message = write(created, delay, "t1", "delay-for", Math.round(delay) + "s");
    forbidden.add(message);
    return message;
  }

  /**
   * @param delay what the replicas' first level is at that time
   */
  TrackedRecord messageWithLevel(double created, double delay) {
    return write(created, delay, "t0", "delay-level", "1");
  }

  /** Avoids the partition 0, whose lag could make other settings apply. */
  TrackedRecord write(double created, double delay, String target, String header, String value) {
    return env.produce(
        new SourcePartition(SimEnvironment.DELAY_TOPIC, 1),
        created,
        delay,
        target,
        record ->
            List.of(
                Header.of("delay-topic", target),
                Header.of("delay-id", record.id),
                Header.of(header, value)));
  }

  void cancelByDue(TrackedRecord message, double at) {
    request(message, byDue(at, message.due, new CancelIntent(message, false)));
  }

  TrackedRecord replaceByDue(TrackedRecord message, double at, double delay) {
    return request(
        message, byDue(at, SimEnvironment.instant(at + delay), new CancelIntent(message, true)));
  }

  private TrackedRecord byDue(double at, Instant due, CancelIntent intent) {
    var partition = new SourcePartition(SimEnvironment.DELAY_TOPIC, anywhere(at).partition());
    return CancelGenerator.write(env, partition, at, due, intent);
  }

  void cancelById(TrackedRecord message, double at) {
    request(message, ids.cancel(message.id, anywhere(at)));
  }

  TrackedRecord replaceById(TrackedRecord message, double at, double delay) {
    TrackedRecord replacement = ids.replace(message.id, anywhere(at), delay);
    env.catalog().registerReplacement(message.id, replacement.due, replacement.number);
    return request(message, replacement);
  }

  private TrackedRecord request(TrackedRecord message, TrackedRecord request) {
    requests.put(message, request);
    return request;
  }

  /** Draws short and long delays that are written and due before {@code end}. */
  void drawMessages(int count, double end, boolean cancels, boolean index) {
    Random random = scenario.random();
    for (int i = 0; i < count; i++) {
      double created = scenario.between(1, end - (random.nextBoolean() ? 300 : 950));
      double delay =
          scenario.between(end - created > 900 && random.nextBoolean() ? 900 : 1, end - created);
      if (random.nextInt(4) == 0) {
        messageWithoutId(created, delay);
      } else {
        TrackedRecord message = message(created, delay);
        if (cancels && random.nextInt(3) == 0) {
          drawRequest(message, end, index);
        }
      }
    }
  }

  /** Draws messages whose timestamps are up to ten minutes off. */
  void drawWrongClocks(int count, double end) {
    hasWrongClocks = count > 0;
    for (int i = 0; i < count; i++) {
      double written = scenario.between(1, end - 700);
      double timestamp = scenario.between(Math.max(1, written - 600), written + 600);
      double due = scenario.between(Math.max(written, timestamp) + 5, end);
      ids.messageWithoutId(
          new Placement(anywhere(0).partition(), timestamp, written - timestamp), due - timestamp);
    }
  }

  /** Draws cancels that share a pack. Their markers are in every place at the time of a copy. */
  void drawCancelGroups(int count, double end) {
    for (int i = 0; i < count; i++) {
      double at = i == 0 ? Math.max(2, incident.copiedAt - 1) : scenario.between(2, end - 1000);
      var partition = new SourcePartition(SimEnvironment.DELAY_TOPIC, anywhere(at).partition());
      double due = scenario.between(at + 150, end - 20);
      for (int j = 0; j < 6; j++) {
        double created = scenario.between(1, at - 0.5);
        TrackedRecord message = message(created, due + scenario.between(0, 20) - created);
        var intent = new CancelIntent(message, false);
        request(message, CancelGenerator.write(env, partition, at, message.due, intent));
      }
    }
  }

  /** A request by id would also cancel a message that its predecessor was too late for. */
  private void drawRequest(TrackedRecord message, double end, boolean index) {
    Random random = scenario.random();
    double created = seconds(message.created);
    double due = seconds(message.due);
    double at =
        Math.max(
            created + 0.01,
            random.nextInt(5) == 0
                ? due - scenario.between(2, 14)
                : scenario.between(created, due));
    double delay = scenario.between(30, Math.max(31, end - at));
    delay += Math.abs(at + delay - due) < 0.01 ? 1 : 0; // A replacement needs its own delayed-id.
    boolean byId = index && random.nextBoolean();
    if (random.nextBoolean() || message.cancelIntent != null) {
      if (byId) {
        cancelById(message, at);
      } else {
        cancelByDue(message, at);
      }
    } else if (byId) {
      replaceById(message, at, delay);
    } else {
      TrackedRecord replacement = replaceByDue(message, at, delay);
      if (due - at > 60 && random.nextBoolean()) {
        drawRequest(replacement, end, index);
      }
    }
  }

  /** Draws series that go on, are defined again as at an application's start, or are stopped. */
  void drawSeries(int count, double end) {
    Random random = scenario.random();
    for (int i = 0; i < count; i++) {
      double defined = scenario.between(1, incident.stoppedAt);
      var times =
          Timetable.every(
              List.of(60, 400, 1_100, 2_500).get(random.nextInt(4)),
              defined + scenario.between(20, 1_200));
      Placement first = anywhere(defined);
      env.series().define("s" + i, "t0", first, times);
      var later =
          Placement.on(
              first.partition(),
              scenario.between(defined + 1, Math.min(end, incident.restartedAt)));
      switch (random.nextInt(3)) {
        case 0 -> env.series().stop("s" + i, "t0", later);
        case 1 -> {
          // An unchanged definition leaves the other messages of its id alone.
          var between = Placement.on(first.partition(), (defined + later.created()) / 2);
          ids.message("s" + i, between, scenario.between(1, end - between.created()));
          env.series().define("s" + i, "t0", later, times);
        }
        default -> addIntervalWithoutStart("i" + i, first, times.period(), end);
      }
    }
  }

  /** It is sent again while the replicas are stopped, as they cannot use a damaged table. */
  private void addIntervalWithoutStart(String id, Placement drawn, int period, double end) {
    var first = Placement.on(drawn.partition(), Math.floor(drawn.created()));
    var times = Timetable.every(period, first.created() + period);
    double again = Math.floor(incident.stoppedAt + incident.restartedAt) / 2;
    env.series().defineWithoutStart(id, "t0", first, times);
    if (again > first.created() && again < end) {
      env.series().defineWithoutStart(id, "t0", Placement.on(first.partition(), again), times);
    }
  }

  /**
   * @param knowsResults whether the recovery could read the events topic
   */
  List<String> violations(RecoveryPlan plan, boolean knowsResults) {
    Map<String, Boolean> reportedInTime = new HashMap<>();
    for (LifecycleEvent result : env.cancelResults().allResults()) {
      // A request by due time takes effect even if a damaged index lacks its message.
      if (result.kind() != LifecycleEvent.EventType.NOT_FOUND
          || result.time(LifecycleEvent.CREATED_UP_TO).isPresent()) {
        reportedInTime.merge(
            String.valueOf(result.properties().get("id")),
            result.kind() != LifecycleEvent.EventType.TOO_LATE,
            Boolean::logicalOr);
      }
    }
    List<String> violations =
        new ArrayList<>(new InvariantChecker(env).early(env.fleet().fastestClock()));
    violations.addAll(new InvariantChecker(env).altered());

    for (TrackedRecord record : env.ledger().entries()) {
      if (!CancelIntent.cancels(record)) {
        Optional<Boolean> reported =
            Optional.ofNullable(reportedInTime.get(new MessageId(record.id, record.due).toString()))
                .map(inTime -> inTime && !isExcludedByResults(record));
        violation(record, reported, knowsResults)
            .ifPresent(text ->
                violations.add(
                    text
                        + ": "
                        + record
                        + ", request "
                        + requests.get(record)
                        + ", "
                        + record.appends
                        + ", "
                        + resultsOf(record)));
      }
    }
    violations.addAll(duplicates(plan));
    env.series().requests().stream()
        .collect(Collectors.groupingBy(request -> request.id, TreeMap::new, Collectors.toList()))
        .values()
        .forEach(history ->
            seriesViolation(history).ifPresent(text -> violations.add(text + ": " + history)));
    return violations;
  }

  /**
   * The plan bounds the duplicates. Beside running replicas, each run of the command repeats a
   * message at most once. A full comparison does so only once, however often it is interrupted.
   */
  private List<String> duplicates(RecoveryPlan plan) {
    List<RecoveryPlan> runs = plan.queueOnly() ? incident.plans : List.of(plan);
    long bound = runs.stream().mapToLong(RecoveryPlan::possibleDuplicates).sum();
    // A new checkpoint promotes the kept rows again, of which a regrouped message has two.
    int perMessage =
        runs.size()
            + (plan.possibleDuplicates() > plan.messages() ? (env.bucket().puts() > 0 ? 2 : 1) : 0);
    // Expired offsets add their copy to that of a promotion that the damage has repeated.
    boolean hasBothCauses =
        incident.damagesTable() && incident.damages.contains(Incident.Damage.OFFSETS_EXPIRED);
    List<String> violations = new ArrayList<>();
    long total = 0;
    for (TrackedRecord record : env.ledger().entries()) {
      int duplicates = record.appends.size() - 1 - record.allowedDuplicates;
      int byExpiry = hasBothCauses && !record.promotedAgainAt.isEmpty() ? 1 : 0;
      if (duplicates > perMessage + byExpiry + (wasPromotedAgainFromBothRows(record) ? 1 : 0)) {
        violations.add("repeated too often: " + record + ", " + record.appends);
      }
      total += Math.max(0, duplicates);
    }
    if (total > bound) {
      violations.add("%d duplicates, but the plan allowed %d".formatted(total, bound));
    }
    return violations;
  }

  /** Replicas that run on after the loss of the checkpoint repeat a regrouped message twice. */
  private boolean wasPromotedAgainFromBothRows(TrackedRecord record) {
    return incident.damagesTable()
        && record.wasInTheBucket
        && record.promotedAgainAt.stream()
                .map(SimEnvironment::seconds)
                .filter(at -> incident.damagedAt <= at && at < incident.recoveredAt)
                .count()
            > 1;
  }

  private Optional<String> violation(
      TrackedRecord record, Optional<Boolean> reportedInTime, boolean knowsResults) {

    if (forbidden.contains(record)) {
      return Optional.of("delivered although rejected").filter(_ -> record.delivered());
    }
    TrackedRecord request = requests.get(record);
    if (request == null && reportedInTime.isPresent() && incident.damagesTable()) {
      return Optional.empty(); // A replica took an unchanged definition for a new one.
    }
    boolean writtenInTime =
        request != null && seconds(record.due) - seconds(request.created) > CancelGenerator.WINDOW;
    boolean cancelled = reportedInTime.orElse(writtenInTime && wasRequestedBeforeRecovery(record));
    boolean mayBeCancelled =
        cancelled || (writtenInTime && (reportedInTime.isEmpty() || !knowsResults));

    if (!record.delivered()) {
      return mayBeCancelled || mayBeMissing(record) ? Optional.empty() : Optional.of("lost");
    }

    return record.appends.stream()
        .map(SimLedger.TargetAppend::at)
        .filter(at -> !isTableDamagedAt(seconds(at)))
        // Until the recovery, a later cancel takes effect only if a replica has read it in time.
        .flatMap(at ->
            deliveryViolation(
                record,
                at,
                seconds(at) > incident.recoveredAt
                    ? staysCancelled(record, cancelled, writtenInTime, knowsResults)
                    : reportedInTime.orElse(false) && isResultReliable(record))
                .stream())
        .findFirst();
  }

  /**
   * A replica can apply a late request during a wait, and die before it has published the result.
   * After expired offsets, no replica reads that request again.
   */
  private boolean mayHaveLostItsResult(TrackedRecord record) {
    return incident.damages.contains(Incident.Damage.OFFSETS_EXPIRED)
        && cancelledBeforeRecovery.contains(record)
        && resultsOf(record).isEmpty();
  }

  /**
   * Without the events, such a delivery looks like that of a message whose cancel has failed. The
   * recovery then restores no marker, so a duplicate can follow.
   */
  private boolean wasDeliveredOnDamagedTable(TrackedRecord record) {
    return isTableDamagedAt(seconds(record.firstDeliveredAt()));
  }

  /**
   * On a damaged table, a replica can refuse a timely cancel whose write was never confirmed. That
   * decision is final, and the events have no success that a recovery could restore instead.
   */
  private boolean wasRefusedWithoutAResult(TrackedRecord record) {
    return refusedBeforeRecovery.contains(new MessageId(record.id, record.due))
        && resultsOf(record).isEmpty();
  }

  /** Only its marker and its event show that a late request has succeeded during a wait. */
  private boolean staysCancelled(
      TrackedRecord record, boolean cancelled, boolean writtenInTime, boolean knowsResults) {
    if ((!knowsResults || wasRefusedWithoutAResult(record)) && wasDeliveredOnDamagedTable(record)) {
      return false;
    }
    boolean keepsMarker = !incident.damagesTable() && incident.copy != Incident.Copy.IN_PLACE;
    return cancelled && (writtenInTime || knowsResults || keepsMarker);
  }

  /**
   * If the table has lost an undo, a recovery cannot tell that the purge has dropped the message
   * that a gap names.
   */
  boolean namesPurgedMessage(String gap) {
    return env.ledger().entries().stream()
        .filter(record -> !record.delivered() && env.purges().mayDrop(record))
        .anyMatch(record -> names(gap, record));
  }

  /**
   * A recovery cannot tell whether an overdue record of the lagging partition is still unread or
   * held, or was in a lost queue.
   */
  boolean namesLaggingMessage(String gap) {
    return env.ledger().entries().stream()
        .filter(this::wasMadeOverdueByTheLag)
        .filter(record ->
            !record.delivered() || seconds(record.firstDeliveredAt()) > incident.recoveredAt)
        .anyMatch(record -> names(gap, record));
  }

  private static boolean names(String gap, TrackedRecord record) {
    return gap.contains("--damaged-at " + Instant.ofEpochSecond(record.due.getEpochSecond()));
  }

  private boolean mayBeMissing(TrackedRecord record) {
    return env.purges().mayDrop(record)
        || needsAnEarlierRecovery(record)
        || mayHaveLostItsResult(record);
  }

  /**
   * The operator has overlooked a lag, and passed a {@code --damaged-at} that is too late for a
   * message in the lost queue. If the command can read the target, it must advise an earlier one.
   */
  private boolean needsAnEarlierRecovery(TrackedRecord record) {
    return wasMadeOverdueByTheLag(record)
        && incident.queuedAtDamage.contains(record.number)
        && (!incident.showsAllRecordsOf(record.target)
            || incident.advisedTime().filter(time -> !time.isAfter(record.due)).isPresent());
  }

  private boolean wasMadeOverdueByTheLag(TrackedRecord record) {
    return record.partition.partition() == 0
        && seconds(record.due) < incident.punctualAt - MARGIN
        && incident.lagEndsAt > incident.punctualAt - Guarantees.AFTER_OUTAGE;
  }

  private boolean wasRequestedBeforeRecovery(TrackedRecord record) {
    TrackedRecord request = requests.get(record);
    return request != null && seconds(request.created) < incident.recoveredAt;
  }

  /** A recovery cannot tell that a cancel has come too late if the target hides the delivery. */
  private boolean isResultReliable(TrackedRecord record) {
    if (wasDecidedWithoutTheWatermark(record)) {
      return false;
    }
    return incident.showsAllRecordsOf(record.target)
        || incident.plans.stream().allMatch(RecoveryPlan::queueOnly)
        || resultsOf(record).stream()
            .anyMatch(result ->
                result.kind() != LifecycleEvent.EventType.TOO_LATE
                    && seconds(result.time("at").orElseThrow()) < incident.recoveredAt);
  }

  /** On a damaged table, a new replica cannot know that the second of a delivery is closed. */
  private boolean wasDecidedWithoutTheWatermark(TrackedRecord record) {
    return resultsOf(record).stream()
        .filter(result -> result.kind() != LifecycleEvent.EventType.TOO_LATE)
        .map(result -> seconds(result.time("at").orElseThrow()))
        .min(Double::compare)
        .filter(this::isTableDamagedAt)
        .isPresent();
  }

  /** The success of a late request leaves out a message whose delay is too short for a cancel. */
  private boolean isExcludedByResults(TrackedRecord record) {
    return seconds(record.due) - seconds(record.created) < Guarantees.UNCANCELLABLE_DELAY
        && resultsOf(record).stream()
            .flatMap(result -> result.time(LifecycleEvent.CREATED_UP_TO).stream())
            .allMatch(record.created::isAfter);
  }

  private List<LifecycleEvent> resultsOf(TrackedRecord record) {
    String id = new MessageId(record.id, record.due).toString();
    return env.cancelResults().allResults().stream()
        .filter(result -> id.equals(String.valueOf(result.properties().get("id"))))
        .toList();
  }

  /** Replicas on a damaged table cannot know what is cancelled or purged. */
  private boolean isTableDamagedAt(double time) {
    return incident.damagesTable() && time >= incident.damagedAt && time <= incident.recoveredAt;
  }

  private Optional<String> deliveryViolation(TrackedRecord record, Instant at, boolean cancelled) {
    if (cancelled) {
      return Optional.of("delivered although cancelled");
    }
    TrackedRecord request = requests.get(record);
    // A request by id takes effect only when its message has been read too.
    if (request != null
        && (request.cancelIntent != null || !incident.isStuck(record))
        && mustWin(request, seconds(record.due), seconds(record.firstDeliveredAt()))) {
      return Optional.of("delivered although its request was timely");
    }
    if (env.purges().forbids(record, at)) {
      return Optional.of("delivered although purged");
    }
    return timingViolation(
        List.of(record), seconds(record.due), seconds(record.firstDeliveredAt()), seconds(at));
  }

  /**
   * With the default wait, a timely request can fail only in a stuck partition or on a damaged
   * table.
   */
  private boolean mustWin(TrackedRecord request, double due, double deliveredAt) {
    return seconds(request.written) <= due - Guarantees.TIMELY_REQUEST
        && !incident.shell.containsKey("CANCEL_MAX_WAIT")
        && !incident.isStuck(request)
        && !isTableDamagedAt(deliveredAt);
  }

  /**
   * Checks the first and a later delivery of a message or an occurrence.
   *
   * @param sources the message, or the definitions of the series
   */
  private Optional<String> timingViolation(
      List<TrackedRecord> sources, double due, double first, double later) {
    if (first < due - SimEnvironment.seconds(env.fleet().fastestClock())) {
      return Optional.of("early by %.3f s".formatted(due - first));
    }
    // Without a target, a timestamp from a fast clock sets an expired offset too far back.
    boolean mayReread =
        incident.damages.contains(Incident.Damage.OFFSETS_EXPIRED)
            && hasWrongClocks
            && !incident.showsAllRecordsOf("t0");
    if (!mayReread && later > incident.recoveredAt && first < incident.punctualAt - MARGIN) {
      return Optional.of("repeated long after its delivery");
    }
    return due > caughtUpAt()
        ? DeliveryDeadlines.lateAfterRecovery(env, sources, due, first)
        : Optional.empty();
  }

  /** A replica can claim occurrences until it reads the stop, or a full comparison applies it. */
  private double stopsBy(double written, boolean mayLag) {
    double readBy =
        Math.max(incident.faultsEndAt + Guarantees.AFTER_OUTAGE, mayLag ? incident.lagEndsAt : 0);
    return Math.max(written, incident.stopsReplicas ? Math.min(readBy, incident.stoppedAt) : readBy)
        + 3;
  }

  /** The history of an id is a definition, optionally followed by the same one or by a stop. */
  private Optional<String> seriesViolation(List<SeriesWorkload.Request> history) {
    SeriesWorkload.Request last = history.getLast();
    double now = env.now();
    double end = last.timetable == null ? seconds(last.tracked.created) : now - 5;
    Map<Double, List<Double>> deliveries = new TreeMap<>();
    history.stream()
        .flatMap(request -> request.outputs.stream())
        .forEach(output ->
            deliveries
                .computeIfAbsent(seconds(output.due()), _ -> new ArrayList<>())
                .add(seconds(output.at())));
    for (var each : deliveries.entrySet()) {
      if (last.timetable == null
          && mustWin(last.tracked, each.getKey(), Collections.min(each.getValue()))) {
        return Optional.of("ignored a timely stop for the occurrence of " + each.getKey());
      }
      boolean deliveredAfter = Collections.min(each.getValue()) > incident.recoveredAt;
      if (deliveredAfter
          && last.timetable == null
          && each.getKey() > stopsBy(end, last.tracked.partition.partition() == 0)
          && end < incident.recoveredAt) {
        return Optional.of("restarted with the occurrence of " + each.getKey());
      }
      Optional<String> timing =
          timingViolation(
              history.stream().map(request -> request.tracked).toList(),
              each.getKey(),
              Collections.min(each.getValue()),
              Collections.max(each.getValue()));
      if (timing.isPresent()) {
        return timing.map(text -> "the occurrence of " + each.getKey() + " is " + text);
      }
    }
    return history.stream().anyMatch(request -> env.purges().covers(request.tracked))
        ? Optional.empty()
        : missingOccurrences(history, deliveries, end);
  }

  private Optional<String> missingOccurrences(
      List<SeriesWorkload.Request> history, Map<Double, List<Double>> deliveries, double end) {
    List<Double> due =
        history.getFirst().dueBefore(SimEnvironment.instant(end)).stream()
            .map(RecoveryWorkload::seconds)
            .toList();
    boolean mayBeHeld =
        history.stream().anyMatch(request -> request.tracked.partition.partition() == 0);
    List<Double> missed =
        due.stream()
            .filter(time -> time >= incident.punctualAt && time <= caughtUpAt())
            .filter(time -> !wasSkipped(time, deliveries, mayBeHeld))
            .toList();
    if (!missed.isEmpty()
        && !startedLate(deliveries.getOrDefault(due.getFirst(), List.of(0.0)).getFirst(), missed)
        && !repeatedAsThePlanWarns(deliveries)
        && !isNamedInAGap(history.getFirst().id)
        && missed.stream().noneMatch(deliveries::containsKey)
        && !ranPastItsStop(history.getLast(), deliveries)) {
      return Optional.of(
          "delivered none of the occurrences %s, but %s".formatted(missed, deliveries));
    }
    List<Double> later = due.stream().filter(time -> time > caughtUpAt()).toList();
    if (!deliveries.keySet().containsAll(later)) {
      return Optional.of("did not continue: delivered " + deliveries.keySet() + " of " + later);
    }
    int repeats =
        later.stream().mapToInt(time -> deliveries.getOrDefault(time, List.of()).size() - 1).sum();
    // A new checkpoint or new offsets repeat a stored copy with its token, as the plan says.
    int planned =
        incident.plans.stream().anyMatch(plan -> plan.possibleDuplicates() > plan.messages())
            ? 2
            : 0;
    return repeats - planned
            > history.stream().mapToInt(request -> request.tracked.allowedDuplicates).sum()
        ? Optional.of("forked: " + deliveries)
        : Optional.empty();
  }

  /** While an outage holds up a stop, the one overdue occurrence can be due after that stop. */
  private boolean ranPastItsStop(
      SeriesWorkload.Request last, Map<Double, List<Double>> deliveries) {
    return last.timetable == null
        && deliveries.keySet().stream()
            .anyMatch(due ->
                due > seconds(last.tracked.created)
                    && due < incident.faultsEndAt + Guarantees.AFTER_OUTAGE);
  }

  /**
   * An overdue occurrence skips those that have become due meanwhile. If the lagging partition has
   * held it, it arrives only after the lag, even if that outlasts the damage.
   */
  private boolean wasSkipped(double due, Map<Double, List<Double>> deliveries, boolean mayBeHeld) {
    return !deliveries.containsKey(due)
        && deliveries.entrySet().stream()
            .filter(earlier -> earlier.getKey() < due)
            .anyMatch(earlier -> {
              double at = earlier.getValue().getFirst();
              boolean wasHeld = mayBeHeld && earlier.getKey() < incident.lagEndsAt;
              return at > due && (at < incident.damagedAt || wasHeld);
            });
  }

  /**
   * A definition that is read only after the damage delivers its first occurrence instead of the
   * missed ones. It also skips those that become due while a fault holds up its successor.
   */
  private boolean startedLate(double firstDelivery, List<Double> missed) {
    return firstDelivery > incident.recoveredAt
        || (firstDelivery > incident.damagedAt
            && missed.getLast()
                < Math.max(firstDelivery, incident.faultsEndAt + Guarantees.AFTER_OUTAGE));
  }

  /** Without its target's history, a series can repeat an occurrence that it takes for missed. */
  private boolean repeatedAsThePlanWarns(Map<Double, List<Double>> deliveries) {
    return incident.plans.getLast().unrecoverable().stream()
            .anyMatch(warning -> warning.contains("may repeat an occurrence instead"))
        && deliveries.values().stream()
            .anyMatch(times ->
                times.getFirst() < incident.recoveredAt && times.getLast() > incident.recoveredAt);
  }

  private boolean isNamedInAGap(String id) {
    return incident.plans.getLast().gaps().stream()
        .anyMatch(gap -> gap.contains(ENDED_SERIES) && gap.contains(PrintableText.quoted(id)));
  }

  /** Whether a series has ended, and its target did not show its last claim to the recovery. */
  boolean hasEndedWithoutProof() {
    return env.series().requests().stream()
        .anyMatch(request ->
            env
                .table()
                .idIndex()
                .states(
                    IndexRange.all(
                        new IndexKey("t0", new ApplicationId(request.id)),
                        IndexEntry.EntryKind.REQUEST),
                    2)
                .stream()
                .filter(state -> state.hasEnded() && state.hasClaimAfter(Instant.EPOCH))
                .filter(state ->
                    state.definition().position().timestamp().equals(request.tracked.created))
                .anyMatch(state -> !wasShownAsDelivered(request, state.claimed())));
  }

  private boolean wasShownAsDelivered(SeriesWorkload.Request definition, Instant due) {
    return incident.showsAllRecordsOf("t0")
        && definition.outputs.stream()
            .anyMatch(
                output -> output.due().equals(due) && seconds(output.at()) < incident.recoveredAt);
  }

  /** Restored rows wait for promotion, which a failed replica can block. */
  private double caughtUpAt() {
    double healthyAt = Math.max(incident.restartedAt, incident.faultsEndAt);
    double blockedUntil = healthyAt + Guarantees.AFTER_OUTAGE + Guarantees.BLOCKED_PROMOTION;
    return Math.clamp(env.fleet().lastTickTakeover(), healthyAt, blockedUntil) + CATCH_UP;
  }

  private static double seconds(Instant time) {
    return SeriesWorkload.seconds(time);
  }
}
