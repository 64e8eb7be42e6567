package io.delayline.cancel;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The messages that a set of effective cancel markers suppresses. Immutable. */
final class CancelledMessages {
  static final CancelledMessages NONE = new CancelledMessages(List.of());

  private final Map<String, RecordWriteOrder> latestBySubject = new HashMap<>();
  private final Set<CancelMarker> singleMessages = new HashSet<>();

  CancelledMessages(List<CancelMarker> effective) {
    for (CancelMarker marker : effective) {
      if (marker.isForSingleMessage()) {
        singleMessages.add(marker);
      } else {
        latestBySubject.merge(marker.subject(), marker.upTo(), RecordWriteOrder::later);
      }
    }
  }

  boolean contains(CancelKey subject, RecordWriteOrder position) {
    RecordWriteOrder upTo = upTo(subject);
    return (upTo != null && !position.isAfter(upTo))
        || (!singleMessages.isEmpty()
            && singleMessages.contains(CancelMarker.forSingleMessage(subject, position)));
  }

  /** Returns the position up to which all messages with this key are cancelled, if there is one. */
  @Nullable RecordWriteOrder upTo(CancelKey subject) {
    return latestBySubject.get(subject.encoded());
  }

  int size() {
    return latestBySubject.size() + singleMessages.size();
  }
}
