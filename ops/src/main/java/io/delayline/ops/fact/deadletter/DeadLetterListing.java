package io.delayline.ops.fact.deadletter;

import io.delayline.model.RecordOrigin;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The dead letters that match a filter.
 *
 * @param all oldest first
 * @param resent positions of those that were already resent
 * @param dismissed positions of those that are dismissed; none of them was resent
 * @param complete false if a limit ended the scan
 */
public record DeadLetterListing(
    List<DeadLetterMetadata> all,
    Set<RecordOrigin> resent,
    Set<RecordOrigin> dismissed,
    boolean complete) {
  static Set<RecordOrigin> positions(List<DeadLetterMetadata> letters) {
    return letters.stream().map(DeadLetterMetadata::position).collect(Collectors.toSet());
  }

  public boolean isResent(DeadLetterMetadata letter) {
    return resent.contains(letter.position());
  }

  public boolean isDismissed(DeadLetterMetadata letter) {
    return dismissed.contains(letter.position());
  }

  boolean isOpen(DeadLetterMetadata letter) {
    return !isResent(letter) && !isDismissed(letter);
  }

  public DeadLetterState stateAt(RecordOrigin position) {
    if (resent.contains(position)) {
      return DeadLetterState.RESENT;
    }
    if (dismissed.contains(position)) {
      return DeadLetterState.DISMISSED;
    }
    boolean isListed = all.stream().anyMatch(letter -> letter.position().equals(position));
    return complete && isListed ? DeadLetterState.OPEN : DeadLetterState.UNKNOWN;
  }

  public List<DeadLetterMetadata> notResent() {
    return all.stream().filter(letter -> !isResent(letter)).toList();
  }

  /** Returns those that are neither resent nor dismissed. */
  public List<DeadLetterMetadata> open() {
    return all.stream().filter(this::isOpen).toList();
  }

  /** Returns those that a dismissal, or its undo, would change. */
  public List<DeadLetterMetadata> toDismiss(boolean undo) {
    return undo ? all.stream().filter(this::isDismissed).toList() : open();
  }
}
