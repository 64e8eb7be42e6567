package io.delayline.ops.recovery.survey;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.RecordOrigin;
import io.delayline.model.WholeNumberParser;
import io.delayline.ops.fact.output.Output;
import io.delayline.ops.recovery.context.RecoveryContext;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;

/**
 * The latest occurrence of each series that is in its target or in a dead-letter topic. A recovery
 * uses it in place of the claims that the table has lost. Thread-safe.
 */
public final class DeliveredOccurrences {
  private static final BinaryOperator<Instant> LATER =
      BinaryOperator.maxBy(Comparator.naturalOrder());

  /**
   * Identifies a definition by its origin and its id, because a recreated or truncated topic reuses
   * offsets.
   */
  private record DefinitionName(RecordOrigin origin, String delayId) {
    static DefinitionName of(IndexEntry definition) {
      return new DefinitionName(definition.position().origin(), definition.key().delayId());
    }
  }

  private final RecoveryContext context;
  private final Map<DefinitionName, Instant> lastDue = new ConcurrentHashMap<>();
  private final Map<DefinitionName, Instant> ownDue = new ConcurrentHashMap<>();
  private final Set<String> incompleteTopics = new TreeSet<>();

  private DeliveredOccurrences(RecoveryContext context) {
    this.context = context;
  }

  /** Reads the topics from the cutoff on. Reads nothing if there are no definitions. */
  public static DeliveredOccurrences read(
      RecoveryContext context, PastResults results, Collection<IndexEntry> definitions) {
    var found = new DeliveredOccurrences(context);
    if (definitions.isEmpty()) {
      return found;
    }
    definitions.forEach(each -> found.lastDue.put(DefinitionName.of(each), Instant.EPOCH));
    definitions.stream()
        .map(each -> each.key().topic())
        .distinct()
        .forEach(target -> found.readTopic(results, target, found::onDelivery));
    context
        .config()
        .deadLetterTopics()
        .forEach(each -> found.readTopic(results, each, found::onDeadLetter));
    found.ownDue.putAll(found.lastDue);
    found.passToLaterDefinitions(definitions);
    return found;
  }

  private void readTopic(PastResults results, String topic, Consumer<Output> visitor) {
    if (!results.read(topic, Optional.of(context.cutoff()), visitor)
        || results.completeSince(topic).isAfter(context.cutoff())) {
      incompleteTopics.add(topic);
    }
  }

  private void onDelivery(Output delivery) {
    delivery.id().ifPresent(id -> note(delivery, id.delayId(), id.due()));
  }

  private void onDeadLetter(Output letter) {
    List<Header> headers = HeaderNormalizer.normalize(letter.record().headers());
    long due = WholeNumberParser.parse(text(headers, HeaderNames.UNTIL)).orElse(0);
    note(letter, text(headers, HeaderNames.ID), Instant.ofEpochMilli(due));
  }

  private void note(Output output, String delayId, Instant due) {
    output
        .origin()
        .map(origin -> new DefinitionName(origin, delayId))
        .ifPresent(name -> lastDue.computeIfPresent(name, (_, last) -> LATER.apply(last, due)));
  }

  private static String text(List<Header> headers, String name) {
    return Header.lastText(headers, name).orElse("");
  }

  /**
   * Passes each definition's progress on to the later definitions of its id, because a definition
   * skips what its predecessors have claimed.
   */
  private void passToLaterDefinitions(Collection<IndexEntry> definitions) {
    Map<IndexKey, Instant> byId = new HashMap<>();
    definitions.stream()
        .sorted(Comparator.comparing(IndexEntry::order))
        .forEachOrdered(each ->
            lastDue.put(DefinitionName.of(each), byId.merge(each.key(), lastDue(each), LATER)));
  }

  /** Returns the due time of the latest occurrence that was found, or else the epoch. */
  public Instant lastDue(IndexEntry definition) {
    return lastDue.getOrDefault(DefinitionName.of(definition), Instant.EPOCH);
  }

  /** Returns the due time of an occurrence of this very definition, if one was found. */
  public Optional<Instant> ownDue(IndexEntry definition) {
    return Optional.ofNullable(ownDue.get(DefinitionName.of(definition)))
        .filter(Instant.EPOCH::isBefore);
  }

  /**
   * Returns whether the series recently claimed an occurrence that was not found. A claim does not
   * prove a delivery: the occurrence may have gone back to a queue that was then lost.
   */
  public boolean lacksClaimed(SeriesState state) {
    return state.hasClaimAfter(context.cutoff())
        && state.claimed().isBefore(context.startedAt())
        && lastDue(state.definition()).isBefore(state.claimed());
  }

  /** Describes the topics that cannot show every recent occurrence. */
  public Optional<String> warning() {
    return incompleteTopics.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "The past occurrences in %s cannot be read, or were removed. As a result, a series may repeat an occurrence instead of delivering the first that it missed."
                .formatted(String.join(", ", incompleteTopics)));
  }
}
