package io.delayline.ops.fact.settings;

import io.delayline.adapter.aws.AwsClientFactory;
import io.delayline.config.Config;
import io.delayline.config.RecordedSettings;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.JournalStore;
import io.delayline.feature.requests.headers.RequestDecoder;
import io.delayline.model.DurationFormat;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.TargetRules;
import io.delayline.model.TopicPatterns;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.relay.headers.MessageDecoder;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The rules by which the replicas accept records, from the settings that they last recorded in the
 * journal. They never change which cluster, table or delay topics a command uses.
 *
 * @param client has the replicas' rules, or the command's own if those are unknown
 * @param decoder if the rules are unknown, has every feature on, and allows any target and delay
 * @param warning why the rules are unknown; empty if they are known
 */
public record ReplicaRules(
    DeploymentClient client, RequestDecoder decoder, Optional<String> warning)
    implements AutoCloseable {
  /** A replica records within a few seconds that it accepts requests. */
  private static final Duration ROLLOUT_WAIT = Duration.ofSeconds(10);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /**
   * Reads the rules for a command that sends requests. While cancellation is turning on, it waits
   * briefly, because the replicas may accept requests before the journal says so.
   */
  public static ReplicaRules forRequests(Supplier<ReplicaRules> read) {
    return forRequests(read, Deadline.after(ROLLOUT_WAIT), POLL_INTERVAL);
  }

  static ReplicaRules forRequests(Supplier<ReplicaRules> read, Deadline deadline, Duration pause) {
    ReplicaRules rules = read.get();
    while (rules.client.config().cancellation().mode() == Config.CancelMode.TURNING_ON
        && !deadline.hasPassed()) {
      rules.close();
      Deadline.after(pause).await();
      rules = read.get();
    }
    return rules;
  }

  /** Reads the rules for the command's delay topics. A failure only makes them unknown. */
  public static ReplicaRules read(DeploymentClient own) {
    return read(own, own.config().topics().delayTopics());
  }

  /** Like {@link #read(DeploymentClient)}, for a command that writes to these delay topics. */
  public static ReplicaRules read(DeploymentClient own, Set<String> delayTopics) {
    // A sender may have only Kafka, and must not wait for the search for an EC2 instance's region.
    if (!AwsClientFactory.hasConfiguredRegion()) {
      return unknown(own, "No AWS region is set. Set AWS_REGION and DELAYLINE_TABLE.");
    }
    try {
      return from(own.table().journal(), own, delayTopics);
    } catch (ConfigurationException | ServiceUnavailableException e) {
      return unknown(own, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Reads the rules from the journal. They count as unknown if the table belongs to another
   * installation, which can happen if the command uses the default table name.
   */
  public static ReplicaRules from(
      JournalStore journal, DeploymentClient own, Set<String> delayTopics) {
    String table = own.config().parking().table();
    List<JournalEntry.Settings> history = journal.read(JournalEntry.Settings.class, Instant.EPOCH);
    if (history.isEmpty()) {
      return unknown(own, "No replica has recorded its settings in table %s.".formatted(table));
    }
    Config replicas = DeploymentClient.readConfig(replace(own.settings(), history.getLast()));
    if (RecordedSettings.isTurningOn(history.getLast().values())) {
      replicas = replicas.withCancellation(Config.CancelMode.TURNING_ON, replicas);
    }
    if (Collections.disjoint(replicas.topics().delayTopics(), delayTopics)) {
      return unknown(
          own,
          "The replicas of table %s read %s, and not %s. Check DELAYLINE_TABLE and DELAYLINE_TOPIC."
              .formatted(table, replicas.topics().delayTopics(), delayTopics));
    }
    return new ReplicaRules(own.withRulesOf(replicas), replicas.recordDecoder(), Optional.empty());
  }

  /** Returns a decoder that has every feature on, and allows any target and delay. */
  public static RequestDecoder lenientDecoder(Config config) {
    var targets =
        new TargetRules(config.topics().delayTopics(), config.deadLetterTopics(), List.of("*"));
    var messages =
        new MessageDecoder(
            targets, config.rules().levels(), DurationFormat.LONGEST, config.rules().retries());
    return new RequestDecoder(messages, true).withIdIndex(TopicPatterns.ALL);
  }

  private static ReplicaRules unknown(DeploymentClient own, String cause) {
    Config config = own.config();
    return new ReplicaRules(
        own.withRulesOf(config),
        lenientDecoder(config),
        Optional.of(
            "The replicas' settings are unknown, so not every rejection can be predicted. "
                + cause));
  }

  /**
   * Returns the command's settings, with every setting that replicas record taken from the journal
   * entry.
   */
  public static Map<String, String> replace(Map<String, String> own, JournalEntry.Settings entry) {
    Map<String, String> values = new HashMap<>(own);
    values.keySet().removeIf(RecordedSettings::includes);
    // Only known settings are copied, so that a journal entry cannot change how this command
    // connects.
    values.putAll(RecordedSettings.ofEntry(entry.values()));
    return values;
  }

  @Override
  public void close() {
    client.close();
  }
}
