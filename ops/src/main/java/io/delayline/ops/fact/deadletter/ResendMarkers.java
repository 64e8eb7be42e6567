package io.delayline.ops.fact.deadletter;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.terminal.TerminalText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Defines resend markers, and collects those of one scan. A marker follows its dead letter in the
 * same partition and names it by its {@link RejectedRecord#hash}. It also holds the position, which
 * is all that 0.2.0 and earlier write and read, and which a mirror invalidates.
 *
 * <p>A dismissal and its undo are such markers with one more header. Versions that do not know it
 * take the dead letter for resent, so they never send what an operator has dismissed.
 */
public final class ResendMarkers {
  /** {@code true} for a dismissal, {@code false} for its undo. */
  private static final String DISMISSED = "delayed-dismissed";

  /** Bounds the memory for markers whose dead letters the scan does not list. */
  private static final int MAX_OTHER_MARKERS = 200_000;

  private boolean listsAll;
  private final Set<String> listedHashes = new HashSet<>();
  private final Set<RecordOrigin> listedPositions = new HashSet<>();
  private final Set<String> markedHashes = new HashSet<>();

  /** The offset of the last marker for each listed hash in each partition. */
  private final Map<HashInPartition, Long> lastMarkers = new HashMap<>();

  /** Like {@link #lastMarkers}, for the dismissals that were not undone. */
  private final Map<HashInPartition, Long> lastDismissals = new HashMap<>();

  private final Set<RecordOrigin> markedPositions = new HashSet<>();

  private record HashInPartition(String hash, String topic, int partition) {
    static HashInPartition of(DeadLetterMetadata letter) {
      RecordOrigin position = letter.position();
      return new HashInPartition(letter.record().hash(), position.topic(), position.partition());
    }
  }

  /** Returns the headers of the marker that says that a dead letter was resent. */
  public static List<Header> markerOf(DeadLetterMetadata letter) {
    return List.of(
        Header.of(HeaderNames.DELAYED_RESENT, letter.position().toString()),
        Header.of(HeaderNames.DELAYED_RESENT_HASH, letter.record().hash()));
  }

  public static List<Header> dismissalOf(DeadLetterMetadata letter, boolean undo) {
    List<Header> headers = new ArrayList<>(markerOf(letter));
    headers.add(Header.of(DISMISSED, String.valueOf(!undo)));
    return headers;
  }

  /** Returns markers that can be asked about any dead letter, which then needs no memory. */
  static ResendMarkers ofAllDeadLetters() {
    var markers = new ResendMarkers();
    markers.listsAll = true;
    return markers;
  }

  boolean isEmpty() {
    return markedHashes.isEmpty() && markedPositions.isEmpty() && lastDismissals.isEmpty();
  }

  /** Announces a dead letter that {@link #covers} will be asked about. */
  void list(DeadLetterMetadata letter) {
    listedHashes.add(letter.record().hash());
    listedPositions.add(letter.position());
  }

  /** Reads a record that is not a dead letter. */
  void read(SourceRecord record) {
    List<Header> headers = record.headers();
    String hash = TerminalText.header(headers, HeaderNames.DELAYED_RESENT_HASH);
    var key = new HashInPartition(hash, record.origin().topic(), record.origin().partition());
    Optional<String> dismissed = Header.lastText(headers, DISMISSED);
    if (!RejectedRecord.isKnownHash(hash)) {
      RecordOrigin.parse(TerminalText.header(headers, HeaderNames.DELAYED_RESENT))
          .filter(position -> listsAll || listedPositions.contains(position))
          .ifPresent(markedPositions::add);
    } else if (dismissed.isPresent()) {
      if (listsAll || listedHashes.contains(hash)) {
        lastDismissals.put(key, dismissed.get().equals("false") ? -1 : record.origin().offset());
      }
    } else if (listsAll || listedHashes.contains(hash)) {
      markedHashes.add(hash);
      lastMarkers.put(key, record.origin().offset());
    } else if (markedHashes.size() < MAX_OTHER_MARKERS) {
      markedHashes.add(hash); // A duplicate of its dead letter may be listed later.
    }
  }

  /**
   * Returns whether the dead letter or a duplicate of it was resent. A hash without a timestamp can
   * recur for another record after the delay topic was recreated, so it covers no later one.
   */
  boolean covers(DeadLetterMetadata letter) {
    return markedPositions.contains(letter.position())
        || (letter.record().written().isPresent()
            ? markedHashes.contains(letter.record().hash())
            : lastMarkers.getOrDefault(HashInPartition.of(letter), -1L)
                > letter.position().offset());
  }

  /** A dismissal covers only earlier dead letters of its partition, where the order is known. */
  boolean isDismissed(DeadLetterMetadata letter) {
    return !covers(letter)
        && lastDismissals.getOrDefault(HashInPartition.of(letter), -1L)
            > letter.position().offset();
  }

  /** Omits each dead letter that the marker of an earlier one in the list will cover. */
  public static List<DeadLetterMetadata> withoutDuplicates(List<DeadLetterMetadata> letters) {
    Set<Object> seen = new HashSet<>();
    return letters.stream()
        .filter(letter ->
            seen.add(
                letter.record().written().isPresent()
                    ? letter.record().hash()
                    : HashInPartition.of(letter)))
        .toList();
  }
}
