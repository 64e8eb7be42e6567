package io.delayline.ops.action.send;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.action.send.IdLookup.Facts;
import io.delayline.ops.action.send.IdLookup.Unread;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.runtime.ConfigurationException;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Recognizes an input that was sent before, by its first lines, or says why it cannot. */
final class RepeatCheck {
  /** Kafka is much faster than the lookups. */
  static final int LINES = 1_000;

  private final IdLookup lookup;
  private final Consumer<String> warnings;
  private final Set<IndexKey> lookedUp = new HashSet<>();
  private final Set<OutgoingRecord> repeats = Collections.newSetFromMap(new IdentityHashMap<>());
  private Unread unread = new Unread(Map.of(), true);
  private int linesLeft = LINES;
  private @Nullable String doubt;
  private boolean hasWarned;
  private boolean hasRefused;

  RepeatCheck(IdLookup lookup, Consumer<String> warnings) {
    this.lookup = lookup;
    this.warnings = warnings;
  }

  /** Reads what the index does not show yet. Later batches would find the input's own lines. */
  void beforeLookup(List<OutgoingRecord> lines) {
    if (linesLeft < LINES) {
      return;
    }
    try {
      unread =
          lookup.unread(
              lines.stream().flatMap(line -> line.indexKey().stream()).collect(Collectors.toSet()));
      doubt = unread.isComplete() ? null : "The replicas have not read all records yet.";
    } catch (ConfigurationException | ServiceUnavailableException e) {
      doubt = "The latest records cannot be read: " + e.getMessage();
    }
  }

  /** Checks the lines that would add a message, unless an earlier batch had their id. */
  void check(List<OutgoingRecord> lines, Function<OutgoingRecord, Facts> facts) {
    List<OutgoingRecord> first = lines.stream().limit(linesLeft).toList();
    linesLeft -= first.size();
    List<OutgoingRecord> found =
        ConcurrentReads.map(first, line -> Optional.of(line).filter(_ -> isRepeat(line, facts)))
            .stream()
            .flatMap(Optional::stream)
            .toList();
    first.forEach(line -> lookedUp.add(line.indexKey().orElseThrow()));
    repeats.clear();
    repeats.addAll(found);
    if (doubt != null && found.isEmpty()) {
      cannotCheck(doubt);
    }
  }

  private boolean isRepeat(OutgoingRecord line, Function<OutgoingRecord, Facts> facts) {
    IndexKey key = line.indexKey().orElseThrow();
    return !line.isRequest()
        && !lookedUp.contains(key)
        && lookup.isRepeat(line, facts.apply(line), unread.entries().getOrDefault(key, List.of()));
  }

  void cannotCheck(String cause) {
    if (!hasWarned && !hasRefused) {
      hasWarned = true;
      warnings.accept("The command cannot check whether this input was sent before. " + cause);
    }
  }

  /** Returns the error for the first repeated line, and only once. */
  Optional<String> refusal(OutgoingRecord line) {
    if (hasRefused || !repeats.contains(line)) {
      return Optional.empty();
    }
    hasRefused = true;
    return Optional.of(
        "The id %s already has a message%s, so this input seems to have been sent before. Add --if-absent to send only the new ids, --if-pending to replace the waiting messages, or --from-line 1 to send every line again.%s"
            .formatted(
                PrintableText.quoted(line.indexKey().orElseThrow().delayId()),
                line.fixedDue().isPresent() ? " with this due time" : "",
                line.isNumbered() ? " For a new input, use another --id." : ""));
  }
}
