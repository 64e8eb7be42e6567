package io.delayline.feature.installation;

import io.delayline.feature.installation.InstallationSettings.QueueSetting;
import io.delayline.feature.installation.TableActivity.State;
import io.delayline.model.CallRefusedException;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for another running installation on each resource. {@link SharingCheck} repeats the
 * readings. Not thread-safe.
 */
final class RivalSearch {
  private static final Logger log = LoggerFactory.getLogger(RivalSearch.class);

  /**
   * How long group members or ticks must be observed before they count as another installation. By
   * then, Kafka has dropped a killed member (after 10 s), and a new replica of this installation
   * has recorded its settings.
   */
  private static final Duration CONFIRMATION_TIME = Duration.ofSeconds(15);

  /**
   * The result of examining one resource. If a call fails, the findings up to that call are kept.
   */
  static final class Evidence {
    final List<String> problems = new ArrayList<>();

    /** The tables whose former replicas have stopped, or that were deleted. */
    final Set<String> abandonedTables = new HashSet<>();

    boolean isSuspicious;
    boolean isUndecided;

    /**
     * Whether this installation's former settings probably explain what looks like another
     * installation.
     */
    boolean isExplained;
  }

  private final Installation own;
  private final InstantSource wall;
  private final TableActivity activity;
  private final Map<String, Instant> firstSeen = new HashMap<>();

  RivalSearch(Installation own, TableActivity activity, InstantSource wall) {
    this.own = own;
    this.activity = activity;
    this.wall = wall;
  }

  void checkTable(Evidence seen) {
    Optional<String> cluster = clusterOfTable();
    if (cluster.filter(id -> !id.equals(own.groups().clusterId())).isPresent()) {
      seen.isSuspicious = true;
      State state = activity.of(own.table(), own.settings());
      // A replica of this installation takes the table over before it raises the frontier.
      reportTable(seen, clusterOfTable().equals(cluster) ? state : State.UNDECIDED);
    } else if (cluster.isEmpty() && hasNeverRun()) {
      // Older releases, and replicas of brokers without topic ids, do not store their cluster.
      reportTable(seen, confirmedActivity());
    } else {
      Optional<InstallationSettings> other =
          own.table().latestSettings().filter(recorded -> !own.hasGroupOf(recorded));
      seen.isSuspicious = other.isPresent();
      other.ifPresent(recorded -> reportTable(seen, stateOfGroupOnTable(recorded.group())));
    }
  }

  private Optional<String> clusterOfTable() {
    return own.table().cluster(own.groups().clusterId(), own.settings().delayTopics());
  }

  private boolean hasNeverRun() {
    return own.groups().committedTopics(own.groupId()).isEmpty()
        && own.groups().members(own.groupId()).isEmpty();
  }

  /**
   * Returns whether another group runs on this table. The table's activity decides, because the
   * group may have moved to another table, or an ACL may hide it.
   */
  private State stateOfGroupOnTable(String group) {
    try {
      if (own.groups().members(group).isEmpty()) {
        return State.STOPPED;
      }
    } catch (CallRefusedException e) {
      log.debug("Describing the table's consumer group failed", e);
    }
    return confirmedActivity();
  }

  /**
   * Returns the table's activity. Ticks count only after the confirmation time, because they may
   * come from a replica of this installation that has just started.
   */
  private State confirmedActivity() {
    State state = activity.of(own.table(), own.settings());
    return state == State.RUNNING ? afterConfirmationTime("ticks") : state;
  }

  private void reportTable(Evidence seen, State state) {
    if (state == State.STOPPED) {
      seen.abandonedTables.add(own.table().name());
    }
    report(
        seen,
        state,
        "The table '%s'".formatted(own.table().name()),
        () -> describe(own.table()),
        "Each would deliver a part of the other's messages. Set DELAYLINE_TABLE,"
            + " DELAYLINE_DELAY_QUEUE and DELAYLINE_TICK_QUEUE to this installation's own.");
  }

  void checkGroup(Evidence seen) {
    List<InstallationTable.RecordedPeriod> history = own.table().history();
    boolean isNewGroup =
        history.isEmpty()
            ? own.table().isUnused()
            : history.stream().noneMatch(period -> own.hasGroupOf(period.settings()));
    List<String> members = isNewGroup ? own.groups().members(own.groupId()) : List.of();
    if (!members.isEmpty()) {
      report(
          seen,
          afterConfirmationTime("members"),
          "The consumer group '%s'".formatted(own.groupId()),
          () -> "members on %s, another table".formatted(String.join(" and ", members)),
          "Messages and their cancels would be stored in different tables. Set DELAYLINE_GROUP_ID"
              + " and DELAYLINE_TOPIC to this installation's own, or correct DELAYLINE_TABLE.");
    }
  }

  void checkTopics(Set<String> topics, Evidence seen) {
    for (ConsumerGroups.TopicReader reader : own.otherReaders(topics)) {
      report(
          seen,
          reader.isRunning() ? afterConfirmationTime(reader.toString()) : State.STOPPED,
          "The delay topic '%s'".formatted(reader.topic()),
          () -> "consumer group '%s'".formatted(reader.group()),
          "Both would deliver its messages, including cancelled ones. Set DELAYLINE_TOPIC to this"
              + " installation's own, and create that topic with 'delayline setup'. If both are"
              + " meant to be one installation, correct DELAYLINE_GROUP_ID.");
    }
  }

  void checkQueue(QueueSetting queue, Evidence seen) {
    own.otherOwner(queue.queue()).ifPresent(owner -> checkOwner(queue, owner, seen));
  }

  private void checkOwner(QueueSetting queue, String owner, Evidence seen) {
    seen.isSuspicious = true;
    String resource = "The queue '%s'".formatted(queue.name());
    String fix =
        "Each would receive a part of the other's SQS messages. Set %s to this installation's own, or correct DELAYLINE_TABLE."
            .formatted(queue.variable());
    try {
      Optional<InstallationTable> table = own.otherTables().apply(owner);
      State state = table.map(other -> activity.of(other, own.settings())).orElse(State.STOPPED);
      if (state == State.STOPPED) {
        seen.abandonedTables.add(owner);
      }
      report(seen, state, resource, () -> describe(table.orElseThrow()), fix);
    } catch (ConfigurationException | CallRefusedException e) {
      // A role is usually denied other tables, including its installation's former one.
      if (activity.hasRead(owner) || mayHaveUsed(queue)) {
        seen.isExplained = !activity.hasRead(owner);
        throw e;
      }
      seen.problems.add(
          "%s belongs to another installation (table '%s', which these credentials cannot read), not to this one (%s). %s If the other installation no longer exists, remove the queue's tag %s."
              .formatted(resource, owner, describeOwn(), fix, QueueOwners.TAG));
    }
  }

  private boolean mayHaveUsed(QueueSetting queue) {
    List<InstallationTable.RecordedPeriod> history = own.table().history();
    return history.isEmpty()
        ? !own.table().isUnused() || !hasNeverRun()
        : history.stream().anyMatch(period -> period.settings().hasQueue(queue));
  }

  private State afterConfirmationTime(String observation) {
    Instant now = wall.instant();
    Instant since = firstSeen.computeIfAbsent(observation, _ -> now);
    return now.isBefore(since.plus(CONFIRMATION_TIME)) ? State.UNDECIDED : State.RUNNING;
  }

  private void report(
      Evidence seen, State state, String resource, Supplier<String> other, String fix) {
    seen.isSuspicious |= state != State.STOPPED;
    seen.isUndecided |= state == State.UNDECIDED;
    if (state == State.RUNNING) {
      seen.problems.add(
          "%s is used by another running installation (%s), which differs from this one (%s). %s If this installation replaces the other, stop the other's replicas first."
              .formatted(resource, other.get(), describeOwn(), fix));
    }
  }

  private String describeOwn() {
    return "Kafka cluster %s, consumer group '%s', table '%s'"
        .formatted(own.groups().clusterId(), own.groupId(), own.table().name());
  }

  private String describe(InstallationTable table) {
    return table.cluster("", Set.of()).map("Kafka cluster %s, "::formatted).orElse("")
        + table.latestSettings().map(it -> "consumer group '" + it.group() + "', ").orElse("")
        + "table '%s'".formatted(table.name());
  }
}
