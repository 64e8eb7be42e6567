package io.delayline.feature.installation;

import io.delayline.feature.installation.InstallationTable.RecordedPeriod;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.runtime.AccessRejectedException;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Decides which faults of the topics refuse a start, for the replica itself and for {@code
 * delayline check}. It changes nothing, so it runs before the replica claims the table.
 *
 * <p>A fault refuses only what is new: a name that no replica has run with, or an installation that
 * has never run. Refusing anything else would stop the delivery of the waiting messages.
 *
 * @param deadLetterTopics reads the dead-letter topics from the values of a settings entry
 * @param refusesUnsafe false if the first start only warns of an unsafe delay topic
 */
public record TopicCheck(
    Installation own,
    Function<Map<String, String>, Set<String>> deadLetterTopics,
    boolean refusesUnsafe,
    InstantSource wall) {

  /** How long after its addition an unsafe delay topic is a problem for a starting replica. */
  private static final Duration NEW_TOPIC_AGE = Duration.ofDays(1);

  /** The faults, by their consequence. A replica starts in spite of problems, and reports them. */
  public record Verdict(
      List<TopicFault> refusals, List<TopicFault> problems, List<TopicFault> warnings) {
    /** Returns a line for each refusal. */
    public List<String> reasons() {
      return refusals.stream()
          .map(fault ->
              fault.kind() == TopicFault.Kind.UNSAFE_DELAY_TOPIC
                  ? fault.message()
                      + " If the cluster allows no such change, start the first replica with"
                      + " DELAYLINE_SHARED_RESOURCES=warn."
                  : fault.message())
          .toList();
    }

    /** Throws an {@link AccessRejectedException} if a permission may yet arrive. */
    public void throwIfRefused() {
      if (refusals.stream().anyMatch(TopicFault::isDenial)) {
        throw new AccessRejectedException(String.join(" ", reasons()));
      }
      if (!refusals.isEmpty()) {
        throw new ConfigurationException(reasons());
      }
    }
  }

  private enum Consequence {
    REFUSAL,
    PROBLEM,
    WARNING
  }

  /**
   * Reads the table and the group only if there is a fault.
   *
   * @throws io.delayline.model.ServiceUnavailableException if a reading fails, but may succeed
   *     later
   */
  public Verdict run(List<TopicFault> faults) {
    var grouped = faults.stream().collect(Collectors.groupingBy(this::consequence));
    return new Verdict(
        grouped.getOrDefault(Consequence.REFUSAL, List.of()),
        grouped.getOrDefault(Consequence.PROBLEM, List.of()),
        grouped.getOrDefault(Consequence.WARNING, List.of()));
  }

  private Consequence consequence(TopicFault fault) {
    String topic = fault.topic();
    return switch (fault.kind()) {
      case UNSAFE_DELAY_TOPIC -> ofUnsafe(topic);
      case MISSING_DELAY_TOPIC ->
          problemIf(() -> formerDelayTopics().contains(topic) && isSameCluster());
      // Dead letters wait until their topic accepts them.
      case MISSING_DEAD_LETTER_TOPIC, DENIED_DEAD_LETTER_TOPIC ->
          problemIf(() -> hadDeadLetterTopic(topic));
      case UNDERSIZED_DEAD_LETTER_TOPIC ->
          problemIf(() ->
              hadDeadLetterTopic(topic)
                  && formerDelayTopics().containsAll(own.settings().delayTopics()));
      case UNAVAILABLE_EVENTS_TOPIC -> Consequence.PROBLEM;
      case DENIED_DELAY_TOPIC, OVERSIZED_DELAY_TOPIC -> Consequence.REFUSAL;
    };
  }

  private Consequence ofUnsafe(String topic) {
    if (refusesUnsafe && isKnownThat(this::isFirstStart)) {
      return Consequence.REFUSAL;
    }
    return isKnownThat(() -> isRecentlyAdded(topic)) ? Consequence.PROBLEM : Consequence.WARNING;
  }

  private static Consequence problemIf(BooleanSupplier wasInUse) {
    return isKnownThat(wasInUse) ? Consequence.PROBLEM : Consequence.REFUSAL;
  }

  /** A denied or malformed reading shows nothing, and will not succeed later. */
  private static boolean isKnownThat(BooleanSupplier reading) {
    try {
      return reading.getAsBoolean();
    } catch (RuntimeException e) {
      if (Findings.isTransient(e)) {
        throw e;
      }
      return false;
    }
  }

  /** A recovered table has no settings and no owner, but it has a frontier. */
  private boolean isFirstStart() {
    return own.table().isUnused()
        && own.groups().committedTopics(own.groupId()).isEmpty()
        && own.groups().members(own.groupId()).isEmpty();
  }

  private boolean isRecentlyAdded(String topic) {
    Instant recently = wall.instant().minus(NEW_TOPIC_AGE);
    return own.table().history().stream()
        .takeWhile(period -> !period.settings().delayTopics().contains(topic))
        .anyMatch(period -> period.until().isAfter(recently));
  }

  /** A topic that another cluster lacks shows that the brokers are wrong. */
  private boolean isSameCluster() {
    return own.table().owner().stream()
        .allMatch(owner -> owner.cluster().equals(own.groups().clusterId()));
  }

  /** All entries count, because the latest may be those of an abandoned deployment. */
  private Set<String> formerDelayTopics() {
    return own.table().history().stream()
        .map(RecordedPeriod::settings)
        .flatMap(settings -> settings.delayTopics().stream())
        .collect(Collectors.toSet());
  }

  private boolean hadDeadLetterTopic(String topic) {
    return own.table().journal().read(JournalEntry.Settings.class, Instant.EPOCH).stream()
        .anyMatch(
            entry -> isKnownThat(() -> deadLetterTopics.apply(entry.values()).contains(topic)));
  }
}
