package io.delayline.ops.client;

import io.delayline.model.TopicPatterns;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A replica's problem that messages wait for unread cancels, as {@code WaitProblems} words it.
 *
 * @param targets the waiting targets; a problem names none if all of them wait
 * @param omitsTargets whether more targets wait than the problem names
 */
public record CancelWaitReport(long seconds, TopicPatterns targets, boolean omitsTargets) {
  private static final Pattern START =
      Pattern.compile("Messages that can be cancelled have been waiting\\D*(\\d{1,18}) s");
  private static final Pattern TARGETS =
      Pattern.compile("Only these targets wait: ([\\w.*?, -]+?)( and \\d+ more)?\\. ");

  /** Returns empty for any other problem. */
  public static Optional<CancelWaitReport> parse(String problem) {
    Matcher start = START.matcher(problem);
    if (!start.lookingAt()) {
      return Optional.empty();
    }
    long seconds = Long.parseLong(start.group(1));
    Matcher named = TARGETS.matcher(problem);
    if (!named.find()) {
      return Optional.of(new CancelWaitReport(seconds, TopicPatterns.ALL, false));
    }
    var targets = new TopicPatterns(List.of(named.group(1).split(", ", -1)));
    return Optional.of(new CancelWaitReport(seconds, targets, named.group(2) != null));
  }
}
