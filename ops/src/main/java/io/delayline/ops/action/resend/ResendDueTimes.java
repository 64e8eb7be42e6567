package io.delayline.ops.action.resend;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * When the messages of a resend arrive.
 *
 * @param atOnce the number whose due time has passed
 * @param later the number of the others, which are due from {@code first} to {@code last}
 */
public record ResendDueTimes(
    int atOnce, int later, @Nullable Instant first, @Nullable Instant last) {
  static ResendDueTimes of(List<Instant> dueTimes, Instant now) {
    List<Instant> later = dueTimes.stream().filter(now::isBefore).sorted().toList();
    return later.isEmpty()
        ? new ResendDueTimes(dueTimes.size(), 0, null, null)
        : new ResendDueTimes(
            dueTimes.size() - later.size(), later.size(), later.getFirst(), later.getLast());
  }

  /** Returns the empty string if there are no messages. */
  public String describe() {
    String overdue =
        atOnce == 0 ? "" : messages(atOnce) + " already due, and will arrive at once. ";
    if (first == null) {
      return overdue.strip();
    }
    String time = first.equals(last) ? "at " + first : "from " + first + " to " + last;
    return overdue + messages(later) + " due " + time + ".";
  }

  private static String messages(int count) {
    return count == 1 ? "1 message is" : count + " messages are";
  }
}
