package io.delayline.relay.intake;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.SourceRecord;
import io.delayline.model.TargetRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides which targets have so few deferrable records that the read-ahead may handle them, so that
 * they need not wait for another target's backfill. They share a small room. A target may take only
 * as much of it as it leaves free, so that any number of bulks leave some for a single record.
 * Single-threaded.
 */
final class QuietTargets {
  /**
   * Small beside the quarter of the limits that {@link IntakeBackPressure} leaves to the
   * read-ahead.
   */
  private static final int ROOM = 300;

  /** A record takes one unit of the room, and one more for each this many bytes. */
  private static final int UNIT_BYTES = 16 << 10;

  /**
   * @param target empty if the record has no valid one
   * @param overtakes whether the caller must now handle the record
   */
  record Choice(SourceRecord record, String target, boolean overtakes) {}

  private record Holder(String target, int units, InFlightRecord record) {}

  private final List<Holder> holders = new ArrayList<>();

  /**
   * Chooses among the deferrable records of a fetch, and enters the choices in their partitions.
   */
  List<Choice> choose(List<SourceRecord> deferrable, AssignedPartitions partitions) {
    List<String> targets = deferrable.stream().map(QuietTargets::targetOf).toList();
    Map<String, Integer> wanted = new TreeMap<>();
    for (int i = 0; i < deferrable.size(); i++) {
      if (partitions.mayOvertake(deferrable.get(i).origin(), targets.get(i))) {
        wanted.merge(targets.get(i), unitsOf(deferrable.get(i)), Integer::sum);
      }
    }
    Set<String> quiet = select(wanted);
    List<Choice> choices = new ArrayList<>();
    for (int i = 0; i < deferrable.size(); i++) {
      SourceRecord record = deferrable.get(i);
      String target = targets.get(i);
      boolean overtakes =
          quiet.contains(target)
              && partitions.mayOvertake(record.origin(), target) // The choices so far count too.
              && partitions.assignmentOf(record.origin()).extension.mayOvertake(record, target);
      partitions.trackDeferrable(record.origin(), target, overtakes);
      choices.add(new Choice(record, target, overtakes));
    }
    return choices;
  }

  /** The records without a valid target count as one target. */
  private static String targetOf(SourceRecord record) {
    return Header.lastText(HeaderNormalizer.normalize(record.headers()), HeaderNames.TOPIC)
        .filter(TargetRules::isLegalName)
        .orElse("");
  }

  /** Returns the targets whose units all fit. The smallest targets go first. */
  private Set<String> select(Map<String, Integer> fetched) {
    holders.removeIf(holder -> holder.record().isFinished());
    Map<String, Integer> held = new HashMap<>();
    holders.forEach(holder -> held.merge(holder.target(), holder.units(), Integer::sum));
    int free = ROOM - holders.stream().mapToInt(Holder::units).sum();
    List<Map.Entry<String, Integer>> wanted = new ArrayList<>(fetched.entrySet());
    wanted.sort(Map.Entry.comparingByValue());
    Set<String> quiet = new HashSet<>();
    for (Map.Entry<String, Integer> target : wanted) {
      int units = target.getValue();
      if (held.getOrDefault(target.getKey(), 0) + units <= free - units) {
        quiet.add(target.getKey());
        free -= units;
      }
    }
    return quiet;
  }

  /** Counts a chosen record until it is finished. */
  void add(String target, InFlightRecord record) {
    holders.add(new Holder(target, unitsOf(record.source()), record));
  }

  private static int unitsOf(SourceRecord record) {
    return 1 + (int) (record.footprint() / UNIT_BYTES);
  }
}
