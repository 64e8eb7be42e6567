package io.delayline.sim.harness.workload;

import io.delayline.model.SourcePartition;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.oracle.IdIndexOracle;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The timeouts of one team, which has a target of its own. Each record goes to a random partition,
 * so most requests are in another partition than their message. All times are in seconds.
 */
public final class TeamLoad {

  private static final double REPLACEMENT_DELAY = 40;

  private final Scenario scenario;
  private final SimEnvironment env;
  private final String delayTopic;
  private final String target;
  private final IdIndexWorkload ids;
  private final Map<TrackedRecord, TrackedRecord> requests = new LinkedHashMap<>();
  private final List<TrackedRecord> kept = new ArrayList<>();

  public TeamLoad(Scenario scenario, String delayTopic, String target) {
    this.scenario = scenario;
    this.env = scenario.env();
    this.delayTopic = delayTopic;
    this.target = target;
    this.ids = new IdIndexWorkload(env, delayTopic, target);
    env.targetTopics().create(target, 3);
    env.series().useDelayTopic(target, delayTopic);
  }

  /** Writes timeouts at a fixed interval. Of every four, two are cancelled and one is replaced. */
  public void timeouts(double from, double to, double every, double delay, double askedAfter) {
    for (int i = 0; from + i * every < to; i++) {
      double at = from + i * every;
      String id = newId();
      TrackedRecord message = ids.message(id, anywhere(at), delay);
      switch (i % 4) {
        case 0 -> kept.add(message);
        case 1 -> {
          kept.add(ids.replace(id, anywhere(at + askedAfter), REPLACEMENT_DELAY));
          requests.put(message, kept.getLast());
        }
        default -> requests.put(message, ids.cancel(id, anywhere(at + askedAfter)));
      }
    }
  }

  /** Writes a message with an id that no request names. */
  public TrackedRecord message(Placement at, double delay) {
    kept.add(ids.message(newId(), at, delay));
    return kept.getLast();
  }

  public TrackedRecord messageWithoutId(Placement at, double delay) {
    return ids.messageWithoutId(at, delay);
  }

  /**
   * Writes many records within half a second. {@link #violationsOfResults} does not cover them.
   *
   * @param partitions the records are dealt out to these
   */
  public void bulk(BulkKind kind, int records, List<SourcePartition> partitions, double at) {
    bulk(kind, records, partitions, at, List.of(target));
  }

  /** Like the other method, for these targets in turn. */
  public void bulk(
      BulkKind kind,
      int records,
      List<SourcePartition> partitions,
      double at,
      List<String> targets) {
    var bulks = targets.stream().map(each -> new IdIndexWorkload(env, delayTopic, each)).toList();
    for (int i = 0; i < records; i++) {
      IdIndexWorkload bulk = bulks.get(i / partitions.size() % bulks.size());
      int partition = partitions.get(i % partitions.size()).partition();
      var place = Placement.on(partition, at + 0.5 * i / records);
      env.catalog().keepSmall(kind.write(bulk, newId(), place, scenario).number);
    }
  }

  /** The work that keeps intake busy with one target. Its messages are due in one to seven days. */
  public enum BulkKind {
    BACKFILL,
    REPLACEMENTS,
    CANCELS;

    private static final double DAY = 86_400;

    private TrackedRecord write(IdIndexWorkload ids, String id, Placement at, Scenario scenario) {
      return switch (this) {
        case BACKFILL -> ids.message(id, at, scenario.between(DAY, 7 * DAY));
        case REPLACEMENTS -> ids.replace(id, at, scenario.between(DAY, 7 * DAY));
        case CANCELS -> ids.cancel(id, at);
      };
    }
  }

  public Placement anywhere(double at) {
    return Placement.on(scenario.random().nextInt(env.partitionsPerTopic()), at);
  }

  /** Draws one partition of the team's delay topic, or all of them. */
  public List<SourcePartition> oneOrAllPartitions() {
    return scenario.random().nextBoolean() ? onePartition() : allPartitions();
  }

  public List<SourcePartition> onePartition() {
    return List.of(new SourcePartition(delayTopic, anywhere(0).partition()));
  }

  public List<SourcePartition> allPartitions() {
    return IntStream.range(0, env.partitionsPerTopic())
        .mapToObj(number -> new SourcePartition(delayTopic, number))
        .toList();
  }

  private String newId() {
    return target + "-" + env.ledger().entries().size();
  }

  public String target() {
    return target;
  }

  /** The messages that must arrive. */
  public List<TrackedRecord> kept() {
    return kept;
  }

  /** Each message with the request that cancels or replaces it. */
  public Map<TrackedRecord, TrackedRecord> requests() {
    return requests;
  }

  /** Compares the result events with the deliveries, so every message must be past due. */
  public List<String> violationsOfResults() {
    return new IdIndexOracle(ids.records(), env.cancelResults().resultsById(), Instant.MIN)
        .violations();
  }
}
