package io.delayline.relay.intake;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.SourceRecord;
import io.delayline.model.TargetRules;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides which targets have so few deferrable records that the read-ahead may handle them, so that
 * they need not wait for another target's backfill. They share a small room. If it does not suffice
 * for all, a target may have an equal share. All targets of an import are then refused together,
 * and their records no longer count, so the room is free again. While those are unfinished, only
 * few records of other targets may exceed the room. Single-threaded.
 */
final class QuietTargets {
  private static final int MAX_PER_TARGET = 150;
  private static final int ROOM = 4 * MAX_PER_TARGET;

  /**
   * Includes the records of refused targets. It is half of the quarter of the default limits that
   * {@link IntakeBackPressure} leaves to the read-ahead. A target may take half of the free units,
   * so some always remain for others.
   */
  private static final int MAX_UNITS = 2 * ROOM;

  private static final int FEW_UNITS = 25;

  /** Bounds the memory for names that senders choose. */
  private static final int MAX_IMPORTING = 10_000;

  /** A record takes one unit of the room, and one more for each this many bytes. */
  private static final int UNIT_BYTES = 16 << 10;

  /**
   * @param target empty if the record has no valid one
   * @param overtakes whether the caller must now handle the record
   */
  record Choice(SourceRecord record, String target, boolean overtakes) {}

  private record Holder(String target, int units, InFlightRecord record) {}

  private final List<Holder> holders = new ArrayList<>();

  /** The targets that were refused while some of their records were still unfinished. */
  private final Set<String> refused = new HashSet<>();

  /** The targets that were refused during the present import, whether or not they hold units. */
  private final Set<String> importing = new HashSet<>();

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

  /** Returns the targets whose fetched units all fit. */
  private Set<String> select(Map<String, Integer> fetched) {
    holders.removeIf(holder -> holder.record().isFinished());
    Map<String, Integer> needed = candidates(fetched);
    if (refused.isEmpty() || importing.size() > MAX_IMPORTING) {
      importing.clear();
    }
    int limit = limitFor(needed.values());
    long others = needed.keySet().stream().filter(target -> !importing.contains(target)).count();
    long share = ROOM / Math.max(1, others + importing.size());
    int free = MAX_UNITS - holders.stream().mapToInt(Holder::units).sum();
    List<Map.Entry<String, Integer>> wanted = new ArrayList<>(fetched.entrySet());
    wanted.sort(Map.Entry.comparingByValue());
    Set<String> quiet = new HashSet<>();
    for (Map.Entry<String, Integer> target : wanted) {
      int units = target.getValue();
      if (needed.getOrDefault(target.getKey(), Integer.MAX_VALUE) <= limit
          && units <= free - units
          && (MAX_UNITS - free + units <= ROOM || mayExceedRoom(target.getKey(), units, share))) {
        quiet.add(target.getKey());
        free -= units;
      } else {
        refused.add(target.getKey());
        importing.add(target.getKey());
      }
    }
    return quiet;
  }

  /** The units beyond the room are for few records of a target that is no part of the import. */
  private boolean mayExceedRoom(String target, int units, long equalShare) {
    return !importing.contains(target) && units <= Math.max(FEW_UNITS, equalShare);
  }

  /**
   * Returns the units that each target would have, without the refused targets. If the room does
   * not suffice, those that go on writing are refused before any that has just begun.
   */
  private Map<String, Integer> candidates(Map<String, Integer> fetched) {
    Map<String, Integer> needed = new HashMap<>();
    holders.forEach(holder -> needed.merge(holder.target(), holder.units(), Integer::sum));
    refused.retainAll(needed.keySet());
    List<String> continuing = needed.keySet().stream().filter(fetched::containsKey).toList();
    needed.keySet().removeIf(target -> refused.contains(target) && !fetched.containsKey(target));
    fetched.forEach((target, units) -> needed.merge(target, units, Integer::sum));
    int limit = limitFor(needed.values());
    continuing.stream()
        .filter(target -> needed.getOrDefault(target, 0) > limit)
        .toList()
        .forEach(needed::remove);
    return needed;
  }

  /** Returns how many units each target may have. Those that need too many in any case get none. */
  private static int limitFor(Collection<Integer> needed) {
    IntSummaryStatistics candidates =
        needed.stream()
            .mapToInt(Integer::intValue)
            .filter(it -> it <= MAX_PER_TARGET)
            .summaryStatistics();
    return candidates.getSum() <= ROOM
        ? MAX_PER_TARGET
        : (int) Math.max(1, ROOM / candidates.getCount());
  }

  /** Counts a chosen record until it is finished. */
  void add(String target, InFlightRecord record) {
    holders.add(new Holder(target, unitsOf(record.source()), record));
  }

  private static int unitsOf(SourceRecord record) {
    return 1 + (int) (record.footprint() / UNIT_BYTES);
  }
}
