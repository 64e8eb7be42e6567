package io.delayline.ops.fact.settings;

import io.delayline.config.Config;
import io.delayline.config.RecordedSettings;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.requests.headers.RequestDecoder;
import io.delayline.model.DurationFormat;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.model.TargetRules;
import io.delayline.model.TopicPatterns;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.source.table.Table;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.MessageDecoder;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The settings that the replicas have, and have had, according to the journal. They never change
 * which cluster, table or delay topics a command uses. Thread-safe.
 */
public final class SettingsTimeline {

  /** A replica records within a few seconds that it accepts requests. */
  private static final Duration ROLLOUT_WAIT = Duration.ofSeconds(10);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private record Rules(Config config, RequestDecoder decoder) {
    static Rules of(Config config) {
      return new Rules(config, config.recordDecoder());
    }
  }

  /** The rules are empty if only a later release can read the settings. */
  private record Period(SettingsJournal.Period times, Supplier<Optional<Rules>> rules) {}

  private final CommandSettings own;
  private final SettingsJournal journal;
  private final List<Period> periods = new ArrayList<>();

  /** By the time at which a replica first had them. */
  private final NavigableMap<Instant, Period> byStart = new TreeMap<>();

  private final Config config;
  private final RequestDecoder ownDecoder;
  private final RequestDecoder latestDecoder;
  private final Optional<String> whyUnknown;
  private final Optional<RuntimeException> failure;

  private SettingsTimeline(
      CommandSettings own,
      SettingsJournal journal,
      Function<JournalEntry.Settings, Optional<Rules>> rules,
      Config config,
      Optional<String> whyUnknown,
      Optional<RuntimeException> failure) {
    this.own = own;
    this.journal = journal;
    for (SettingsJournal.Period times : journal.periods()) {
      periods.add(new Period(times, new Lazy<>(() -> rules.apply(times.entry()))));
      byStart.put(times.entry().at(), periods.getLast());
    }
    this.config = config;
    this.ownDecoder = own.config().recordDecoder();
    this.latestDecoder = config.recordDecoder().withLongestHorizon();
    this.whyUnknown = whyUnknown;
    this.failure = failure;
  }

  /**
   * Reads the journal. A failure only makes the settings unknown. They also count as unknown if the
   * table belongs to another installation, which can happen with the default table name.
   *
   * @param delayTopics those that the command uses
   */
  public static SettingsTimeline read(Table table, CommandSettings own, Set<String> delayTopics) {
    // A sender may have only Kafka, and must not wait for the search for an EC2 instance's region.
    if (!table.isConfigured()) {
      return unknown(own, "No AWS region is set. Set AWS_REGION and DELAYLINE_TABLE.");
    }
    SettingsJournal journal;
    try {
      journal = SettingsJournal.read(table.stores().journal());
    } catch (ConfigurationException | ServiceUnavailableException e) {
      return unknown(own, String.valueOf(e.getMessage()), Optional.of(e));
    }
    return of(journal, own, delayTopics);
  }

  /** Like {@link #read}, for the journal's entries, oldest first. */
  public static SettingsTimeline of(
      List<JournalEntry.Settings> entries, CommandSettings own, Set<String> delayTopics) {
    return of(SettingsJournal.of(entries), own, delayTopics);
  }

  private static SettingsTimeline of(
      SettingsJournal journal, CommandSettings own, Set<String> delayTopics) {
    String table = own.config().parking().table();
    if (journal.periods().isEmpty()) {
      return unknown(own, "No replica has recorded its settings in table %s.".formatted(table));
    }
    Config replicas;
    try {
      replicas = configOf(journal.periods().getLast().entry(), own);
    } catch (ConfigurationException e) {
      return unknown(own, String.valueOf(e.getMessage()));
    }
    Function<JournalEntry.Settings, Optional<Rules>> rules = entry -> rulesOf(entry, own);
    if (Collections.disjoint(replicas.topics().delayTopics(), delayTopics)) {
      String cause =
          "The replicas of table %s read %s, and not %s. Check DELAYLINE_TABLE and DELAYLINE_TOPIC."
              .formatted(table, replicas.topics().delayTopics(), delayTopics);
      return new SettingsTimeline(
          own, journal, rules, own.config(), Optional.of(cause), Optional.empty());
    }
    Config merged = withTopics(replicas, own.config().topics());
    return new SettingsTimeline(own, journal, rules, merged, Optional.empty(), Optional.empty());
  }

  private static SettingsTimeline unknown(CommandSettings own, String cause) {
    return unknown(own, cause, Optional.empty());
  }

  private static SettingsTimeline unknown(
      CommandSettings own, String cause, Optional<RuntimeException> failure) {
    return new SettingsTimeline(
        own,
        SettingsJournal.EMPTY,
        _ -> Optional.empty(),
        own.config(),
        Optional.of(cause),
        failure);
  }

  /**
   * Returns the timeline for a recovery, whose own settings are the shell's, and the replicas'
   * latest where the shell has none.
   *
   * @param reader validates settings by variable name, and throws for any that it cannot read
   */
  public static SettingsTimeline forRecovery(
      SettingsJournal journal,
      Map<String, String> shell,
      Function<Map<String, String>, Config> reader) {
    Map<JournalEntry.Settings, Rules> recorded = new HashMap<>();
    Map<String, String> values = new HashMap<>();
    for (SettingsJournal.Period period : journal.periods()) {
      values = CommandSettings.replace(shell, period.entry());
      recorded.put(period.entry(), Rules.of(reader.apply(values)));
    }
    values.putAll(shell);
    // As for a replica, no setting makes a recovery ignore the cancels that the table has had.
    Predicate<Config> honoursCancels = each -> each.cancellation().mode().honoursMarkers();
    if (!honoursCancels.test(reader.apply(values))
        && recorded.values().stream().map(Rules::config).anyMatch(honoursCancels)) {
      values.put("DELAYLINE_CANCEL", "obey");
    }
    var own = new CommandSettings(Map.copyOf(values), reader.apply(values));
    return new SettingsTimeline(
        own,
        journal,
        entry -> Optional.ofNullable(recorded.get(entry)),
        own.config(),
        Optional.empty(),
        Optional.empty());
  }

  /**
   * Reads the settings for a command that sends requests. While cancellation is turning on, it
   * waits briefly, because the replicas may accept requests before the journal says so.
   */
  public static SettingsTimeline forRequests(Supplier<SettingsTimeline> read) {
    return forRequests(read, Deadline.after(ROLLOUT_WAIT), POLL_INTERVAL);
  }

  static SettingsTimeline forRequests(
      Supplier<SettingsTimeline> read, Deadline deadline, Duration pause) {
    SettingsTimeline settings = read.get();
    while (settings.config.cancellation().mode() == Config.CancelMode.TURNING_ON
        && !deadline.hasPassed()) {
      Deadline.after(pause).await();
      settings = read.get();
    }
    return settings;
  }

  private static Config configOf(JournalEntry.Settings entry, CommandSettings own) {
    Config config = own.withRecorded(entry).config();
    return RecordedSettings.isTurningOn(entry.values())
        ? config.withCancellation(Config.CancelMode.TURNING_ON, config)
        : config;
  }

  private static Optional<Rules> rulesOf(JournalEntry.Settings entry, CommandSettings own) {
    try {
      return Optional.of(Rules.of(configOf(entry, own)));
    } catch (ConfigurationException _) {
      return Optional.empty();
    }
  }

  private static Config withTopics(Config config, Config.TopicSettings topics) {
    return new Config(
        topics,
        config.rules(),
        config.shortDelay(),
        config.burst(),
        config.parking(),
        config.tier(),
        config.cancellation(),
        config.inFlight(),
        config.service(),
        config.metrics(),
        config.scaling(),
        config.kafka(),
        config.recordedValues());
  }

  /**
   * Like {@link #read}, for a command that needs the table anyway. It throws a failure, and also
   * waits for the search for an EC2 instance's region.
   */
  public static SettingsTimeline require(Table table, CommandSettings own) {
    return of(
        SettingsJournal.read(table.stores().journal()), own, own.config().topics().delayTopics());
  }

  /** Throws the failure of the journal's read, for a command that needs the table anyway. */
  public SettingsTimeline requireTable() {
    if (failure.isPresent()) {
      throw failure.get();
    }
    return this;
  }

  /** The replicas' latest settings with the command's topics, or the command's own if unknown. */
  public Config config() {
    return config;
  }

  /** Tells a sender why the replicas' settings are unknown. Empty if they are known. */
  public Optional<String> warning() {
    return whyUnknown.map(cause ->
        "The replicas' settings are unknown, so not every rejection can be predicted. " + cause);
  }

  /** The replicas' latest settings with their own topics, or the command's if there are none. */
  public Config latest() {
    return rulesAt(Instant.MAX).map(Rules::config).orElse(own.config());
  }

  /** The command's own settings, and then all that the replicas have had, oldest first. */
  public Stream<Config> all() {
    return Stream.concat(Stream.of(own.config()), rules(_ -> true).map(Rules::config));
  }

  /** The recorded settings that were in effect at or after this time. */
  public Stream<Config> since(Instant time) {
    return rules(period -> period.to().isAfter(time)).map(Rules::config);
  }

  /** Whether the journal has the settings of every replica that ran at this time. */
  public boolean areKnownAt(Instant time) {
    return !time.isBefore(journal.knownFrom()) && time.isBefore(journal.knownUntil());
  }

  public CommandSettings own() {
    return own;
  }

  public RequestDecoder ownDecoder() {
    return ownDecoder;
  }

  /** The dead-letter topics of the command's settings, and of the replicas' retry policies. */
  public Set<String> deadLetterTopics() {
    Set<String> topics = new TreeSet<>(own.config().deadLetterTopics());
    topics.addAll(config.deadLetterTopics());
    return topics;
  }

  /** Returns the decoder for a record that is sent now. It is lenient if the rules are unknown. */
  public RequestDecoder newRecordDecoder() {
    return whyUnknown.isEmpty() ? latest().recordDecoder() : lenientDecoder();
  }

  /** Returns a decoder that has every feature on, and allows any target and delay. */
  public RequestDecoder lenientDecoder() {
    var targets =
        new TargetRules(config.topics().delayTopics(), config.deadLetterTopics(), List.of("*"));
    var messages =
        new MessageDecoder(
            targets, config.rules().levels(), DurationFormat.LONGEST, config.rules().retries());
    return new RequestDecoder(messages, true).withIdIndex(TopicPatterns.ALL);
  }

  /** Decodes a record of a delay topic by the settings of its time. */
  public DecodedRecord decode(SourceRecord record) {
    return rulesAt(record.timestamp())
        .map(Rules::decoder)
        .orElse(latestDecoder)
        .decode(record, record.timestamp());
  }

  /**
   * Like {@link #decode}, for a record that the replicas may have accepted although the settings of
   * its time reject it, because they read it later.
   */
  public DecodedRecord decodeAccepted(SourceRecord record) {
    DecodedRecord decoded = decode(record);
    return decoded instanceof DecodedRecord.Rejected
        ? latestDecoder.decode(record, record.timestamp())
        : decoded;
  }

  /** Returns all decoders that may have read a record with this timestamp, oldest first. */
  public Stream<RequestDecoder> decodersOf(Instant written) {
    return decoders(written, period -> !written.isBefore(period.from()));
  }

  /** Like {@link #decodersOf}, for a record that may have been read at any time until now. */
  public Stream<RequestDecoder> decodersSince(Instant written) {
    return decoders(written, _ -> true);
  }

  private Stream<RequestDecoder> decoders(
      Instant written, Predicate<SettingsJournal.Period> mayHaveRead) {
    return Stream.concat(
        rules(mayHaveRead.and(period -> written.isBefore(period.to()))).map(Rules::decoder),
        areKnownAt(written) ? Stream.empty() : Stream.of(ownDecoder));
  }

  private Stream<Rules> rules(Predicate<SettingsJournal.Period> isWanted) {
    return periods.stream()
        .filter(period -> isWanted.test(period.times()))
        .flatMap(period -> period.rules().get().stream());
  }

  private Optional<Rules> rulesAt(Instant time) {
    return Optional.ofNullable(byStart.floorEntry(time))
        .or(() -> Optional.ofNullable(byStart.firstEntry()))
        .flatMap(entry -> entry.getValue().rules().get());
  }
}
