package io.delayline.ops.action.resend;

import io.delayline.adapter.kafka.consumer.KafkaRecordReader;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.base.RecordView;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.fact.settings.ReplicaRules;
import io.delayline.ops.source.TopicScanner;
import io.delayline.ops.source.TopicScanner.ScanLimit;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Lists, shows, resends and dismisses a deployment's dead letters. */
public record DeadLetterQuery(DeploymentClient client) {
  private static final ScanLimit PAGE_SCAN = new ScanLimit(50_000, Duration.ofSeconds(3));

  /** How many dead letters a dismissal or its undo applies to, and how many it has changed. */
  public record DismissResult(int selected, int changed) {}

  /** Returns a page from a bounded scan of the newest records of each dead-letter topic. */
  public DeadLetterPage page(DeadLetterFilter filter, @Nullable String cursor, int limit) {
    Instant asOf = Instant.now();
    return DeadLetterPage.of(newest(filter), cursor, limit, asOf);
  }

  /**
   * Returns the newest matches, with the totals of all. It keeps no other dead letter, and so reads
   * the topics a second time if they have markers, which follow their dead letters.
   */
  public DeadLetterPage summary(DeadLetterFilter filter, int limit, Instant asOf) {
    ResendMarkers markers = ResendMarkers.ofAllDeadLetters();
    DeadLetterTally tally = tally(filter, limit, markers, markers::read);
    return (markers.isEmpty() ? tally : tally(filter, limit, markers, _ -> {})).toPage(asOf, true);
  }

  private DeadLetterTally tally(
      DeadLetterFilter filter, int limit, ResendMarkers markers, Consumer<SourceRecord> others) {
    var tally = new DeadLetterTally(null, limit);
    Predicate<SourceRecord> add =
        record -> {
          Optional<DeadLetterMetadata> letter = DeadLetterMetadata.of(record);
          if (letter.isEmpty()) {
            others.accept(record);
          } else if (filter.matches(letter.get())) {
            tally.add(
                letter.get(), markers.covers(letter.get()), markers.isDismissed(letter.get()));
          }
          return tally.causes() <= DeadLetterListing.MAX_RESULTS;
        };
    if (!TopicScanner.scan(
        client.kafka(), client.deadLetterTopics(), filter.since(), ScanLimit.NONE, add)) {
      throw DeadLetterListing.tooMany();
    }
    return tally;
  }

  /** Lists the matches among the newest records of each dead-letter topic, in bounded time. */
  public DeadLetterListing newest(DeadLetterFilter filter) {
    return DeadLetterListing.scan(client, filter.since(), PAGE_SCAN, filter::matches);
  }

  /** Reads one dead letter; empty if no dead-letter topic has one at this position. */
  public Optional<DeadLetterDetails> show(RecordOrigin position, boolean payload) {
    return client.deadLetterTopics().contains(position.topic())
        ? read(position)
            .map(letter ->
                DeadLetterDetails.of(
                    letter,
                    DeadLetterListing.at(client, Set.of(position), PAGE_SCAN).stateAt(position),
                    payload))
        : Optional.empty();
  }

  /** Returns empty if this position has no record, or one that is not a dead letter. */
  public Optional<SourceRecord> read(RecordOrigin position) {
    return client.readRecord(position).filter(record -> DeadLetterMetadata.of(record).isPresent());
  }

  /** Reads the keys, values and headers of a page's dead letters that Kafka still has. */
  public Map<RecordOrigin, RecordView> contents(DeadLetterPage page) {
    Map<RecordOrigin, RecordView> contents = new LinkedHashMap<>();
    try (var reader = KafkaRecordReader.open(client.kafka())) {
      for (var letter : page.letters()) {
        reader
            .read(letter.position())
            .ifPresent(record -> contents.put(letter.position(), RecordView.of(record, true)));
      }
    }
    return contents;
  }

  /**
   * Resends the matching dead letters that are open, and fences any other resend. Those that the
   * relay would reject again stay open, and the withdrawn ones are dismissed.
   */
  public ResendResult resend(
      DeadLetterFilter filter, HeaderOverrides overrides, Consumer<ResendProgress> progress) {
    try (var reader = KafkaRecordReader.open(client.kafka());
        var rules = ReplicaRules.read(client)) {
      var resend = new ResendOperation(rules, reader, overrides);
      try (var resender = DeadLetterResender.open(client, reader, resend.builder())) {
        // Listing after fencing sees the markers of every earlier resend.
        DeadLetterListing listing = DeadLetterListing.find(client, filter);
        return resend.run(
            listing,
            Deadline.UNLIMITED,
            (plan, precondition) -> {
              // The withdrawn ones go first, so that the progress counts only those that arrive.
              Map<RecordOrigin, String> errors = new LinkedHashMap<>();
              List<PlannedResend> withdrawn =
                  plan.stream().filter(PlannedResend::isWithdrawn).toList();
              errors.putAll(resender.send(withdrawn, precondition, _ -> {}));
              List<PlannedResend> others =
                  plan.stream().filter(each -> !each.isWithdrawn()).toList();
              errors.putAll(resender.send(others, precondition, progress));
              return errors;
            });
      }
    }
  }

  /**
   * Predicts the result of {@link #resend}. A warning says what could not be checked.
   *
   * @param limit the time after which no further dead letter is checked
   */
  public ResendResult dryRun(DeadLetterListing listing, HeaderOverrides overrides, Duration limit) {
    try (var reader = KafkaRecordReader.open(client.kafka());
        var rules = ReplicaRules.read(client)) {
      return new ResendOperation(rules, reader, overrides)
          .run(listing, limit, (_, _) -> Map.of())
          .withNothingSent();
    } catch (ConfigurationException | ServiceUnavailableException e) {
      return ResendResult.unchecked(listing)
          .withWarnings(
              List.of("It is not known whether the relay would reject them. " + e.getMessage()));
    }
  }

  /** Dismisses the open dead letters of a listing, or reopens its dismissed ones. */
  public DismissResult dismiss(DeadLetterListing listing, boolean undo) {
    List<DeadLetterMetadata> letters = listing.toDismiss(undo);
    if (!letters.isEmpty()) {
      client.produce(
          letters.stream().map(letter -> ResendMarkers.dismissalOf(letter, undo)).toList());
    }
    return new DismissResult(letters.size(), letters.size());
  }
}
