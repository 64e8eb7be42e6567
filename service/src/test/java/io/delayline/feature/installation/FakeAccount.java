package io.delayline.feature.installation;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.config.Config;
import io.delayline.config.ConfigReader;
import io.delayline.config.RecordedSettings;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.JournalEntry.SavedOffsets.Commit;
import io.delayline.model.CallRefusedException;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.order.DelayTopicLog;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.ManualClock;
import io.delayline.testkit.table.TableItems;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An AWS account and a Kafka cluster, in which tests place installations. */
final class FakeAccount implements ConsumerGroups, QueueOwners {
  final ManualClock clock = new ManualClock(Instant.parse("2027-03-01T09:00:00Z"));
  final Map<String, InstallationTable> tables = new HashMap<>();
  final Set<String> deniedTables = new HashSet<>();
  final Map<String, String> tags = new HashMap<>();
  final Map<String, Long> queued = new HashMap<>();
  final Map<String, List<String>> members = new HashMap<>();

  /** The lag in each topic in which a group has offsets, by group. */
  final Map<String, Map<String, Long>> lags = new HashMap<>();

  private final Set<String> groupsSetByTool = new HashSet<>();
  private final Map<Map<String, String>, InstallationSettings> parsed = new HashMap<>();

  String cluster = "blue";
  Optional<Instant> lastDueInBucket = Optional.empty();

  /** False makes {@link #start} leave the traces of 0.8.0. */
  boolean recordsOwner = true;

  /** Changes when the topics are recreated. */
  String topicGeneration = "";

  /** What every group with offsets in a topic has committed there. */
  Map<Integer, Commit> commits = Map.of(0, new Commit(5, "regular-v1:0 blue/id"));

  Map<Integer, Long> endOffsets = Map.of(0, 9L);
  List<FirstRecord> firstRecords = List.of();

  /** By the name of a table or queue. Others were created before the test. */
  final Map<String, Instant> createdAt = new HashMap<>();

  boolean hasTopicIds = true;
  long deletedUnread;
  int secondsWaited;
  boolean deniesCounts;
  boolean deniesTags;
  boolean throttlesTags;
  int groupListings;

  @Override
  public void requireAllVisible() {}

  /** Returns the installation with the default settings but for these names and values. */
  Installation installation(String... overrides) {
    Config config = config(overrides);
    return new Installation(
        config.installation(),
        config.topics().groupId(),
        openTable(config.parking().table()),
        this,
        this,
        name -> {
          if (deniedTables.contains(name)) {
            throw new ConfigurationException("DescribeTable is not allowed");
          }
          return Optional.ofNullable(tables.get(name));
        });
  }

  private static Config config(String... overrides) {
    Map<String, String> values = new HashMap<>();
    values.put("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", "kafka:9092");
    values.put("DELAYLINE_CANCEL", "off");
    for (int i = 0; i < overrides.length; i += 2) {
      values.put("DELAYLINE_" + overrides[i], overrides[i + 1]);
    }
    return new ConfigReader(1L << 30, _ -> Optional.empty()).read(values);
  }

  private InstallationTable openTable(String name) {
    return tables.computeIfAbsent(
        name,
        _ -> {
          var table = new TestTable(new TableItems(name));
          return new InstallationTable(
              name,
              () -> createdAt.getOrDefault(name, Instant.EPOCH),
              table.journal(),
              table.markers(),
              table.checkpoints(),
              table.backlog(),
              table.rows(),
              table.idIndex(),
              table.purges(),
              values ->
                  parsed.computeIfAbsent(
                      values, _ -> RecordedSettings.parse(values).installation()));
        });
  }

  /** Leaves the traces of a replica that has started with these settings, and keeps it running. */
  Installation start(String... overrides) {
    Installation started = installation(overrides);
    InstallationTable table = started.table();
    var claim = new ResourceClaim(started, clock);
    if (recordsOwner) {
      claim.claimTable(true);
    }
    claim.claimQueues(_ -> true);
    clock.advance(Duration.ofMillis(1));
    table
        .journal()
        .put(new JournalEntry.Settings(clock.instant(), config(overrides).recordedValues(), false));
    for (String topic : started.settings().delayTopics()) {
      Instant since =
          table.markers().readTopicLogs().stream()
              .filter(log -> log.topic().equals(topic))
              .map(DelayTopicLog::since)
              .findAny()
              .orElse(Instant.EPOCH);
      table.markers().putTopicLog(new DelayTopicLog(topic, logId(topic), since));
      lags.computeIfAbsent(started.groupId(), _ -> new HashMap<>()).put(topic, 0L);
    }
    if (recordsOwner) {
      guard(started).checkAndRecord();
      new ReplacementMonitor(started, clock, _ -> {}).check();
    }
    members.put(started.groupId(), List.of("10.0.0.7"));
    tick(started);
    return started;
  }

  /** Makes the check of a starting replica. The action runs in each second of its wait. */
  StartCheck.Verdict admit(Installation own, Runnable eachSecond) throws InterruptedException {
    return new StartCheck(own, StartCheck.Caller.REPLICA, clock).run(_ -> {}, pause(eachSecond));
  }

  List<String> refusals(String... settings) throws InterruptedException {
    return admit(installation(settings), () -> {}).refusals();
  }

  /** Runs {@code delayline setup --accept-change}, and returns its output. */
  List<String> accept(Runnable eachSecond, String... settings) throws InterruptedException {
    List<String> out = new ArrayList<>();
    new ChangeAcceptance(
            installation(settings), _ -> lastDueInBucket, out::add, clock, pause(eachSecond))
        .run();
    return out;
  }

  List<String> accept(String... settings) throws InterruptedException {
    return accept(() -> {}, settings);
  }

  private Pause pause(Runnable eachSecond) {
    return time -> {
      clock.advance(time);
      if (++secondsWaited > 900) {
        throw new AssertionError("The wait does not end");
      }
      eachSecond.run();
      return false;
    };
  }

  /** Returns a pause that lets a loop run for this long. */
  Pause runFor(Duration time) {
    Instant end = clock.instant().plus(time);
    return interval -> {
      clock.advance(interval);
      return clock.instant().isAfter(end);
    };
  }

  OffsetGuard guard(Installation own) {
    var guard = new OffsetGuard(own, StartCheck.Caller.REPLICA, clock, _ -> {});
    guard.check();
    return guard;
  }

  /** Like {@link #guard}, but restores the offsets as a starting replica does. */
  OffsetGuard startGuard(Installation own) throws InterruptedException {
    var guard = new OffsetGuard(own, StartCheck.Caller.REPLICA, clock, _ -> {});
    guard.start(pause(() -> {}));
    return guard;
  }

  void tick(Installation running) {
    long second = clock.instant().truncatedTo(ChronoUnit.MINUTES).plusSeconds(900).getEpochSecond();
    running.table().checkpoints().createFrontier(new Frontier(second, 4));
    running.table().checkpoints().raiseFrontier(second);
  }

  /** Does what {@code kafka-consumer-groups.sh --reset-offsets} does. */
  void resetOffsets(String group, String topic) {
    groupsSetByTool.add(group);
    commit(group, topic, commits);
  }

  /** Makes the following calls go to an empty cluster. */
  void switchCluster(String id) {
    cluster = id;
    members.clear();
    lags.clear();
  }

  @Override
  public String clusterId() {
    return cluster;
  }

  @Override
  public List<String> members(String group) {
    return members.getOrDefault(group, List.of());
  }

  @Override
  public Set<String> committedTopics(String group) {
    return lags.getOrDefault(group, Map.of()).keySet();
  }

  @Override
  public Map<Integer, Commit> commits(String group, String topic) {
    return committedTopics(group).contains(topic) ? commits : Map.of();
  }

  @Override
  public void commit(String group, String topic, Map<Integer, Commit> partitions) {
    if (!members(group).isEmpty()) {
      throw new ServiceUnavailableException("The group has members");
    }
    lags.computeIfAbsent(group, _ -> new HashMap<>()).put(topic, 0L);
    commits = partitions;
  }

  @Override
  public Map<Integer, Long> endOffsets(String topic) {
    return endOffsets;
  }

  @Override
  public List<FirstRecord> firstRecordsWithoutOffset(String group, String topic) {
    return committedTopics(group).contains(topic) ? List.of() : firstRecords;
  }

  @Override
  public Optional<Instant> createdAt(String queue) {
    return Optional.of(createdAt.getOrDefault(queue, Instant.EPOCH));
  }

  @Override
  public boolean hasReplicaCommits(String group, Set<String> topics) {
    return !groupsSetByTool.contains(group)
        && committedTopics(group).stream().anyMatch(topics::contains);
  }

  @Override
  public boolean copyOffsets(Set<String> from, String to, Set<String> topics) {
    Map<String, Long> copied = new HashMap<>();
    from.forEach(group -> copied.putAll(lags.getOrDefault(group, Map.of())));
    copied.keySet().retainAll(topics);
    lags.computeIfAbsent(to, _ -> new HashMap<>()).putAll(copied);
    return !copied.isEmpty();
  }

  @Override
  public long deletedUnread(String group, String topic) {
    return deletedUnread;
  }

  @Override
  public String logId(String topic) {
    return cluster + "/" + topic + (hasTopicIds ? "-id" + topicGeneration : "");
  }

  @Override
  public long lag(String group, String topic) {
    return lags.getOrDefault(group, Map.of()).getOrDefault(topic, 0L);
  }

  @Override
  public boolean hasRecords(String topic) {
    return !topic.equals("empty");
  }

  @Override
  public List<TopicReader> readers(Set<String> topics) {
    groupListings++;
    return lags.keySet().stream()
        .flatMap(group ->
            committedTopics(group).stream()
                .filter(topics::contains)
                .map(topic -> new TopicReader(group, topic, !members(group).isEmpty())))
        .toList();
  }

  @Override
  public Optional<String> table(String queue) {
    if (throttlesTags) {
      throw new ServiceUnavailableException("ListQueueTags is throttled");
    }
    if (deniesTags) {
      throw new CallRefusedException("Grant sqs:ListQueueTags");
    }
    return Optional.ofNullable(tags.get(queue));
  }

  @Override
  public void setTable(String queue, String table) {
    tags.put(queue, table);
  }

  @Override
  public Optional<Long> messages(String queue) {
    if (deniesCounts || queue.equals("denied")) {
      throw new CallRefusedException("Grant sqs:GetQueueAttributes");
    }
    return Optional.of(queued.getOrDefault(queue, 0L)).filter(_ -> !queue.equals("hidden"));
  }
}
