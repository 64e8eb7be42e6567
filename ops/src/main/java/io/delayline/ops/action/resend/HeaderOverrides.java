package io.delayline.ops.action.resend;

import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.model.ApplicationId;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.HeaderProperty;
import io.delayline.model.PrintableText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The changes that a resend makes to the headers of every record.
 *
 * @param set the control headers to add or replace
 * @param unset the names of the headers to remove, which need not be control headers
 */
public record HeaderOverrides(Map<String, String> set, Set<String> unset) {
  /** Throws {@link IllegalArgumentException} unless a resend can make these changes. */
  public HeaderOverrides {
    for (String name : set.keySet()) {
      if (!HeaderNames.CONTROL.contains(name) && !HeaderNames.CANCELLING.contains(name)) {
        throw new IllegalArgumentException(
            PrintableText.quoted(name)
                + " is not a Delayline header. Use one of: "
                + Stream.concat(HeaderNames.CONTROL.stream(), HeaderNames.CANCELLING.stream())
                    .sorted()
                    .collect(Collectors.joining(", ", "", ".")));
      }
      if (unset.contains(name)) {
        throw new IllegalArgumentException(name + " is both set and unset. Choose one.");
      }
    }
  }

  /** Returns these changes with a fixed due time. */
  HeaderOverrides withDue(Instant due) {
    Map<String, String> withTime = new LinkedHashMap<>(set);
    withTime.put(HeaderNames.UNTIL, Long.toString(due.toEpochMilli()));
    Set<String> others = new HashSet<>(unset);
    others.remove(HeaderNames.UNTIL);
    return new HeaderOverrides(withTime, others);
  }

  boolean changes(String name) {
    return set.containsKey(name) || unset.contains(name);
  }

  boolean setsTime() {
    return HeaderNames.TIMES.stream().anyMatch(set::containsKey);
  }

  /** Returns new, normalized headers, without those that the changes make obsolete. */
  List<Header> applyTo(List<Header> headers) {
    List<Header> sent = new ArrayList<>(headers);
    sent.removeIf(header -> unset.contains(header.name()));
    sent = HeaderNormalizer.effective(sent);
    Set<String> replaced = replaced(sent);
    Set<String> removed = new HashSet<>(unset);
    String target = set.get(HeaderNames.TOPIC);
    if (target != null
        && !set.containsKey(HeaderNames.PARTITION)
        && !Header.lastText(sent, HeaderNames.TOPIC).orElse("").equals(target)) {
      removed.add(HeaderNames.PARTITION);
    }
    sent.removeIf(header -> replaced.contains(header.name()));
    for (var header : set.entrySet()) {
      sent.add(Header.of(header.getKey(), header.getValue()));
    }
    return without(sent, removed);
  }

  /**
   * Returns the names of the headers that the changes replace or make obsolete. A new time replaces
   * all time headers, and then {@code delay-failure} is kept only for a retry.
   */
  private Set<String> replaced(List<Header> headers) {
    Set<String> names = new HashSet<>(HeaderNames.ON_REJECTION);
    names.addAll(set.keySet());
    if (setsTime()) {
      names.addAll(HeaderNames.TIMES);
      if (!set.containsKey(HeaderNames.RETRY)) {
        names.add(HeaderNames.FAILURE);
      }
      if (!SeriesHeaderParser.isSeries(headers)) { // The new time is exact.
        HeaderNames.CONTROL.stream().filter(HeaderProperty.OFFSET::appliesTo).forEach(names::add);
      }
    }
    if (set.containsKey(HeaderNames.EVERY)) {
      names.addAll(Set.of(HeaderNames.CRON, HeaderNames.ZONE));
    } else if (set.containsKey(HeaderNames.CRON)) {
      names.add(HeaderNames.EVERY);
    }
    return names;
  }

  /** Also removes look-alikes such as Delay-Replaces, which would take a removed header's place. */
  static List<Header> without(List<Header> headers, Set<String> names) {
    List<Header> kept = HeaderNormalizer.effective(headers);
    while (kept.removeIf(header -> names.contains(header.name()))) {
      kept = HeaderNormalizer.effective(kept);
    }
    return kept;
  }

  /** Returns the key that a copy has; empty if it has no id. */
  Optional<IndexKey> applyTo(IndexKey own) {
    return unset.contains(HeaderNames.ID)
        ? Optional.empty()
        : Optional.of(
            new IndexKey(
                set.getOrDefault(HeaderNames.TOPIC, own.topic()),
                new ApplicationId(set.getOrDefault(HeaderNames.ID, own.delayId()))));
  }
}
