package io.delayline.installation;

import io.delayline.installation.InstallationSettings.QueueSetting;
import io.delayline.installation.TableActivity.State;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the resources that a replica would share with another running installation. It changes
 * nothing. Use an instance once.
 */
public final class SharingCheck {
  private static final Logger log = LoggerFactory.getLogger(SharingCheck.class);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /**
   * How long members or ticks must be seen. Kafka drops a killed member within 10 s, and a replica
   * of this installation that has just started has then recorded its settings.
   */
  private static final Duration CONFIRMATION_TIME = Duration.ofSeconds(15);

  /** Which delay topics are searched for other readers, which examines all groups of a cluster. */
  public enum Scope {
    UNREAD_TOPICS,
    ALL_TOPICS
  }

  private final Installation own;
  private final Scope scope;
  private final InstantSource wall;
  private final TableActivity activity;
  private final Map<String, Instant> firstSeen = new HashMap<>();
  private Findings findings = new Findings();
  private boolean isUndecided;

  public SharingCheck(Installation own, Scope scope, InstantSource wall) {
    this.own = own;
    this.scope = scope;
    this.wall = wall;
    this.activity = new TableActivity(wall);
  }

  /** Waits between two readings. */
  public interface Pause {
    /** Returns true if the check is no longer wanted. */
    boolean await(Duration time) throws InterruptedException;
  }

  /**
   * Returns one problem for each shared resource. If a resource has another owner, the call blocks
   * until that owner is seen to run or to have stopped, which takes about one tick period.
   *
   * @param onWait is told what the check has found, if it has to wait
   */
  public Findings run(Consumer<String> onWait, Pause pause) throws InterruptedException {
    examine();
    if (isUndecided) {
      onWait.accept("signs of another installation; waiting to see whether it is running");
    }
    while (isUndecided && !pause.await(POLL_INTERVAL)) {
      examine();
    }
    return findings;
  }

  private void examine() {
    findings = new Findings();
    isUndecided = false;
    findings.check("another installation uses the table", this::checkTable);
    findings.check("another installation uses the consumer group", this::checkGroup);
    findings.check("another installation reads the delay topics", this::checkTopics);
    findings.check(
        "another installation uses the queues", () -> own.settings().queues().forEach(this::check));
  }

  private void checkTable() {
    Optional<String> cluster = clusterOfTable();
    if (cluster.filter(id -> !id.equals(own.groups().clusterId())).isPresent()) {
      State state = activity.of(own.table(), own.settings());
      // A replica of this installation takes the table over before it raises the frontier.
      if (clusterOfTable().equals(cluster)) {
        reportTable(state);
      }
    } else if (cluster.isEmpty() && hasNeverRun()) {
      // Older releases, and replicas of brokers without topic ids, do not store their cluster.
      reportTable(confirmedActivity());
    } else {
      own.table()
          .latestSettings()
          .filter(recorded -> !own.hasGroupOf(recorded))
          .ifPresent(recorded -> reportTable(stateOfGroupOnTable(recorded.group())));
    }
  }

  private Optional<String> clusterOfTable() {
    return own.table().cluster(own.groups().clusterId(), own.settings().delayTopics());
  }

  private boolean hasNeverRun() {
    return own.groups().committedTopics(own.groupId()).isEmpty()
        && own.groups().members(own.groupId()).isEmpty();
  }

  /** The table decides, because the group may have moved to another one, or be hidden by an ACL. */
  private State stateOfGroupOnTable(String group) {
    try {
      if (own.groups().members(group).isEmpty()) {
        return State.STOPPED;
      }
    } catch (ServiceUnavailableException e) {
      log.debug("Describing the table's consumer group failed", e);
    }
    return confirmedActivity();
  }

  /** The ticks may be those of a replica of this installation that has only just started. */
  private State confirmedActivity() {
    State state = activity.of(own.table(), own.settings());
    return state == State.RUNNING ? afterConfirmationTime("ticks") : state;
  }

  private void reportTable(State state) {
    report(
        state,
        "The table '%s'".formatted(own.table().name()),
        () -> describe(own.table()),
        "Each would deliver a part of the other's messages. Set DELAYLINE_TABLE,"
            + " DELAYLINE_DELAY_QUEUE and DELAYLINE_TICK_QUEUE to this installation's own.");
  }

  private void checkGroup() {
    List<InstallationTable.RecordedPeriod> history = own.table().history();
    boolean isNewGroup =
        history.isEmpty()
            ? own.table().isUnused()
            : history.stream().noneMatch(period -> own.hasGroupOf(period.settings()));
    List<String> members = isNewGroup ? own.groups().members(own.groupId()) : List.of();
    if (!members.isEmpty()) {
      report(
          afterConfirmationTime("members"),
          "The consumer group '%s'".formatted(own.groupId()),
          () -> "members on %s, another table".formatted(String.join(" and ", members)),
          "Messages and their cancels would be stored in different tables. Set DELAYLINE_GROUP_ID"
              + " and DELAYLINE_TOPIC to this installation's own, or correct DELAYLINE_TABLE.");
    }
  }

  private void checkTopics() {
    Set<String> topics =
        scope == Scope.ALL_TOPICS ? own.settings().delayTopics() : own.unreadTopics();
    for (ConsumerGroups.TopicReader reader : own.otherReaders(topics)) {
      report(
          reader.isRunning() ? afterConfirmationTime(reader.toString()) : State.STOPPED,
          "The delay topic '%s'".formatted(reader.topic()),
          () -> "consumer group '%s'".formatted(reader.group()),
          "Both would deliver its messages, including cancelled ones. Set DELAYLINE_TOPIC to this"
              + " installation's own, and create that topic with 'delayline setup'. If both are"
              + " meant to be one installation, correct DELAYLINE_GROUP_ID.");
    }
    if (scope == Scope.ALL_TOPICS) { // At every start, a denied call would fill the audit log.
      own.groups().requireAllVisible();
    }
  }

  private void check(QueueSetting queue) {
    own.otherOwner(queue.queue()).ifPresent(owner -> check(queue, owner));
  }

  private void check(QueueSetting queue, String owner) {
    String resource = "The queue '%s'".formatted(queue.name());
    String fix =
        "Each would receive a part of the other's SQS messages. Set %s to this installation's own, or correct DELAYLINE_TABLE."
            .formatted(queue.variable());
    Optional<InstallationTable> table;
    try {
      table = own.otherTables().apply(owner);
    } catch (ConfigurationException e) {
      // A role is usually denied other tables. An installation that has never run owns no queue.
      if (!own.table().isUnused() || !hasNeverRun()) {
        throw e;
      }
      findings.problem(
          "%s belongs to another installation (table '%s', which these credentials cannot read), not to this one (%s). %s If the other installation no longer exists, remove the queue's tag %s."
              .formatted(resource, owner, describeOwn(), fix, QueueOwners.TAG));
      return;
    }
    table.ifPresent(
        other -> report(activity.of(other, own.settings()), resource, () -> describe(other), fix));
  }

  private State afterConfirmationTime(String observation) {
    Instant now = wall.instant();
    Instant since = firstSeen.computeIfAbsent(observation, _ -> now);
    return now.isBefore(since.plus(CONFIRMATION_TIME)) ? State.UNDECIDED : State.RUNNING;
  }

  private void report(State state, String resource, Supplier<String> other, String fix) {
    isUndecided |= state == State.UNDECIDED;
    if (state == State.RUNNING) {
      findings.problem(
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
