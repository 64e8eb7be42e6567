package io.delayline.config;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toCollection;

import io.delayline.feature.installation.InstallationSettings;
import io.delayline.feature.requests.headers.RequestDecoder;
import io.delayline.feature.requests.marker.MarkerLimits;
import io.delayline.feature.requests.watermark.CancelPolicy;
import io.delayline.model.PartitionerRule;
import io.delayline.model.RetryPolicy;
import io.delayline.model.Route;
import io.delayline.model.TargetRules;
import io.delayline.model.TopicPatterns;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.ValidatingCheckpointStore;
import io.delayline.relay.checkpoint.ValidatingCheckpointStore.PlausibleRange;
import io.delayline.relay.headers.MessageDecoder;
import io.delayline.relay.payload.PayloadWriter;
import io.delayline.runtime.AwsPrices;
import io.delayline.runtime.ClockSkewMonitor;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The validated configuration. {@link ConfigReader} builds it from {@link ConfigKeys}.
 *
 * @param recordedValues the unparsed values of the {@link RecordedSettings} that are set, or that
 *     {@link #withCancellation} has supplied
 */
public record Config(
    TopicSettings topics,
    RecordRules rules,
    ShortDelaySettings shortDelay,
    BurstSettings burst,
    ParkingSettings parking,
    TierSettings tier,
    CancellationSettings cancellation,
    InFlightLimits inFlight,
    ProcessSettings service,
    MetricSettings metrics,
    ScalingSettings scaling,
    KafkaProperties kafka,
    Map<String, String> recordedValues) {

  /** At most 4 hours, which is well within the shortest TTL grace period of one day. */
  private static final int ROW_RETENTION_IN_SHORT_DELAYS = 16;

  /** The dead-letter topics of all delay topics and retry policies. */
  public Set<String> deadLetterTopics() {
    Set<String> all = new HashSet<>(topics.deadLetterTopics());
    all.addAll(rules.deadLetterTopics());
    return all;
  }

  /** The events topic and the dead-letter topics of the retry policies. */
  public Set<String> auxiliaryTopics() {
    Set<String> all = new HashSet<>(rules.deadLetterTopics());
    cancellation.eventsTopic().ifPresent(all::add);
    return all;
  }

  public InstallationSettings installation() {
    return new InstallationSettings(
        topics.groupId(),
        topics.delayTopics(),
        rules.topicTargets(),
        rules.horizon(),
        shortDelay.delayQueue(),
        burst.queue(),
        parking.tickQueue(),
        tier.bucket(),
        tier.bucket().isPresent() && tier.writes(),
        parking.ttlGrace(),
        parking.tickPeriod(),
        shortDelay.limits());
  }

  public TargetRules targetRules() {
    return new TargetRules(
        topics.delayTopics(),
        deadLetterTopics(),
        rules.targetsAllowed(),
        rules.topicTargets(),
        cancellation.eventsTopic());
  }

  /** Creates a monitor of this machine's clock. */
  public ClockSkewMonitor newSkewMonitor() {
    return new ClockSkewMonitor(InstantSource.system(), System::nanoTime, service.maxClockSkew());
  }

  /** Adds the plausibility checks that every reader of the checkpoint must apply. */
  public CheckpointStore validating(
      CheckpointStore store, InstantSource wall, ClockSkewMonitor clock) {
    var bounds = PlausibleRange.of(rules.horizon(), parking.ttlGrace(), shortDelay.shortDelayMax());
    return new ValidatingCheckpointStore(store, wall, clock, bounds);
  }

  /** Returns the value of {@code DELAYLINE_CANCEL}, unless it is left to the table. */
  public Optional<CancelMode> chosenCancelMode() {
    return Optional.of(cancellation.mode())
        .filter(_ -> recordedValues.containsKey(ConfigKeys.CANCEL.variable()));
  }

  /**
   * Returns these settings with the two values that depend on the table, and records both.
   *
   * @param previous the settings that supply the id index if it is not set
   * @throws io.delayline.runtime.ConfigurationException if the cancel window is too short
   */
  public Config withCancellation(CancelMode mode, Config previous) {
    String index = ConfigKeys.ID_INDEX.variable();
    String byDefault = previous.cancellation.idIndex().isEmpty() ? "off" : "on";
    Map<String, String> values = new TreeMap<>(recordedValues);
    values.put(ConfigKeys.CANCEL.variable(), mode.recordedAs);
    values.remove(RecordedSettings.TURNING_ON);
    if (mode == CancelMode.TURNING_ON) {
      values.put(RecordedSettings.TURNING_ON, "1");
    }
    values.putIfAbsent(index, previous.recordedValues.getOrDefault(index, byDefault));
    CancellationSettings parsed = RecordedSettings.parse(values).cancellation();
    return new Config(
        topics,
        rules,
        shortDelay,
        burst,
        parking,
        tier,
        new CancellationSettings(
            mode,
            parsed.window(),
            parsed.maxWait(),
            parsed.eventsTopic(),
            parsed.history(),
            parsed.idIndex()),
        inFlight,
        service,
        metrics,
        scaling,
        kafka,
        Collections.unmodifiableMap(values));
  }

  public CancelPolicy cancelPolicy() {
    Duration retention = parking.ttlGrace().plus(PayloadWriter.EXTRA_RETENTION);
    return new CancelPolicy(
        cancellation.window(),
        service.maxClockSkew(),
        retention,
        parking.tickPeriod(),
        inFlight.markers());
  }

  /**
   * How long a promoted row stays in the table at least, counted from its promotion. A recovery
   * finds in these rows what a lost queue held. The TTL counts from the due time, so a row that was
   * promoted late can expire sooner.
   */
  public Duration promotedRowRetention() {
    return parking.deletesItems()
        ? shortDelay.shortDelayMax().multipliedBy(ROW_RETENTION_IN_SHORT_DELAYS)
        : parking.ttlGrace();
  }

  /** Creates the decoder that a replica with these settings uses. */
  public RequestDecoder recordDecoder() {
    return new RequestDecoder(messageDecoder(), cancellation.mode().acceptsCancels())
        .withIdIndex(cancellation.idIndex());
  }

  /** Creates a decoder that knows no cancels, replacements or series. */
  public MessageDecoder messageDecoder() {
    return new MessageDecoder(targetRules(), rules.levels(), rules.horizon(), rules.retries());
  }

  /**
   * The consumed topics and their consumer group.
   *
   * @param deadLetterByDelayTopic the dead-letter topic of each delay topic, in configured order
   * @param quotedGroupId the group as written, if it had quotes; it may have offsets from an
   *     earlier release
   */
  public record TopicSettings(
      Map<String, String> deadLetterByDelayTopic, String groupId, Optional<String> quotedGroupId) {
    public TopicSettings {
      deadLetterByDelayTopic =
          Collections.unmodifiableMap(new LinkedHashMap<>(deadLetterByDelayTopic));
    }

    /**
     * The other names under which an earlier release may have committed offsets. It kept quotes,
     * and without a locale it replaced each byte of a variable that is not ASCII.
     */
    public List<String> earlierGroupIds() {
      return Stream.concat(quotedGroupId.stream(), Stream.of(groupId))
          .flatMap(name -> Stream.of(name, new String(name.getBytes(UTF_8), US_ASCII)))
          .filter(name -> !name.equals(groupId))
          .distinct()
          .toList();
    }

    /** The dead-letter topic of each delay topic, in the order given. */
    public SequencedMap<String, String> inOrder() {
      return new LinkedHashMap<>(deadLetterByDelayTopic);
    }

    /** The delay topics, in the order given. */
    public Set<String> delayTopics() {
      return deadLetterByDelayTopic.keySet();
    }

    /** The dead-letter topics; several delay topics may share one. */
    public Set<String> deadLetterTopics() {
      return Set.copyOf(deadLetterByDelayTopic.values());
    }
  }

  /**
   * Rules for the headers of incoming records.
   *
   * @param targetsAllowed globs of target topics
   * @param topicTargets the allow-list of every delay topic, or of none
   * @param levels the delays selected by {@code delay-level}, starting at level 1
   * @param horizon how far ahead a record may be due
   * @param targetGrace how long to wait for a missing target topic
   * @param retries retry policies by their {@code delay-retry} name
   */
  public record RecordRules(
      List<String> targetsAllowed,
      Map<String, TopicPatterns> topicTargets,
      List<Duration> levels,
      Duration horizon,
      Duration targetGrace,
      Map<String, RetryPolicy> retries) {
    public RecordRules {
      retries = Map.copyOf(retries);
    }

    /** The dead-letter topics that retry policies name explicitly. */
    public Set<String> deadLetterTopics() {
      return retries.values().stream()
          .flatMap(policy -> policy.deadLetterTopic().stream())
          .collect(toCollection(TreeSet::new));
    }
  }

  /**
   * Settings of the short path through SQS.
   *
   * @param delayQueue the queue's name or URL
   * @param lead messages due within this time are held in memory
   * @param shortDelayMax the longest SQS delay, in whole seconds up to 900; messages due later are
   *     parked
   * @param bundleBytes the target size of an encoded bundle
   */
  public record ShortDelaySettings(
      String delayQueue, Duration lead, Duration shortDelayMax, int bundleBytes) {
    public Route.Limits limits() {
      return new Route.Limits(lead, shortDelayMax);
    }
  }

  /**
   * Settings of the burst queue.
   *
   * @param queue its name or URL; empty if bursts use the delay queue
   * @param writes whether bursts are sent to it; it is drained in either case
   */
  public record BurstSettings(Optional<String> queue, boolean writes) {}

  /**
   * Settings of the parked path through DynamoDB.
   *
   * @param tickQueue the FIFO queue's name or URL
   * @param tickPeriod how often a tick raises the frontier, in whole seconds. At most the 5-minute
   *     SQS deduplication interval, or a replica that starts late in a period would cause a
   *     duplicate tick
   * @param tickVisibility the longest time that a failed replica blocks a tick or an assignment, in
   *     whole seconds up to the SQS limit of 12 h
   * @param ttlGrace how long a row is kept after its due time; a longer outage loses messages
   */
  public record ParkingSettings(
      String table,
      String tickQueue,
      Duration tickPeriod,
      Duration tickVisibility,
      Duration ttlGrace,
      CleanupMode cleanup) {
    public boolean deletesItems() {
      return cleanup == CleanupMode.DELETE;
    }
  }

  /**
   * Settings of the S3 tier.
   *
   * @param bucket empty disables the tier
   * @param writes whether new records may go to S3; those that are there are read in either case
   */
  public record TierSettings(Optional<String> bucket, boolean writes) {}

  /** How promoted rows are removed. */
  public enum CleanupMode {
    /** The relay deletes them, which costs as many write units as writing them. */
    DELETE,

    /** DynamoDB TTL deletes them free of charge, some time after the grace period. */
    TTL
  }

  /**
   * Cancellation and event settings. Unless they are set, the mode and the id index are those of a
   * new table until {@link #withCancellation} replaces them.
   *
   * @param window cancellation closes this long before a message is due
   * @param maxWait the longest that a message waits for intake to read its cancel; empty if there
   *     is no limit
   * @param eventsTopic receives cancel results and, with {@code history}, all lifecycle events
   * @param idIndex the targets whose messages are indexed by id
   */
  public record CancellationSettings(
      CancelMode mode,
      Duration window,
      Optional<Duration> maxWait,
      Optional<String> eventsTopic,
      boolean history,
      TopicPatterns idIndex) {
    public boolean waitsForIntake() {
      return mode != CancelMode.OFF && maxWait.map(Duration::isPositive).orElse(true);
    }
  }

  /** Whether records may cancel and replace others. */
  public enum CancelMode {
    /** Cancel records are rejected and cancel markers are not read. */
    OFF("off"),

    /** Cancel records are rejected, but markers written by other replicas are honoured. */
    OBEY("obey"),

    /** Like {@link #OBEY} until every replica honours markers, and then like {@link #ON}. */
    TURNING_ON("obey"),

    /** Cancel records are accepted and markers are honoured. */
    ON("on");

    private final String recordedAs;

    CancelMode(String recordedAs) {
      this.recordedAs = recordedAs;
    }

    public boolean honoursMarkers() {
      return this != OFF;
    }

    public boolean acceptsCancels() {
      return this == ON;
    }
  }

  /**
   * Back-pressure limits. Intake and drain (the two sides) each have their own budget.
   *
   * @param uncommittedPerPartition uncommitted records at which a partition is paused; one poll may
   *     exceed it
   */
  public record InFlightLimits(
      int recordsPerSide, long bytesPerSide, int uncommittedPerPartition, MarkerLimits markers) {}

  /**
   * Process settings.
   *
   * @param httpPort 0 selects a free port
   * @param maxClockSkew processing pauses above this skew
   * @param shutdownBudget the longest time from SIGTERM to exit
   * @param prices used for the cost estimate in {@code /api/status}
   */
  public record ProcessSettings(
      InetAddress httpBindAddress,
      Optional<InetAddress> httpAdvertisedAddress,
      int httpPort,
      Duration maxClockSkew,
      Duration shutdownBudget,
      AwsPrices prices,
      SharingPolicy sharedResources) {
    public boolean refusesSharedResources() {
      return sharedResources == SharingPolicy.REFUSE;
    }

    public InetSocketAddress httpAddress() {
      return new InetSocketAddress(httpBindAddress, httpPort);
    }
  }

  /** What a starting replica does if another running installation uses one of its resources. */
  public enum SharingPolicy {
    REFUSE,
    WARN
  }

  /**
   * Metric settings.
   *
   * @param cloudwatchNamespace empty disables publishing to CloudWatch
   * @param targets target topics with their own delivery counters
   */
  public record MetricSettings(
      Optional<String> cloudwatchNamespace, MetricSet published, List<String> targets) {}

  /** The metrics that are published to CloudWatch. */
  public enum MetricSet {
    ALL,
    ALARMS
  }

  /**
   * Settings of the forecast of needed replicas.
   *
   * @param maxReplicas empty if the limit of auto scaling is unknown
   * @param replicaRate the records per second that one replica delivers in a burst
   */
  public record ScalingSettings(Optional<Integer> maxReplicas, int replicaRate) {}

  /**
   * Kafka client properties, by their Kafka names.
   *
   * @param common applies to all clients and includes {@code bootstrap.servers}
   * @param deliveryTimeout the producers' {@code delivery.timeout.ms}
   * @param partitioners the first rule that matches a target applies
   */
  public record KafkaProperties(
      Map<String, String> common,
      Map<String, String> consumer,
      Map<String, String> producer,
      Map<String, String> admin,
      Duration deliveryTimeout,
      List<PartitionerRule> partitioners) {}
}
