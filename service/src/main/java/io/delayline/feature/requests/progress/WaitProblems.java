package io.delayline.feature.requests.progress;

import io.delayline.feature.requests.marker.Lane;
import io.delayline.model.SourcePartition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Words the problems of {@link IntakeProgressMonitor}. Runbooks quote them. */
public final class WaitProblems {
  /** The start of {@link #waiting}, by which the console links its runbook. */
  public static final String WAITING = "Messages that can be cancelled have been waiting";

  static final String CUT_OFF =
      "This replica has left the consumer group, because it cannot read the table while other"
          + " replicas can. They have taken its partitions over, and it returns when a read"
          + " succeeds. Check its credentials and its route to DynamoDB, or replace it.";

  static final String MIXED_GROUP =
      "Other targets need not wait once every replica runs with cancellation and the same"
          + " DELAYLINE_TOPIC_TARGETS.";

  private static final int MAX_NAMED = 5;

  private WaitProblems() {}

  /**
   * Describes a wait for cancels.
   *
   * @param punctual the targets that do not wait
   * @param cause whole sentences
   */
  public static String waiting(
      Duration waited, Optional<Lane> punctual, String cause, boolean hasWaitedTooLong) {
    return WAITING
        + " for up to %d s, because their cancels may be unread. %s %s %s"
            .formatted(
                waited.toSeconds(),
                punctual
                    .map(
                        lane -> "Only these targets wait: " + listOf(lane.excepted().globs()) + ".")
                    .orElse("All targets wait."),
                cause,
                hasWaitedTooLong
                    ? "They are delivered anyway after DELAYLINE_CANCEL_MAX_WAIT, so their cancels"
                        + " may fail."
                    : "They are delivered when intake has caught up.");
  }

  /**
   * @param hasList whether the laggard's delay topic has a list of targets
   */
  static String cause(GroupProgress.Laggard laggard, boolean hasList) {
    String partition = name(laggard.partition());
    return switch (laggard.cause()) {
      case OFFLINE ->
          partition
              + " is offline, or the replicas may not read its topic. Check its leader and its"
              + " ACLs.";
      case TRANSACTION ->
          partition
              + " is behind an open transaction. Have its producer commit more often"
              + (hasList
                  ? ". It delays the targets in that delay topic's list."
                  : ", or give that producer its own delay topic and a list in"
                      + " DELAYLINE_TOPIC_TARGETS.");
      case BUSY_OWNER ->
          "The owner of "
              + partition
              + " cannot finish its records. Fix the other problems of that replica, or the table's"
              + " capacity.";
      case NO_COMMITS ->
          "No replica commits offsets in "
              + partition
              + ". Check that a replica owns it, may read it, and has CPU time to spare.";
      case BACKLOG ->
          "Intake is working through a backlog in "
              + partition
              + ". More replicas help, up to one for each partition with a backlog.";
    };
  }

  static String stuck(List<SourcePartition> partitions) {
    return "Intake is stuck in %s. The messages with ids and the series that were written there wait until its cancels are read. Look for a hanging transaction, an offline partition or a missing ACL."
        .formatted(listOf(partitions.stream().map(WaitProblems::name).toList()));
  }

  private static String listOf(List<String> names) {
    return names.size() <= MAX_NAMED
        ? String.join(", ", names)
        : String.join(", ", names.subList(0, MAX_NAMED))
            + " and "
            + (names.size() - MAX_NAMED)
            + " more";
  }

  private static String name(SourcePartition partition) {
    return partition.topic() + "-" + partition.partition();
  }
}
