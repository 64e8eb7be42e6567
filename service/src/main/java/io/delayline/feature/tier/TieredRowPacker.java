package io.delayline.feature.tier;

import io.delayline.codec.BatchSplitter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SliceReference;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.park.ParkedRowFactory.PackedRow;
import io.delayline.relay.park.RowPacker;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.Tuning;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Packs messages in the cheapest of three forms: inline rows, one slice per window, or mixed slices
 * (see {@link SliceSchedule}). A row that refers to a slice is returned only after S3 has
 * acknowledged the object. If S3 fails, the rows are inline. Thread-safe.
 */
public final class TieredRowPacker implements RowPacker {
  private final RowPacker inline;
  private final SliceWriter writer;
  private final ReferenceRowFactory rows;
  private final SliceSchedule schedule;
  private final TableVersusS3Costs costs;
  private final RegroupingEstimator estimator;
  private final TierMetrics metrics;

  /**
   * @param regroupFootprint the most that is regrouped together, in bytes
   */
  public TieredRowPacker(
      RowPacker inline,
      SliceWriter writer,
      ReferenceRowFactory rows,
      TableVersusS3Costs costs,
      long regroupFootprint,
      TierMetrics metrics) {
    this.inline = inline;
    this.writer = writer;
    this.rows = rows;
    this.schedule = rows.schedule();
    this.costs = costs;
    this.estimator = new RegroupingEstimator(schedule, regroupFootprint);
    this.metrics = metrics;
  }

  /** One way to store messages in S3, and its price. */
  private record SlicePlan(List<List<DelayedMessage>> slices, double cost) {}

  /** Packs one flush of intake. */
  @Override
  public List<PackedRow> of(List<DelayedMessage> messages) {
    if (messages.isEmpty()) {
      return List.of();
    }
    RegroupingEstimate estimate = estimator.add(messages);
    long mixedSecond = estimate.isLight() ? schedule.latestMixedSecond() : schedule.mixedSecond();
    List<PackedRow> packed = new ArrayList<>();
    for (List<DelayedMessage> group : byRetention(messages)) {
      SlicePlan byWindow = planByWindow(group);
      int stripes = estimate.stripes(group.size(), rows.shards().orOne());
      SlicePlan mixed = planMixed(group, mixedSecond, stripes, estimate.slicesPerRecord());
      packed.addAll(
          pack(
              group,
              mixed.cost() < byWindow.cost() ? mixed : byWindow,
              slice ->
                  schedule.isMixed(slice)
                      ? rows.mixed(slice, mixedSecond, stripes)
                      : rows.inWindow(slice)));
    }
    metrics.stored(inSlices(packed));
    return packed;
  }

  /** Packs the messages of mixed slices. They are never mixed again. */
  public List<PackedRow> regroup(List<DelayedMessage> messages) {
    List<PackedRow> packed = new ArrayList<>();
    byRetention(messages)
        .forEach(group -> packed.addAll(pack(group, planByWindow(group), rows::inWindow)));
    metrics.regrouped.increment(inSlices(packed).size());
    return packed;
  }

  private SlicePlan planByWindow(List<DelayedMessage> messages) {
    return plan(messages, message -> schedule.windowOf(message.due()), 0);
  }

  /**
   * Messages due by the mixed second stay in their own windows: no row is filed after its first due
   * time.
   */
  private SlicePlan planMixed(
      List<DelayedMessage> messages, long mixedSecond, int stripes, double slicesPerRecord) {
    double regrouping =
        costs.slices(slicesPerRecord * messages.size())
            + costs.storage(bytes(messages), writer.retentionOf(messages.getLast()));
    Function<DelayedMessage, Long> sliceKey =
        message ->
            message.dueSecond() <= mixedSecond
                ? schedule.windowOf(message.due())
                : mixedSecond + 1 + schedule.stripeOf(message.due(), stripes);
    return plan(messages, sliceKey, regrouping);
  }

  private SlicePlan plan(
      List<DelayedMessage> messages, Function<DelayedMessage, Long> sliceKey, double laterCost) {
    List<List<DelayedMessage>> slices = new ArrayList<>();
    for (List<DelayedMessage> group : groups(messages, sliceKey)) {
      slices.addAll(
          BatchSplitter.split(
              group,
              message -> message.source().footprint(),
              Integer.MAX_VALUE,
              Tuning.SLICE_FOOTPRINT));
    }
    return new SlicePlan(
        slices,
        costs.objects(objects(slices).size(), bytes(messages))
            + costs.slices(slices.size())
            + laterCost);
  }

  private List<PackedRow> pack(
      List<DelayedMessage> messages, SlicePlan plan, Function<SliceReference, ParkedRow> toRow) {
    return inlineIfCheaper(messages, plan.cost())
        .orElseGet(() ->
            objects(plan.slices()).stream()
                .flatMap(slices -> writeObject(slices, toRow).stream())
                .toList());
  }

  /**
   * Each due second needs at least one write unit, which often decides without compressing
   * anything.
   */
  private Optional<List<PackedRow>> inlineIfCheaper(List<DelayedMessage> messages, double limit) {
    if (costs.table(messages.stream().mapToLong(DelayedMessage::dueSecond).distinct().count())
        > limit) {
      return Optional.empty();
    }
    List<PackedRow> packed = inline.of(messages);
    long units =
        packed.stream().mapToLong(each -> Math.ceilDiv(each.row().bundle().size(), 1024)).sum();
    return costs.table(units) <= limit ? Optional.of(packed) : Optional.empty();
  }

  private List<PackedRow> writeObject(
      List<List<DelayedMessage>> slices, Function<SliceReference, ParkedRow> toRow) {
    List<SliceReference> references = writer.write(slices, CallPurpose.PARKING);
    if (references.isEmpty()) {
      List<DelayedMessage> messages = slices.stream().flatMap(List::stream).toList();
      metrics.fallback.increment(messages.size());
      return inline.of(messages);
    }
    return IntStream.range(0, slices.size())
        .mapToObj(i -> new PackedRow(toRow.apply(references.get(i)), slices.get(i)))
        .toList();
  }

  private Collection<List<DelayedMessage>> byRetention(List<DelayedMessage> messages) {
    return groups(
        messages.stream().sorted(Comparator.comparing(DelayedMessage::due)).toList(),
        writer::retentionOf);
  }

  private static <K> Collection<List<DelayedMessage>> groups(
      List<DelayedMessage> messages, Function<DelayedMessage, K> key) {
    return messages.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  private static List<List<List<DelayedMessage>>> objects(List<List<DelayedMessage>> slices) {
    return BatchSplitter.split(
        slices, SliceWriter::footprint, Integer.MAX_VALUE, Tuning.OBJECT_FOOTPRINT);
  }

  private static long bytes(List<DelayedMessage> messages) {
    return messages.stream().mapToLong(message -> message.source().size()).sum();
  }

  private static List<DelayedMessage> inSlices(List<PackedRow> packed) {
    return packed.stream()
        .filter(each -> each.row().bundle().isReference())
        .flatMap(each -> each.messages().stream())
        .toList();
  }
}
